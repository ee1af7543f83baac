package dev.handoff.tools.acceptance;

import static dev.handoff.tools.acceptance.AcceptanceCheck.ALERTS;
import static dev.handoff.tools.acceptance.AcceptanceCheck.DOCTOR;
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
import java.util.Map;
import java.util.Set;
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
    assertFailures(Map.of(START, "access denied"), report);
    assertEquals(List.of(), testbed.repaired);
  }

  @Test
  void repairsTheFaultAndGoesOnIfTheGroupDoesNotMove() {
    testbed.ignored.add(SERVICE_KILLED);

    AcceptanceReport report = testbed.run();

    assertFailures(Map.of(SERVICE_KILLED, "until front has left node-b"), report);
    assertEquals(List.of(URGENT_HEARTBEAT), with(Outcome.NOT_CHECKED, report));
    assertEquals(List.of(SERVICE_KILLED, STORE_CUT_OFF, NODE_STOPPED), testbed.repaired);
  }

  @Test
  void failsADecisionThatTakesMoreThanTwoSeconds() {
    testbed.detection = Duration.ofMillis(2_001);

    assertFailures(Map.of(URGENT_HEARTBEAT, "decided after 2"), testbed.run());
  }

  @Test
  void laterAlertsDoNotHideAMissingOne() {
    testbed.unannounced.add(SERVICE_KILLED);

    assertFailures(Map.of(ALERTS, "The service is killed: timed out"), testbed.run());
  }

  @Test
  void waitsForANodeThatBootsForMinutes() {
    testbed.boot = Duration.ofMinutes(8);

    assertFailures(Map.of(), testbed.run());
  }

  @Test
  void failsIfTheStoppedNodeDoesNotComeBack() {
    testbed.boot = Duration.ofDays(1);

    assertFailures(
        Map.of(NODE_STOPPED, "no other node could take over", DOCTOR, "sends no heartbeats"),
        testbed.run());
  }

  /** Asserts that exactly these checks have failed, each with its reason in the detail. */
  private static void assertFailures(
      Map<AcceptanceCheck, String> reasons, AcceptanceReport report) {
    assertEquals(reasons.keySet(), Set.copyOf(with(Outcome.FAILED, report)), report::toString);
    for (CheckResult result : report.results()) {
      assertTrue(
          result.detail().contains(reasons.getOrDefault(result.check(), "")), result::toString);
    }
  }
}
