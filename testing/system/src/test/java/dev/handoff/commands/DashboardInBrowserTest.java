package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.browser.Browser;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.command.LabSession;
import dev.handoff.lab.scenario.LabTarget;
import dev.handoff.lab.scenario.ScenarioStep;
import dev.handoff.lab.scenario.ScenarioTarget;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/**
 * Tests the lab's dashboard in a real browser while real services fail. Screenshots go to {@code
 * target/dashboard}.
 */
@Requires({Tool.CHROMIUM, Tool.CHROMEDRIVER})
@HostNetwork
final class DashboardInBrowserTest {

  private static final Path SPEC = LabRun.TOLERANT_QUICKSTART;
  private static final Path PICTURES = Path.of("target", "dashboard");
  private static final String ON = ".served[aria-description='group web on %s; explain']";

  @Test
  void showsFailoverLiveAndIsAccessible() throws Exception {
    try (Browser browser = new Browser()) {
      try (LabSession session = lab()) {
        URI page = LabRun.page(session);
        ScenarioTarget lab = new LabTarget(session.lab());
        browser.open(page, 1280, 1160);
        showsANodeThatWasNeverHeardAndThenIs(browser, lab);
        shows(browser);
        isUsedByKeyboard(browser);
        failsOver(browser, lab);
        isReadableByEverybody(browser);
        marksAnUrgentBeat(browser, lab);
        asksNobodyElse(browser, page);
        staysReadableWhenItIsNarrow(browser);
        assertEquals(List.of(), browser.takeErrors());
      }
      saysThatItIsStale(browser);
    }
    LabRun.assertNoProcessIsLeft();
  }

  private static LabSession lab() throws IOException {
    ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, SpecReader.read(SPEC)).spec();
    return LabSession.start(
        OperatorCommand.Apply.ofSpec(spec),
        new LabSession.Settings(Set.of("node-b"), Duration.ofSeconds(1), null, 0),
        new OperateTest.SilentListener());
  }

  private static void showsANodeThatWasNeverHeardAndThenIs(Browser browser, ScenarioTarget target)
      throws ScenarioTarget.ActionFailedException {
    browser.await(
        "document.querySelector('.node.never-seen')?.getBoundingClientRect().width > 100");
    browser.await("document.querySelector('#nodes').textContent.includes('never seen')");
    target.perform(new ScenarioStep.StartNode("node-b"));
    browser.await("document.querySelectorAll('.node.online').length === 2");
  }

  private static void shows(Browser browser) {
    browser.await("document.querySelector(\"" + ON.formatted("node-a") + "\")");
    assertEquals("web is served by node-a.", browser.text("#title"));
    assertTrue(browser.text("#cluster").contains("quickstart"), browser.text("#cluster"));
    browser.await("document.querySelector('#live').classList.contains('on')");
    browser.await("document.querySelector('#why-title').innerText === 'Why is web on node-a?'");
    browser.await("document.querySelectorAll('#traces li').length === 2");
    browser.await("document.querySelector('#traces li small').innerText.startsWith('every ')");
    browser.await("document.querySelector('.trace path:not(.line)').getAttribute('d').length > 50");
  }

  private static void isUsedByKeyboard(Browser browser) {
    browser.run("document.querySelector('.node').focus()");
    browser.press(Keys.ARROW_RIGHT, Keys.ENTER);
    browser.await("document.querySelector('#why-title').innerText === 'node-b is online'");
    assertEquals("why", browser.evaluate("document.activeElement.id"));
    browser.press(Keys.ESCAPE);
    assertEquals("node-b online ready to take over", browser.focusedName());
    browser.press(Keys.ARROW_RIGHT, Keys.ENTER);
    browser.await("document.querySelector('#why-title').innerText === 'Why is web on node-a?'");
    browser.press(Keys.ESCAPE, Keys.TAB);
    assertEquals(
        "false",
        browser.evaluate("String(document.querySelector('#picture').matches(':focus-within'))"),
        () -> "the focus is caught at " + browser.focusedName());
    browser.press("/hea");
    browser.await("[...document.querySelectorAll('#news li')].every(l => /hea/.test(l.innerText))");
    browser.press(Keys.ESCAPE);
    assertEquals("news-list", browser.evaluate("document.activeElement.id"));
    browser.run(
        "document.querySelector('#find').value = '';"
            + "document.querySelector('#find').dispatchEvent(new Event('input'))");
  }

  private static void failsOver(Browser browser, ScenarioTarget target) throws Exception {
    target.perform(new ScenarioStep.Kill("node-a", "httpd"));
    browser.await(
        "/httpd failed 1 of 2 on node-a/.test(document.querySelector('#notes').innerText)");
    browser.await("document.querySelector('.member.running')");
    target.perform(new ScenarioStep.Kill("node-a", "httpd"));
    browser.await("document.querySelector(\"" + ON.formatted("node-b") + "\")");
    browser.await("document.querySelector('#title').innerText === 'web is served by node-b.'");
    assertEquals("web is served by node-b.", browser.text("#announcer"));
    browser.await("document.querySelector('#why-title').innerText === 'Why is web on node-b?'");
    browser.await("document.querySelector('.handover:not(.switchover)')");
    browser.click(".handover:not(.switchover)");
    browser.await("document.querySelector('#why-title').innerText === 'Failover of web'");
    String report = browser.evaluate("document.querySelector('#why .button').href");
    assertTrue(report.endsWith("report?group=web&epoch=2"), report);
    assertTrue(
        browser
            .evaluate("fetch(%s).then(r => r.text())".formatted("'" + report + "'"))
            .contains("moved node-a → node-b"));
    browser.click(".group");
    browser.await("document.querySelector('#why-title').innerText === 'Why is web on node-b?'");
    assertTrue(browser.text("#answer").contains("httpd failed 2 of 2"), browser.text("#answer"));
  }

  /**
   * The page polls for each node's newest beat. On a busy machine an ordinary beat may replace the
   * urgent beat of a failure before the next poll. But nothing replaces the urgent last beat of a
   * node that shuts down.
   */
  private static void marksAnUrgentBeat(Browser browser, ScenarioTarget target) throws Exception {
    target.perform(new ScenarioStep.ShutDownNode("node-a"));
    browser.await("document.querySelector('#traces li small').innerText === 'shut down'");
    browser.await("document.querySelector('.trace .urgent').getAttribute('d').length > 0");
  }

  private static void isReadableByEverybody(Browser browser) throws IOException {
    browser.run(axe());
    for (String scheme : List.of("light", "dark")) {
      browser.scheme(scheme);
      browser.run("window.scrollTo(0, 0)");
      browser.settle();
      browser.screenshot(PICTURES.resolve(scheme + ".png"));
      assertEquals("", accessibilityViolations(browser), scheme);
    }
    browser.run("document.querySelectorAll('details').forEach((d) => { d.open = true; })");
    assertEquals("", accessibilityViolations(browser), "with its tables");
    assertTrue(browser.text("#resources").contains("httpd"), browser.text("#resources"));
    assertTrue(
        browser.text("#handovers").contains("moved node-a → node-b"), browser.text("#handovers"));
    assertEquals(
        "1 1 1 1",
        browser.evaluate(
            "['main', 'header', 'aside', 'h1'].map("
                + "(l) => document.querySelectorAll(l).length).join(' ')"));
  }

  /** Returns axe-core's violations of WCAG 2.2 AA and its best practices. */
  private static String accessibilityViolations(Browser browser) {
    browser.settle();
    return browser.evaluate(
        """
        axe.run().then(({passes, violations}) => {
          if (passes.length < 20) throw new Error("only " + passes.length + " rules apply");
          return violations.map((each) => JSON.stringify(each)).join("\\n");
        })\
        """);
  }

  private static String axe() throws IOException {
    try (InputStream in = DashboardInBrowserTest.class.getResourceAsStream("/axe.min.js")) {
      return new String(
          Objects.requireNonNull(in, "axe-core is not on the test's class path").readAllBytes(),
          StandardCharsets.UTF_8);
    }
  }

  private static void asksNobodyElse(Browser browser, URI page) {
    List<URI> requested = browser.takeRequestedUrls();
    for (URI asked : requested) {
      assertEquals(page.getAuthority(), asked.getAuthority(), asked::toString);
    }
    assertTrue(requested.size() > 5, requested::toString);
  }

  private static void staysReadableWhenItIsNarrow(Browser browser) throws IOException {
    browser.run("document.querySelectorAll('details').forEach((d) => { d.open = false; })");
    browser.size(390, 1400);
    browser.await("document.querySelector('#picture').viewBox.baseVal.width < 390");
    assertEquals("", accessibilityViolations(browser), "when it is narrow");
    assertTrue(
        browser.holds("document.documentElement.scrollWidth <= innerWidth"),
        "it has to be scrolled sideways");
  }

  private static void saysThatItIsStale(Browser browser) throws IOException {
    browser.size(1280, 900);
    browser.await("!document.querySelector('#stale').hidden");
    assertTrue(browser.text("#stale").startsWith("Not live: "), browser.text("#stale"));
    browser.await("/^not live for [0-9]+/.test(document.querySelector('#age').innerText)");
    assertEquals("", accessibilityViolations(browser), "when it is stale");
    browser.screenshot(PICTURES.resolve("stale.png"));
    assertTrue(Files.size(PICTURES.resolve("stale.png")) > 0);
  }
}
