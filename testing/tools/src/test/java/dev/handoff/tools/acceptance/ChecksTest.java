package dev.handoff.tools.acceptance;

import static dev.handoff.tools.acceptance.AcceptanceCheck.ALERTS;
import static dev.handoff.tools.acceptance.AcceptanceCheck.NODE_STOPPED;
import static dev.handoff.tools.acceptance.AcceptanceCheck.OPERATOR_MOVE;
import static dev.handoff.tools.acceptance.AcceptanceCheck.SERVICE_KILLED;
import static dev.handoff.tools.acceptance.AcceptanceCheck.START;
import static dev.handoff.tools.acceptance.AcceptanceCheck.STORE_CUT_OFF;
import static dev.handoff.tools.acceptance.AcceptanceCheck.URGENT_HEARTBEAT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.tools.acceptance.CheckResult.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the order and the verdicts of the checks, in virtual time. */
final class ChecksTest {

  private final ScriptedTestbed testbed = new ScriptedTestbed();

  private static List<AcceptanceCheck> with(Outcome outcome, AcceptanceReport report) {
    return report.results().stream()
        .filter(result -> result.outcome() == outcome)
        .map(CheckResult::check)
        .toList();
  }

  @Test
  void measuresFourFailovers() {
    AcceptanceReport report = testbed.run();

    assertTrue(report.passed(), report::toString);
    assertEquals(
        List.of(OPERATOR_MOVE, SERVICE_KILLED, STORE_CUT_OFF, NODE_STOPPED),
        report.failovers().stream().map(Failover::check).toList());
  }

  @Test
  void waitsForNewPermissions() {
    testbed.refusals = 100;

    assertTrue(testbed.run().passed());
  }

  @Test
  void causesNoFaultIfTheClusterDoesNotStart() {
    testbed.refusals = Integer.MAX_VALUE;

    AcceptanceReport report = testbed.run();

    assertFalse(report.passed());
    assertEquals(List.of(START), with(Outcome.FAILED, report));
    assertEquals(List.of(), testbed.repaired);
  }

  @Test
  void repairsTheFaultAndGoesOnIfTheGroupDoesNotMove() {
    testbed.ignored.add(SERVICE_KILLED);

    AcceptanceReport report = testbed.run();

    assertEquals(List.of(SERVICE_KILLED), with(Outcome.FAILED, report));
    assertEquals(List.of(URGENT_HEARTBEAT), with(Outcome.NOT_CHECKED, report));
    assertEquals(List.of(SERVICE_KILLED, STORE_CUT_OFF, NODE_STOPPED), testbed.repaired);
  }

  @Test
  void failsADecisionThatTakesMoreThanTwoSeconds() {
    testbed.detection = Duration.ofMillis(2_001);

    assertEquals(List.of(URGENT_HEARTBEAT), with(Outcome.FAILED, testbed.run()));
  }

  @Test
  void laterAlertsDoNotHideAMissingOne() {
    testbed.unannounced.add(SERVICE_KILLED);

    assertEquals(List.of(ALERTS), with(Outcome.FAILED, testbed.run()));
  }
}
