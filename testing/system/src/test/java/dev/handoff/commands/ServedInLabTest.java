package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import dev.handoff.commands.browser.Browser;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.command.LabSession;
import dev.handoff.lab.net.OutageLog;
import dev.handoff.lab.screen.LineMode;
import dev.handoff.testing.OnDemand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Faults of faults-by-phase.md with real processes: status and the page in Chromium, against the
 * lab's client. It takes about five minutes. Screenshots go to {@code target/served}.
 */
@OnDemand
final class ServedInLabTest {
  private static final String SPEC =
      """
      cluster: shop
      heartbeat: {interval: 500ms, timeout: 4s}
      self-fencing: {after: 2s, do: stop}
      defaults: {when-all-fail: stop}
      nodes:
        node-a: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
        node-b: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}
      groups:
        web:
          migration-threshold: 2
          resource-stickiness: 200
          resources:
            address: {type: elastic-ip, allocation: eipalloc-0cccccccccccccccc}
            httpd:
              type: process
              command: [handoff-demo-server]
              start-timeout: 5s
              stop-timeout: 1s
              monitor: {http: "http://127.0.0.1:8080/", interval: 1s, timeout: 1s}
      """;

  private final Terminal terminal = new Terminal();
  private final Claims status = new Claims(Duration.ofSeconds(4));
  private final Claims page = new Claims(Duration.ofSeconds(4));
  private String last = "";

  @TempDir private Path home = Path.of("");

  /** A step is a line for the lab's prompt, a number of seconds to compare, or a screenshot. */
  @ParameterizedTest
  @CsvSource({
    "served, stop node-a; 9; @failover",
    "served, stop node-b; 7",
    "not-served, stop node-a; stop node-b; 9",
    "served, stop node-a; start node-a; 8",
    "served, stop node-b; start node-b; 5",
    "served, shutdown node-a; 7",
    "served, shutdown node-b; 5",
    "served, freeze node-a; 20; thaw node-a; 4",
    "served, kill httpd; 7",
    "served, fail httpd; 14",
    "served, fail httpd node-b; move web node-b; 14",
    "served, cut node-a; cut node-b; 30; @store-outage; join node-a; join node-b; 8",
    "served, handoff move web node-b; 7",
    "not-served, maintenance on; 2; kill httpd; 8",
    "not-served, fail httpd; 14; stop node-b; 9; @partial-start"
  })
  void statusAndThePageAgreeWithAClient(String end, String steps) throws Exception {
    ClusterSpec spec =
        assertInstanceOf(SpecResult.Valid.class, SpecReader.read("shop.yaml", SPEC)).spec();
    var settings = new LabSession.Settings(Set.of(), Duration.ofMinutes(1), null, 0);
    String former = System.setProperty("user.home", home.toString());
    try (Browser browser = new Browser();
        LabSession session =
            LabSession.start(
                OperatorCommand.Apply.ofSpec(spec), settings, new OperateTest.SilentListener())) {
      terminal.await(() -> terminal.isActive("node-a"));
      browser.open(LabRun.page(session), 1280, 900);
      browser.await("document.querySelector('#title')?.innerText === 'web is served by node-a.'");
      for (String step : steps.split("; ", -1)) {
        perform(step, session, browser);
      }
      System.out.printf("%s%n  status %s%n  page %s%n", steps, status, page);
      assertEquals(end, last, terminal::out);
      assertEquals(end, Claims.ofTitle(browser.text("#title")));
    } finally {
      System.setProperty("user.home", String.valueOf(former));
    }
  }

  private void perform(String step, LabSession session, Browser browser) throws IOException {
    if (step.startsWith("@")) {
      screenshots(step.substring(1), browser);
    } else if (step.matches("[0-9]+")) {
      Instant end = Instant.now().plusSeconds(Integer.parseInt(step));
      while (Instant.now().isBefore(end)) {
        compare(session.lab().outageLog("address").orElseThrow(), browser);
        LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
      }
    } else {
      LineMode.run(
          session.lab(), session.client(), new BufferedReader(new StringReader(step)), _ -> {});
    }
  }

  private void compare(OutageLog client, Browser browser) {
    boolean before = client.steadyFor(System.nanoTime()).isPositive();
    terminal.run("status", "--json");
    last = Claims.ofStatus(JsonParser.parseString(terminal.out()).getAsJsonObject());
    String title = browser.text("#title");
    // The client counts as answered for 100 ms after its last answer.
    LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
    boolean answered = before && client.steadyFor(System.nanoTime()).isPositive();
    status.check(Instant.now(), last, answered);
    page.check(Instant.now(), Claims.ofTitle(title), answered);
  }

  private static void screenshots(String name, Browser browser) throws IOException {
    for (int width : List.of(390, 1280)) {
      browser.size(width, width == 390 ? 1500 : 1050);
      browser.await(
          "(p => p.viewBox.baseVal.width === p.clientWidth)(document.querySelector('#picture'))");
      assertTrue(browser.holds("document.documentElement.scrollWidth <= innerWidth"));
      for (String scheme : List.of("dark", "light")) {
        browser.scheme(scheme);
        browser.settle();
        browser.screenshot(
            Path.of("target", "served", "%s-%d-%s.png".formatted(name, width, scheme)));
      }
    }
  }
}
