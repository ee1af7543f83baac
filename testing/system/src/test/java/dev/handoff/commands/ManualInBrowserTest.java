package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.handoff.commands.browser.Browser;
import dev.handoff.manual.AlertSearch;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** Builds the manual strictly, and reads it in Chromium. Pictures go to {@code target/manual}. */
@Requires({Tool.MKDOCS, Tool.CHROMIUM, Tool.CHROMEDRIVER})
@HostNetwork
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@SuppressWarnings("NullAway.Init") // set before the tests
final class ManualInBrowserTest {

  private static final Path OUTPUT = Path.of("target/manual").toAbsolutePath();
  private static final int PHONE = 390;

  private static final String CUT_OFF =
      "[...document.querySelectorAll('.md-typeset__scrollwrap, .language-sh code')]"
          + ".some(each => each.scrollWidth > each.clientWidth + 1)";

  private HttpServer server;
  private Browser browser;

  @BeforeAll
  void buildsWithoutAWarning() throws IOException, InterruptedException {
    Path site = OUTPUT.resolve("site");
    ProcessBuilder command =
        new ProcessBuilder(Tool.MKDOCS.path().toString(), "build", "--site-dir", site.toString())
            .directory(Path.of("../..").toFile())
            .redirectErrorStream(true);
    command.environment().put("PYTHONDONTWRITEBYTECODE", "1");
    Process build = command.start();
    String log = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, build.waitFor(), log);

    server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            site,
            SimpleFileServer.OutputLevel.NONE);
    server.start();
    browser = new Browser();
  }

  @AfterAll
  void close() {
    if (browser != null) {
      browser.close();
    }
    if (server != null) {
      server.stop(0);
    }
  }

  @Test
  void searchLeadsFromAMailToItsEntry() throws IOException {
    for (AlertSearch alert : AlertSearch.ALL) {
      search(alert.words());
      // The first result is the page, and the second is its best section.
      browser.await(
          "document.querySelectorAll('.md-search-result__link')[1]?.textContent.includes('%s')"
              .formatted(alert.heading()));
      assertTrue(browser.text(".md-search-result__link").contains(AlertSearch.TITLE));
    }
    browser.screenshot(OUTPUT.resolve("search.png"));
  }

  /** An operator wrote these searches down before seeing the manual. */
  @ParameterizedTest
  @CsvSource({
    "keepalived, from-keepalived",
    "failover time, architecture",
    "split brain, split-brain",
    "availability zones, addresses",
    "cost, cost-and-limits",
    "Lambda outage, store-outage",
    "install, install|init|sam",
    "IAM permissions, permissions",
    "firewall ports, ports",
    "health check, own-check",
    "notify script, hooks",
    "manual failover, operate",
    "maintenance mode, operate",
    "failback, moves",
    "alerts, alerts|notifications",
    "upgrade, upgrade",
    "status, status",
    "logs, metrics",
    "not failing over, troubleshoot",
    "uninstall, uninstall",
    "reboot a node, patch",
    "failback automatically when primary comes back, moves",
    "make failover faster, architecture",
    "stop flapping, moves",
    "grafana dashboard, prometheus",
    "amazon linux 2023, beacon",
    "use a third server, replace-node",
    "how long does a failover take, architecture",
    "IP moved but no traffic, questions",
    "known limitations, questions"
  })
  void searchFindsTheUsefulPageFirst(String words, String pages) throws IOException {
    search(words);

    browser.await("document.querySelector('.md-search-result__link')");
    assertTrue(
        browser.holds(
            "/\\/(%s).html/.test(document.querySelector('.md-search-result__link').href)"
                .formatted(pages)),
        browser.text(".md-search-result__link"));
  }

  @Test
  void searchFindsAndHighlightsOtherFormsOfAWord() {
    search("upgrading");

    browser.await("document.querySelector('.md-search-result__link mark')");
    assertEquals("Upgrade", browser.text(".md-search-result__link mark"));
  }

  @Test
  void searchFindsAWordThatIsOnlyHalfTyped() {
    search("upgradi");

    browser.await("document.querySelector('.md-search-result__link')?.href.includes('/upgrade')");
  }

  private void search(String words) {
    open("index.html", 1280);
    browser.await(
        "!document.querySelector('.md-search-result__meta').textContent.includes('Init')");
    browser.click(".md-search__input");
    browser.run("document.execCommand('insertText', false, '%s')".formatted(words));
    browser.press(Keys.END); // The search begins when a key is released.
  }

  @Test
  void pagesFitAPhoneAndLoadNothingFromElsewhere() throws IOException {
    for (String page : List.of("index", "handbook/init", "guides/paged", "guides/troubleshoot")) {
      open(page + ".html", PHONE);

      assertFalse(browser.holds("document.documentElement.scrollWidth > " + PHONE), page);
      assertEquals(
          List.of(),
          browser.takeRequestedUrls().stream()
              .filter(url -> url.getHost() != null && !url.getHost().equals("127.0.0.1"))
              .toList());
      assertFalse(browser.holds(CUT_OFF), page + " cuts off a table or a command");
      browser.screenshot(OUTPUT.resolve(Path.of(page).getFileName() + ".png"));
    }
  }

  @Test
  void theCommentsOfARecipeNeedNoScrolling() {
    open("recipes/haproxy.html", 1400);

    assertTrue(
        browser.holds(
            "document.querySelector('code .c1') && [...document.querySelectorAll('code .c1')].every(each =>"
                + " each.getBoundingClientRect().right <= each.closest('code').getBoundingClientRect().right)"));
  }

  @Test
  void anEntryShowsItsWarningAndItsNumberedSteps() throws IOException {
    open("guides/paged.html#fence-unconfirmed", PHONE);
    browser.screenshot(OUTPUT.resolve("entry.png"));

    assertTrue(browser.text(".admonition.warning").contains("only if you know"));
    assertTrue(browser.holds("document.querySelector('article ol > li pre')"));
  }

  @Test
  void aReaderSeesOneCloudUntilALinkNamesTheOther() throws IOException {
    open("reference/permissions.html#aws", 1280);
    browser.await("!document.querySelector('article').innerText.includes('dynamic group')");

    open("reference/permissions.html#compartments-names-and-delays", 1280);

    browser.await("document.querySelector('article').innerText.includes('dynamic group')");
    browser.screenshot(OUTPUT.resolve("cloud.png"));
  }

  private void open(String page, int width) {
    int port = server.getAddress().getPort();
    browser.open(URI.create("http://127.0.0.1:" + port + "/" + page), width, 844);
  }
}
