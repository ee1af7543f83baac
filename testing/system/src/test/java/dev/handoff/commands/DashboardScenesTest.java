package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.browser.Browser;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.history.Interruptions;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.text.TimeText;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.dashboard.DashboardServer;
import dev.handoff.ui.dashboard.SampleViews;
import dev.handoff.ui.dashboard.SimulatedClient;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * Tests in a real browser what the dashboard claims about the real controller, whose nodes and
 * clock are simulated. Screenshots go to {@code target/dashboard}.
 */
@Requires({Tool.CHROMIUM, Tool.CHROMEDRIVER})
@HostNetwork
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set by each test
final class DashboardScenesTest {
  private static final String IS_LIVE = "document.querySelector('#live').classList.contains('on')";

  /** Guards the simulated cluster, which the server reads while a test changes it. */
  private final Object lock = new Object();

  @AutoClose private final Browser browser = new Browser();
  private SimulatedCluster cluster;
  private SimulatedClient client;
  private DashboardServer server;

  @AfterEach
  void closeTheServer() {
    server.close();
  }

  @Test
  void aPageWhoseServerWasReplacedNeverLooksHealthy() throws IOException {
    open(SimulatedCluster.after("serving"));
    assertEquals("✓ cluster-1 · handoff", browser.evaluate("document.title"));
    int port = server.address().getPort();
    server.close();
    browser.await("!document.querySelector('#stale').hidden");
    browser.size(390, 844);
    browser.await("document.querySelector('#timeline').viewBox.baseVal.width < 390");
    String timeline = browser.evaluate("document.querySelector('#timeline').innerHTML");

    serve(port);
    // Count the answers of the new server, which does not know this page's URL, and let an hour
    // pass.
    browser.run(
        """
        window.refusals = 0;
        window.EventSource = class extends EventSource {
          constructor(url) { super(url); this.addEventListener("error", () => refusals++); }
        };
        const realNow = Date.now;
        Date.now = () => realNow() + 3600000;
        scrollTo(0, 10000);
        """);
    browser.await("refusals >= 2");

    assertTrue(browser.text("#stale").startsWith("Not live: "), browser.text("#stale"));
    assertTrue(browser.holds("scrollY > 0 && document.elementFromPoint(195, 10).id === 'stale'"));
    assertEquals("Not live · cluster-1 · handoff", browser.evaluate("document.title"));
    assertTrue(browser.holds("document.querySelector('link[rel=icon]').href.startsWith('data:')"));
    assertEquals(timeline, browser.evaluate("document.querySelector('#timeline').innerHTML"));
    browser.run("scrollTo(0, 0)");
    takePictures("not-live");
  }

  @Test
  void aListWhoseRefreshHangsIsNotLive() throws IOException {
    open(SimulatedCluster.after("serving"));
    browser.open(server.address().resolve("list.html"), 1280, 900);
    browser.await("document.title === '1 cluster: 1 OK · handoff'");

    synchronized (lock) {
      browser.run("const realNow = Date.now; Date.now = () => realNow() + 20000");

      browser.await("document.title === 'Not live · all clusters · handoff'");
      assertTrue(browser.text("#stale").contains("no updates received"), browser.text("#stale"));
    }
  }

  @Test
  void anOutageOfAllNodesIsShownAtItsFullLength() throws Exception {
    open(SimulatedCluster.after("serving"));
    play(() -> {
      client.passScheduledMinutes(2);
      cluster.crash("node-b");
      cluster.crash("node-a");
      cluster.passAMinute();
    });
    browser.await("document.querySelector('#title').innerText.startsWith('web is probably DOWN')");
    assertEquals("probably DOWN", content(".group.not-served .state"));
    takePictures("all-silent");

    play(() -> {
      client.passScheduledMinutes(2);
      cluster.reboot("node-b");
      client.passScheduledMinutes(2);
    });
    browser.await("document.querySelector('#title').innerText === 'web is served by node-b.'");
    selectTheFailover();

    Duration lasted = lengthOfLastOutage();
    String downtime = TimeText.formatDuration(lasted);
    assertTrue(lasted.compareTo(Duration.ofMinutes(3)) >= 0, downtime);
    String panel = browser.text("#answer");
    assertTrue(panel.contains("node-a → node-b in " + downtime), panel);
    assertTrue(panel.contains("unplanned outage of " + downtime), panel);
    assertTrue(content(".span.down title").startsWith("unplanned outage of " + downtime));
    assertEquals(
        "0",
        browser.evaluate(
            """
            (() => {
              const outage = document.querySelector('.span.down .bar').getBBox();
              return [...document.querySelectorAll('.span:is(.online, .served) .bar')].map((bar) => bar.getBBox())
                .filter(({x, width}) => x + width > outage.x + 1 && x < outage.x + 0.7 * outage.width).length;
            })()\
            """),
        "a lane is green while both nodes were dead");
    takePictures("long-outage");
  }

  @Test
  void maintenancePromisesNoFailover() throws IOException {
    open(SimulatedCluster.after("serving"));
    assertEquals(3, findPromisesOfAFailover().size());

    play(() -> client.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true)));
    browser.await("document.querySelector('#answer').innerText.includes('Maintenance is on')");
    assertEquals(List.of(), findPromisesOfAFailover());

    play(() -> {
      cluster.crash("node-a");
      client.passScheduledMinutes(2);
    });
    browser.await("document.querySelector('#answer').innerText.includes('probably DOWN')");
    assertEquals(List.of(), findPromisesOfAFailover());
    takePictures("maintenance");
  }

  @Test
  void aCardSaysThatHandoffHasPoweredItsNodeOff() throws IOException {
    open(SimulatedCluster.after("fence-unconfirmed"));

    String card = content(".nodes .node");
    assertTrue(card.contains("POWERED OFF"), card);
    assertTrue(card.contains("Handoff powered node-a off, because "), card);
    takePictures("powered-off");
  }

  @Test
  void onePressSavesAReportWhileThePageUpdates(@TempDir Path downloads) throws IOException {
    open(SimulatedCluster.after("node-unreachable-and-back"));
    browser.downloadTo(downloads);
    browser.run("document.querySelector('.handover:not(.switchover)').focus()");
    browser.press(Keys.ENTER);
    browser.await("document.querySelector('#why-title').innerText === 'Failover of web'");
    browser.press(Keys.TAB);

    updateThePanel();
    browser.press(Keys.ENTER);
    awaitOneReportAndDeleteIt(downloads);

    browser.clickSlowly("#why .button", this::updateThePanel);
    awaitOneReportAndDeleteIt(downloads);
  }

  @Test
  void anUpdateKeepsTheFocusTheSelectionAndOpenSections() throws IOException {
    open(SimulatedCluster.after("serving"));
    browser.click("#why summary");
    browser.run("getSelection().selectAllChildren(document.querySelector('#answer p'))");
    String selected = browser.evaluate("String(getSelection())");

    play(() -> client.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true)));
    browser.await("document.querySelector('#answer').innerText.includes('Maintenance is on')");

    assertTrue(browser.holds("document.querySelector('#why details').open"));
    assertEquals("Node scores", browser.focusedName());
    assertTrue(selected.startsWith("web stays on node-a"), selected);
    assertEquals(selected, browser.evaluate("String(getSelection())"));
  }

  @Test
  void theSearchFindsAFailoverBehindHundredsOfEvents() throws IOException {
    open(SimulatedCluster.after("node-unreachable-and-back"));
    play(() -> {
      client.passScheduledMinutes(1);
      for (int i = 0; i < 320; i++) {
        client.operate(OperatorCommand.Maintenance.ofDefaultLifetime(i % 2 == 0));
      }
    });
    browser.await("document.querySelectorAll('#news li').length > 320");

    for (String words : List.of("unreachable", "failover", "moved", "node-b web")) {
      search(words);
      assertTrue(browser.text("#news").contains("web runs on node-b"), words);
      assertFalse(browser.text("#news").contains("maintenance"), words);
    }
    search("zebra");
    assertEquals("No matches.", browser.text("#found"));
  }

  @Test
  void aPhoneShowsDistinctLabelsAndWiresThatEndAtTheirNodes() throws IOException {
    SimulatedCluster scene = SimulatedCluster.beforeTheFirstApply(SampleViews.LONG_NAMES);
    SimulatedClient operator = new SimulatedClient(scene);
    operator.operate(OperatorCommand.Apply.ofSpec(scene.spec()));
    operator.passScheduledMinutes(2);
    open(scene);
    browser.size(390, 1400);
    browser.await("document.querySelector('#picture').viewBox.baseVal.width < 390");
    browser.await("document.querySelectorAll('.wire').length === 3");
    browser.settle();

    for (String labels :
        List.of(
            ".nodes .name",
            ".groups .name",
            ".lane.node > g > text",
            ".lane.group .name",
            ".trace b")) {
      browser.await(
          "new Set([...document.querySelectorAll('%s')].map((e) => e.textContent)).size === 3"
              .formatted(labels));
    }
    assertEquals("prod-frankfurt-a-proxy-node: online", content(".nodes .node title"));
    assertEquals(
        "1,1,1",
        browser.evaluate(
            """
            [...document.querySelectorAll('.wire')].map((wire) => wire.getBoundingClientRect()).map((wire) =>
              [...document.querySelectorAll('.nodes .frame')].map((card) => card.getBoundingClientRect())
                .filter((card) => card.top < wire.bottom + 3 && card.bottom > wire.top).length).join()\
            """),
        "the number of cards that each wire touches");
    assertTrue(
        browser.holds("document.querySelector('.handover').getBoundingClientRect().width >= 24"));
    assertTrue(browser.holds("document.documentElement.scrollWidth <= innerWidth"));
    takePictures("long-names");
  }

  private void open(SimulatedCluster scene) throws IOException {
    cluster = scene;
    client = new SimulatedClient(scene);
    serve(0);
    browser.open(server.address(), 1280, 1100);
    browser.await(IS_LIVE + " && document.querySelector('#why details')");
  }

  private void serve(int port) throws IOException {
    ClusterClient unguarded = client;
    ClusterClient guarded =
        (ClusterClient)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClusterClient.class},
                (_, method, arguments) -> {
                  synchronized (lock) {
                    try {
                      return method.invoke(unguarded, arguments);
                    } catch (InvocationTargetException e) {
                      throw Objects.requireNonNull(e.getCause());
                    }
                  }
                });
    server = DashboardServer.open(guarded, port, cluster.ports().time());
  }

  private void play(Runnable change) {
    synchronized (lock) {
      change.run();
    }
  }

  private Duration lengthOfLastOutage() throws Exception {
    synchronized (lock) {
      Interruption outage =
          new Interruptions(client.record(), client.history(100), cluster.ports().time().now())
              .of("web")
              .getLast();
      return Duration.between(outage.since(), Objects.requireNonNull(outage.until()));
    }
  }

  private void selectTheFailover() {
    browser.click(".handover:not(.switchover)");
    browser.await("document.querySelector('#why-title').innerText === 'Failover of web'");
  }

  /** Lets time pass, and waits until the panel shows the new age of its failover. */
  private void updateThePanel() {
    browser.run("window.before = document.querySelector('#answer').innerText");
    play(() -> client.passScheduledMinutes(1));
    browser.await("document.querySelector('#answer').innerText !== before");
  }

  private static void awaitOneReportAndDeleteIt(Path downloads) throws IOException {
    Path report = downloads.resolve("handoff-cluster-1-web-2.html");
    Awaitility.await()
        .until(() -> {
          try (Stream<Path> files = Files.list(downloads)) {
            return files.toList().equals(List.of(report));
          }
        });
    Files.delete(report);
  }

  private List<String> findPromisesOfAFailover() {
    String page = content("main");
    return Stream.of("more may fail", "ready to take over", "the loss of")
        .filter(page::contains)
        .toList();
  }

  private void search(String words) {
    browser.run(
        "document.querySelector('#find').focus(); document.querySelector('#find').select()");
    browser.press(words);
  }

  private String content(String selector) {
    return browser.evaluate("document.querySelector('%s')?.textContent".formatted(selector));
  }

  /** Saves the page on a phone and on a desktop, whose size the viewport then keeps. */
  private void takePictures(String name) throws IOException {
    for (int width : new int[] {390, 1280}) {
      browser.size(width, width == 390 ? 2000 : 1300);
      browser.scheme(width == 390 ? "dark" : "light");
      browser.await(
          "(({clientWidth, viewBox}) => clientWidth === viewBox.baseVal.width)(document.querySelector('#picture'))");
      browser.settle();
      browser.screenshot(Path.of("target", "dashboard", name + "-" + width + ".png"));
    }
  }
}
