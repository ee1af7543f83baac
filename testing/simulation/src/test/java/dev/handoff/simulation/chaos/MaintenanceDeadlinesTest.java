package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.Service;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Nodes start and stop nothing during maintenance, so it uses up no deadline of a handover. */
final class MaintenanceDeadlinesTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      link: {}
      fence: stop
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            db: {type: systemd, unit: db, start-timeout: 90s}
            httpd: {type: systemd, unit: httpd, stop-timeout: 90s}
      """;

  private final List<String> poweredOff = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.PowerOffRequested request) {
      poweredOff.add(request.node());
    }
  }

  @Test
  void aStartContinuesOnTheNewOwner() {
    start(SPEC);
    setStartTime("b", "db", Duration.ofSeconds(80));
    moveAndAwaitPage();
    assertInstanceOf(Phase.Starting.class, record().group("web").phase());

    spendMinutesInMaintenance();

    assertServedByBWithoutBlame();
  }

  @Test
  void aStopContinuesOnTheOldOwner() {
    start(SPEC);
    begin("a", FaultKind.STOP_HANGS, 1);
    moveAndAwaitPage();
    assertInstanceOf(Phase.Releasing.class, record().group("web").phase());

    spendMinutesInMaintenance();

    assertServedByBWithoutBlame();
  }

  private void setStartTime(String node, String name, Duration time) {
    var service = (Service) record().spec().groups().getFirst().resource(name).orElseThrow();
    Objects.requireNonNull(machines.get(node)).setStartTime(service, time);
  }

  /** Maintenance is refused during a handover, unless the outage has paged. */
  private void moveAndAwaitPage() {
    operate(TestRecords.move("web", "b", null));
    while (criticalWarnings().isEmpty()) {
      pass(Duration.ofSeconds(1));
    }
  }

  private void spendMinutesInMaintenance() {
    maintenance(true);
    assertTrue(record().maintenance());
    pass(Duration.ofMinutes(4));
    maintenance(false);
  }

  private void assertServedByBWithoutBlame() {
    assertEquals(List.of("b"), running("httpd"));
    assertEquals(List.of(), events(ClusterEvent.StartFailed.class));
    assertEquals(List.of(), poweredOff);
  }
}
