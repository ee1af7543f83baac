package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One outage sends one page, and its all-clear waits until the recovery has lasted. */
class OnePageTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      alerts: {topic: "arn:aws:sns:eu-west-1:123456789012:t"}
      link: {}
      groups:
        web:
          outside-check: {tcp: 80, on-fail: alert}
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd:
              type: systemd
              unit: httpd
              monitor: {tcp: 80, interval: 1s}
              runs: everywhere
              migration-threshold: 1
      """;

  private final List<Alert> pages = new ArrayList<>();
  private final List<Alert> allClears = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.Received received) {
      Alert mail = received.alert();
      if ("critical".equals(mail.attributes().get("severity"))) {
        pages.add(mail);
      } else if ("true".equals(mail.attributes().get("resolves"))
          && pages.stream().anyMatch(page -> incidentOf(page).equals(incidentOf(mail)))) {
        allClears.add(mail);
      }
    }
  }

  @BeforeEach
  void serves() {
    apply(boot(SPEC));
    pass(Duration.ofMinutes(2));
  }

  @ParameterizedTest
  @CsvSource({"FAILING_MONITORS, 3", "FAILING_MONITORS, 48", "DROPS_CLIENTS, 48", "PARTITION, 45"})
  void aFaultWithShortGoodSpellsGetsNoAllClear(FaultKind kind, int goodSeconds) {
    // The bad spells grow, so that the schedule meets the good ones at different moments.
    for (int badSeconds = 130; badSeconds < 190; badSeconds += 4) {
      failEverywhere(kind, Duration.ofSeconds(badSeconds));
      pass(Duration.ofSeconds(goodSeconds));
    }

    assertEquals(List.of(), subjects(allClears));
    assertEquals(kind == FaultKind.PARTITION ? 2 : 1, pages.size(), subjects(pages)::toString);
  }

  @Test
  void everyPageIsResolvedAfterALastingRecovery() {
    failEverywhere(FaultKind.FAILING_MONITORS, Duration.ofMinutes(3));

    pass(Duration.ofMinutes(4));

    assertEquals(List.of(1, 1), List.of(pages.size(), allClears.size()));
  }

  @Test
  void aCleanupBeforeTheFixSendsNoAllClearAndNoPage() {
    begin("a", FaultKind.FAILING_MONITORS);
    fault("b", FaultKind.FAILING_MONITORS);

    operate(new OperatorCommand.Cleanup("web", null));
    pass(Duration.ofMinutes(3));

    assertEquals(List.of(1, 0), List.of(pages.size(), allClears.size()));
  }

  @Test
  void maintenanceDoesNotResolveAPage() {
    fault("a", FaultKind.DROPS_CLIENTS);

    maintenance(true);
    pass(Duration.ofSeconds(20));
    operate(new OperatorCommand.Cleanup("web", null));
    pass(Duration.ofMinutes(5));

    assertEquals(List.of(1, 0), List.of(pages.size(), allClears.size()));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 25, 45})
  void theLossOfAllNodesDuringARecoverySendsNoAllClear(int servedSeconds) {
    fault("a", FaultKind.DROPS_CLIENTS).run();
    pass(Duration.ofSeconds(servedSeconds));

    begin("a", FaultKind.NODE_CRASH);
    begin("b", FaultKind.NODE_CRASH);
    pass(Duration.ofMinutes(5));

    assertEquals(List.of(2, 0), List.of(pages.size(), allClears.size()));
  }

  /** Only an outage that has lasted for 50 s may send a group to a backup that does not answer. */
  @Test
  void aShortFailureDuringARecoveryMovesNothing() {
    fault("b", FaultKind.DROPS_CLIENTS);
    fault("a", FaultKind.DROPS_CLIENTS).run();
    pass(Duration.ofSeconds(15));

    begin("a", FaultKind.SERVICE_CRASH).run();
    pass(Duration.ofMinutes(1));

    assertEquals(1, events(ClusterEvent.OwnerChanged.class).size());
  }

  @Test
  void stoppingTheGroupClosesItsPage() {
    fault("a", FaultKind.DROPS_CLIENTS);

    apply(SPEC.replace("outside-check:", "target-role: stopped\n    outside-check:"));

    assertClosedBecause("the spec stops the group");
  }

  @Test
  void removingTheGroupClosesItsPage() {
    fault("a", FaultKind.DROPS_CLIENTS);

    apply(
        SPEC.substring(0, SPEC.indexOf("  web:"))
            + "  other: {resources: {cron: {type: systemd, unit: cron}}}");

    assertClosedBecause("the group was removed from the spec");
  }

  @Test
  void keepingTheGroupOffAllNodesClosesItsPage() {
    fault("a", FaultKind.DROPS_CLIENTS);

    operate(new OperatorCommand.Standby("b", true));
    operate(new OperatorCommand.Standby("a", true));

    assertClosedBecause("operators keep the group off all nodes");
  }

  @Test
  void destroyingTheClusterClosesItsPages() {
    fault("a", FaultKind.DROPS_CLIENTS);

    operate(new OperatorCommand.Destroy(new DeletionPolicy.Keep()));

    assertClosedBecause("the cluster is being destroyed");
  }

  private void assertClosedBecause(String reason) {
    pass(Duration.ofSeconds(10));
    assertEquals(1, allClears.size());
    String text = allClears.getFirst().text();
    assertTrue(text.contains(reason) && !text.contains("served"), text);
  }

  private void failEverywhere(FaultKind kind, Duration time) {
    List<Runnable> repairs = List.of(begin("a", kind), begin("b", kind));
    pass(time);
    repairs.forEach(Runnable::run);
  }

  private static String incidentOf(Alert mail) {
    return mail.attributes().getOrDefault("incident", "");
  }

  private static List<String> subjects(List<Alert> mails) {
    return mails.stream().map(Alert::subject).toList();
  }
}
