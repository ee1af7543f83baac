package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.LostTime;
import dev.handoff.simulation.invariant.OutageCause;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the simulated client counts, and whom it blames. */
class LostSecondsTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      alerts: {topic: "arn:aws:sns:eu-west-1:123456789012:alerts"}
      nodes:
        a: {instance: i-0a, interface: eni-0a}
        b: {instance: i-0b, interface: eni-0b}
      groups:
        web:
          resources:
            eip: {type: elastic-ip, allocation: eipalloc-0c}
            httpd: {type: systemd, unit: httpd, stop-timeout: 3s}
      """;

  private static final String SELF_FENCING =
      """
      heartbeat: {interval: 2s, timeout: 10s}
      self-fencing: {after: 4s, do: stop}
      """;

  @Test
  void aClusterWithoutFaultsLosesNothing() {
    start(SPEC);

    assertEquals(LostTime.NONE, history.statistics().downtime());
  }

  @ParameterizedTest
  @CsvSource({
    "NODE_CRASH, MACHINE_LOST",
    "NODE_REBOOT, MACHINE_LOST",
    "PARTITION, MACHINE_LOST",
    "NODE_LEAVE, SHUTDOWN",
    "SERVICE_CRASH, SERVICE_FAILED",
    "SERVICE_HANGS, SERVICE_FAILED"
  })
  void aFaultOfTheOwnerIsNotBlamedOnHandoff(FaultKind fault, OutageCause cause) {
    start(SPEC);
    fault("a", fault);

    LostTime lost = onlyOutage(cause);
    assertEquals(lost.total(), lost.withNoOutsideObstacle());
    assertEquals(Duration.ZERO, lost.withWorkingOwner());
  }

  @Test
  void aCrashCostsTheBeatTimeoutAndAStart() {
    start(SPEC);
    fault("a", FaultKind.NODE_CRASH);

    long seconds = onlyOutage(OutageCause.MACHINE_LOST).total().toSeconds();
    assertTrue(seconds >= 6 && seconds <= 20, seconds + " s");
  }

  @Test
  void aUnitThatDiesIsRestartedWithoutWaitingForItsMonitor() {
    start(
        SPEC.replace(
            "stop-timeout: 3s", "stop-timeout: 3s, start-timeout: 3s, monitor: {interval: 1m}"));
    fault("a", FaultKind.SERVICE_CRASH);

    assertTrue(onlyOutage(OutageCause.SERVICE_FAILED).total().toSeconds() < 3);
  }

  @Test
  void aSwitchoverTakesTheServiceFromAWorkingOwner() {
    start(SPEC);
    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofMinutes(1));

    LostTime lost = onlyOutage(OutageCause.SWITCHOVER);
    assertEquals(lost.total(), lost.withWorkingOwner());
  }

  @Test
  void anOwnerThatLosesOnlyTheStoreIsLeftByAFailover() {
    start(SPEC);
    fault("a", FaultKind.CUT);

    assertTrue(onlyOutage(OutageCause.FAILOVER).withWorkingOwner().isPositive());
  }

  @Test
  void withSelfFencingSuchAnOwnerStopsFirst() {
    start(SPEC + SELF_FENCING);
    fault("a", FaultKind.CUT);

    assertTrue(onlyOutage(OutageCause.SELF_FENCING).withWorkingOwner().isPositive());
  }

  @Test
  void theSecondsWithoutAnyNodeAreSetApart() {
    start(SPEC);
    begin("b", FaultKind.NODE_CRASH);
    fault("a", FaultKind.NODE_CRASH);

    LostTime lost = onlyOutage(OutageCause.MACHINE_LOST);
    assertEquals(Duration.ofMinutes(2), lost.total());
    assertEquals(Duration.ZERO, lost.withWorkingNode());
  }

  @Test
  void aNodeOnStandbyWorksButHindersHandoff() {
    start(SPEC);
    operate(TestRecords.standby("b"));
    fault("a", FaultKind.NODE_CRASH);

    LostTime lost = onlyOutage(OutageCause.MACHINE_LOST);
    assertEquals(lost.total(), lost.withWorkingNode());
    assertEquals(Duration.ZERO, lost.withNoOutsideObstacle());
  }

  private LostTime onlyOutage(OutageCause cause) {
    assertEquals(history.statistics().downtime(), history.statistics().downtime(cause));
    assertEquals(1, history.statistics().downtime().outages());
    return history.statistics().downtime();
  }
}
