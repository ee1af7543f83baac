package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.browser.Browser;
import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.Score;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.ui.dashboard.DashboardServer;
import dev.handoff.ui.dashboard.FakeClient;
import dev.handoff.ui.status.ClusterView.MemberState;
import dev.handoff.ui.status.ClusterView.MemberView;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.ClusterView.ServiceView;
import dev.handoff.ui.status.NodeState;
import dev.handoff.ui.status.Views;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Gives the dashboard's scripts what the real codec writes of the real views, in a real browser. No
 * compiler checks the names of these fields, and a script takes a missing field for an empty one.
 */
@Requires({Tool.CHROMIUM, Tool.CHROMEDRIVER})
@HostNetwork
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
final class DashboardScriptsTest {
  @AutoClose private DashboardServer server;
  @AutoClose private Browser browser;

  @BeforeAll
  void openThePage() throws Exception {
    server = DashboardServer.open(new FakeClient(), 0, new SystemTime());
    browser = new Browser();
    browser.open(server.address(), 1280, 800);
    browser.await("document.querySelector('#live').classList.contains('on')");
  }

  @Test
  void thePageShowsWhetherAGroupIsServed() {
    assertEquals("served", textOf(".group .state"));
    assertTrue(textOf("#resources").contains("served; active on a"));
  }

  @Test
  void thePanelShowsEveryPartOfAnExplanation() {
    PlacementExplanation answer = Views.answer();

    String shown =
        browser.evaluate(
            "import('./panel.js').then((p) => p.renderGroup(%s, {}).body.map((e) => e.textContent).join())"
                .formatted(Json.write(answer)));

    assertEquals(
        List.of(),
        Stream.of(
                answer.whyNotElsewhere().getFirst(),
                "What would move it",
                answer.moveTriggers().getFirst(),
                "srv-lb01-INFINITY",
                "srv-lb02200")
            .filter(part -> !shown.contains(part))
            .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RUNNING | 2       | 3       | running, failed 2 of 3
          RUNNING | 2       | 1000000 | running, failed 2×
          RUNNING | 2       | 0       | running, failed 2×
          FAILED  | 1000000 | 3       | failed to start
          RUNNING | 1000000 | 3       | running after a failed start
          """)
  void aServiceIsDescribedWithItsFailures(
      ResourceReport.State state, int failCount, int threshold, String expected) {
    var service =
        new ServiceView(
            "httpd", "", "a", state, failCount, Score.of(threshold), null, null, null, null);

    assertEquals(
        expected,
        browser.evaluate(
            "import('./words.js').then((w) => w.describeService(%s))"
                .formatted(Json.write(service))));
  }

  @Test
  void thePictureShowsWhereThePoolsMembersAreAndWhichOneDrains() {
    List<NodeView> nodes =
        List.of(
            member("i-1", MemberState.DRAINING, "it has a spot notice"),
            member("i-2", MemberState.JOINING, "its launch hook waits"),
            member("i-3", MemberState.IN_SERVICE, "has replaced i-0"));

    String labels =
        browser.evaluate(
            """
            import('./picture.js').then(({draw}) => {
              const pool = Object.assign(document.querySelector('#picture').cloneNode(), {id: 'pool'});
              document.querySelector('#picture').after(pool);
              draw(pool, {view: {nodes: %s}});
              const words = (node) => [...node.querySelectorAll('text')].map((t) => t.textContent).join('; ');
              return [...pool.querySelectorAll('.node')].map(words).join('|');
            })\
            """
                .formatted(Json.write(nodes)));
    browser.settle();

    assertEquals(
        "i-1; draining; 1a · 10.0.1.17; it has a spot notice"
            + "|i-2; online; 1a · 10.0.1.17; joining"
            + "|i-3; online; 1a · 10.0.1.17; has replaced i-0",
        labels);
    assertEquals("1a · 10.0.1.17", textOf("#pool .where"));
    assertNotEquals(colorOf("#pool .node:not(.draining)"), colorOf("#pool .draining"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node-a node-b                                   | node-a node-b
          prod-eu-a-proxy-node prod-eu-b-proxy-node       | …a…node …b…node
          productionredproxy productionblueproxy          | …red… …blue…
          aaaaaaxaaaaaaaaaa aaaaaaaaaaxaaaaaa bbbbbbbbbbbbb | aaaa…aaaa#1 aaaa…aaaa#2 bbbb…bbbb#3
          """)
  void shortenedNamesStayDistinct(String names, String expected) {
    assertEquals(
        expected,
        browser.evaluate(
            "import('./labels.js').then((l) => [...l.shortenNames('%s'.split(' '), 81).values()].join(' '))"
                .formatted(names)));
  }

  private static NodeView member(String name, MemberState state, String detail) {
    var attributes = Map.of("pool", "edge", "zone", "1a", "ip", "10.0.1.17");
    var member = new MemberView(state, detail);
    return new NodeView(
        name, NodeState.ONLINE, false, attributes, Map.of(), null, null, member, null, null);
  }

  private String colorOf(String node) {
    return browser.evaluate(
        "getComputedStyle(document.querySelector('%s .sign-of-life')).fill".formatted(node));
  }

  private String textOf(String selector) {
    return browser.evaluate("document.querySelector('%s')?.textContent ?? ''".formatted(selector));
  }
}
