package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.controller.warning.Conditions;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A group moves away from a node that cannot stop its service. */
final class FailedStopOnBackupTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      alerts: {topic: 'arn:aws:sns:eu-west-1:123456789012:t'}
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, stop-timeout: 10s}
      """;

  private final List<String> mails = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.Received received
        && received.alert().subject().contains("cannot stop")) {
      mails.add(received.alert().subject().replaceFirst(" \\(for .*", ""));
    }
  }

  /** Returns the action that ends the fault. */
  private Runnable moveAlthoughTheStopFails(String spec) {
    start(spec);
    Runnable repair = begin("a", FaultKind.STOP_FAILS);
    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofMinutes(3));
    return repair;
  }

  private boolean statusWarns() {
    return Conditions.findForDisplay(PlacementPreview.of(evidence())).stream()
        .anyMatch(warning ->
            warning.kind() == WarningKind.CANNOT_STOP
                && warning.detail().contains("stop-timeout of 10s"));
  }

  @Test
  void theStatusSaysWhyDuringAllRetries() {
    moveAlthoughTheStopFails(SPEC);

    for (int second = 0; second < 60; second++) {
      assertTrue(statusWarns(), "after " + second + " s");
      pass(Duration.ofSeconds(1));
    }
  }

  @Test
  void oneMailWarnsAndOneReportsTheEnd() {
    Runnable repair = moveAlthoughTheStopFails(SPEC);
    pass(Duration.ofMinutes(30));

    repair.run();
    pass(Duration.ofMinutes(10));

    assertEquals(
        List.of(
            "c/web: eipalloc-1 is served, but a cannot stop httpd",
            "c/web: eipalloc-1 is served; warning cleared (a cannot stop httpd)"),
        mails);
  }

  @Test
  void theNodeStillTakesOver() {
    moveAlthoughTheStopFails(SPEC);
    assertTrue(PlacementPreview.of(evidence()).couldTakeOver("web", "a"));
  }

  @Test
  void aHeldGroupGetsNoSecondAlert() {
    moveAlthoughTheStopFails(
        SPEC + "heartbeat: {interval: 2s, timeout: 40s}\nself-fencing: {after: 8s, do: stop}\n");

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(List.of(), mails);
  }
}
