package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.OutageCause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The outside check, against firewalls that no monitor can see. */
class DroppedClientsTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      alerts: {topic: "arn:aws:sns:eu-central-1:123456789012:c"}
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          outside-check: {tcp: 80}
          resources:
            ip: {type: private-ip, address: 10.0.0.50, prefix: 24}
            httpd: {type: systemd, unit: httpd}
      """;

  private static final String ALERTING = SPEC.replace("tcp: 80", "tcp: 80, on-fail: alert");

  private final List<OutageCause> outages = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.OutageBegan began) {
      outages.add(began.cause());
    }
  }

  private long warnings() {
    return events(ClusterEvent.WarningRaised.class).stream()
        .filter(raised -> raised.warning().kind() == WarningKind.OUTSIDE_CHECK_FAILED)
        .count();
  }

  private long moves() {
    return events(ClusterEvent.HandoverBegun.class).stream()
        .filter(begun -> begun.cause() instanceof Cause.OutsideCheckFailed)
        .count();
  }

  @Test
  void theGroupLeavesAnOwnerThatDropsClients() {
    start(SPEC);

    begin("a", FaultKind.DROPS_CLIENTS);

    assertEquals(List.of("b"), running("httpd"));
    assertEquals(List.of(OutageCause.CLIENTS_DROPPED), outages);
  }

  @Test
  void withoutASharedAddressTheOwnersOwnAddressIsAsked() {
    start(
        SPEC.replace(
                "private-ip, address: 10.0.0.50, prefix: 24", "elastic-ip, allocation: eipalloc-1")
            + "link: {}");

    begin("a", FaultKind.DROPS_CLIENTS);

    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void withOnFailAlertAnOwnerThatDropsClientsIsOnlyReported() {
    start(ALERTING);

    fault("a", FaultKind.DROPS_CLIENTS);

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(1, warnings());
  }

  @Test
  void thePreviewShowsThatAStoredAlertBecomesTheDefault() {
    start(ALERTING);

    String preview = preview(SPEC).describe().toString();

    assertTrue(preview.contains("outside-check.on-fail: alert -> move"), preview);
  }

  @Test
  void theGroupStaysIfNoOtherNodeCanTakeIt() {
    start(SPEC);
    operate(TestRecords.standby("b"));

    fault("a", FaultKind.DROPS_CLIENTS);

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(0, moves());
  }

  @ParameterizedTest
  @CsvSource({"tcp: 8080, a", "tcp: 80, b"})
  void onlyAChangedCheckLetsTheGroupFailBack(String check, String owner) {
    String prefersA = "constraints: [{type: location, group: web, node: a, score: 5000}]\n";
    start(SPEC + prefersA);
    fault("a", FaultKind.DROPS_CLIENTS).run();

    apply(SPEC.replace("tcp: 80", check) + prefersA + "limits: {max-moves: 4}");
    pass(Duration.ofMinutes(2));

    assertEquals(List.of(owner), running("httpd"));
  }

  @Test
  void aPortThatIsBlockedFromTheStartChangesNothing() {
    ClusterSpec spec = boot(SPEC);
    begin("a", FaultKind.PORT_BLOCKED);

    apply(spec);

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(0, warnings());
  }

  @Test
  void aPortThatIsBlockedLaterCostsOnePageAndOneMove() {
    start(SPEC);

    begin("a", FaultKind.PORT_BLOCKED);
    pass(Duration.ofHours(2));

    assertEquals(1, criticalWarnings().size());
    assertEquals(1, moves());
  }

  @Test
  void anOldOwnerThatStillHasTheAddressDoesNotPassTheCheckByAskingItself() {
    ClusterSpec spec = boot(SPEC.replace("unit: httpd", "unit: httpd, runs: everywhere"));
    begin("a", FaultKind.PORT_BLOCKED);
    apply(spec);
    pass(Duration.ofMinutes(2));

    operate(TestRecords.standby("a"));
    pass(Duration.ofMinutes(2));

    assertEquals(0, warnings());
  }

  @Test
  void aCheckThatHasPassedStillCountsAfterThatOwnerHasRebooted() {
    start(SPEC);
    begin("b", FaultKind.DROPS_CLIENTS);

    fault("a", FaultKind.NODE_CRASH).run();
    pass(Duration.ofMinutes(2));

    assertEquals(1, warnings());
  }
}
