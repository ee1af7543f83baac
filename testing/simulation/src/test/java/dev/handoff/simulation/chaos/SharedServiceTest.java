package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.events.ClusterEvent;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two groups, one on each node, share a proxy that runs everywhere. */
final class SharedServiceTest extends ScriptedCluster {
  private static final String HEAD =
      """
      cluster: c
      nodes:
        a: {instance: i-0a, interface: eni-0a}
        b: {instance: i-0b, interface: eni-0b}
      groups:
      """;

  private static final String GROUP =
      """
        %1$s:
          resources:
            httpd: {type: systemd, unit: httpd, runs: everywhere, monitor: {http: "http://127.0.0.1/"}}
            ip%2$d: {type: private-ip, address: 10.0.0.%2$d}
      """;

  private static final String LEFT = GROUP.formatted("left", 50);
  private static final String RIGHT = GROUP.formatted("right", 51);
  private static final String BOTH_ON_A =
      """
      constraints:
        - {type: location, group: left, node: a, score: 1}
        - {type: location, group: right, node: a, score: 1}
      """;

  private final List<String> changes = new ArrayList<>();
  private final List<String> stoppedOnA = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.ServiceChanged changed) {
      changes.add(changed.service() + (changed.running() ? " starts" : " stops"));
      if (!changed.running() && changed.node().equals("a")) {
        stoppedOnA.add(changed.service());
      }
    }
  }

  private void serve(String yaml) {
    apply(boot(yaml));
    assertEquals(List.of("a", "b"), running("httpd"));
    changes.clear();
  }

  private List<String> owners() {
    return record().groups().values().stream().map(group -> String.valueOf(group.owner())).toList();
  }

  private long mails() {
    return cloud.journal("c").stream().filter(Alerts::needsAlert).count();
  }

  @Test
  void aCrashIsRestartedCountedAndMailedOnce() {
    serve(HEAD + LEFT + RIGHT);
    long before = mails();

    fault("a", FaultKind.SERVICE_CRASH).run();

    assertEquals(List.of("httpd stops", "httpd starts"), changes);
    assertEquals(1, record().node("a").failures("httpd").count());
    assertEquals(1, events(ClusterEvent.ResourceFailed.class).size());
    assertEquals(before + 1, mails());
    assertEquals(List.of("a", "b"), owners());
  }

  @Test
  void bothAddressesLeaveAtTheThreshold() {
    serve(HEAD + LEFT + RIGHT + BOTH_ON_A + "defaults: {migration-threshold: 1}");
    assertEquals(List.of("a", "a"), owners());

    fault("a", FaultKind.SERVICE_CRASH).run();

    assertEquals(List.of("b", "b"), owners());
  }

  @Test
  void aRestartWaitsForTheDependentsInBothGroups() {
    String apps =
        "      app1: {type: systemd, unit: app1}\n      app2: {type: systemd, unit: app2}\n";
    serve(HEAD + LEFT + RIGHT + apps + BOTH_ON_A);

    fault("a", FaultKind.SERVICE_FAILS).run();

    assertEquals(
        List.of(
            "app2 stops",
            "app1 stops",
            "httpd stops",
            "httpd starts",
            "app1 starts",
            "app2 starts"),
        changes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"left", "right", "renamed"})
  void theServiceKeepsRunningWhileAnyGroupListsIt(String remaining) {
    serve(HEAD + LEFT + RIGHT);
    String next = HEAD + GROUP.formatted(remaining, remaining.equals("left") ? 50 : 51);

    ApplyPreview preview = preview(next);
    apply(next);
    pass(Duration.ofMinutes(2));

    assertEquals(List.of(remaining), List.copyOf(record().groups().keySet()));
    assertEquals(List.of(), changes);
    // The only question is about the address of a renamed group, which may get another node.
    assertEquals(remaining.equals("renamed"), preview.interrupts(), preview.effects()::toString);
    assertFalse(preview.describe().contains("\n  httpd "), preview::describe);
  }

  @Test
  void theServiceStopsOnceWhenBothGroupsDropIt() {
    serve(HEAD + LEFT + RIGHT);

    apply((HEAD + LEFT + RIGHT).replaceAll(" +httpd: .*\n", ""));
    pass(Duration.ofMinutes(1));

    assertEquals(List.of("httpd stops", "httpd stops"), changes);
    assertEquals(List.of("a", "b"), owners());
  }

  @Test
  void aDroppedServiceStopsAfterItsDependentsInBothGroups() {
    String apps =
        "      app1: {type: systemd, unit: app1}\n      app2: {type: systemd, unit: app2}\n";
    serve(HEAD + LEFT + RIGHT + apps + BOTH_ON_A);

    apply((HEAD + LEFT + RIGHT).replaceAll(" +httpd: .*\n", "") + BOTH_ON_A);
    pass(Duration.ofMinutes(1));

    assertEquals(List.of("app2", "app1", "httpd"), stoppedOnA);
  }

  @Test
  void thePreviewNamesARestartOnce() {
    serve(HEAD + LEFT + RIGHT);

    ApplyPreview preview = preview((HEAD + LEFT + RIGHT).replace("unit: httpd", "unit: nginx"));

    assertEquals(List.of("httpd RESTARTS on all nodes"), preview.effects());
  }

  @Test
  void aMoveMustNameOneOfTheGroups() {
    serve(HEAD + LEFT + RIGHT);

    String reply = operate(TestRecords.move("httpd", "b", null)).toString();

    assertTrue(reply.contains("name one of them: left, right"), reply);
  }
}
