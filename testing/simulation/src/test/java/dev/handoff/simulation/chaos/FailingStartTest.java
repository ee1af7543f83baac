package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Serving;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.port.Cloud;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the status says while the last node retries a start. */
class FailingStartTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      defaults: {start-failure-is-fatal: FATAL}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, monitor: {tcp: 80}}
      """;

  @Test
  void aGroupWhoseStartKeepsFailingIsDown() {
    assertTrue(afterFailedStarts(true).isDown());
  }

  @Test
  void itIsAlsoDownIfAFailedStartIsNotFatal() {
    assertTrue(afterFailedStarts(false).isDown());
  }

  private ServiceStatus afterFailedStarts(boolean fatal) {
    start(SPEC.replace("FATAL", String.valueOf(fatal)));
    begin("b", FaultKind.START_FAILS);
    fault("a", FaultKind.NODE_CRASH);
    return new Serving(record(), readings(), Map.of(), Cloud.BEGINNING.plusNanos(queue.nowNanos()))
        .statusOf(record().spec().groups().getFirst());
  }
}
