package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.simulation.fault.FaultKind;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The owner has to restart a service, and cannot stop one of the group. */
final class StuckRestartTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      fence: stop
      self-fencing: {after: 4s, do: stop}
      heartbeat: {interval: 2s, timeout: 12s}
      nodes: {a: {instance: i-1}, b: {instance: i-2}}
      groups:
        web:
          resources:
            httpd: {type: systemd, unit: httpd, stop-timeout: 2s, monitor: {http: "http://127.0.0.1/", interval: 1s}}
            mail: {type: systemd, unit: mail, stop-timeout: 2s}
      """;

  @ParameterizedTest(name = "service {0} of the group")
  @ValueSource(ints = {0, 1})
  void theGroupFailsOverIfAServiceCannotBeKilled(int unkillable) {
    start(SPEC);
    begin("a", FaultKind.STOP_FAILS, unkillable);

    begin("a", FaultKind.SERVICE_FAILS);

    assertEquals(List.of("b"), running("httpd"));
  }
}
