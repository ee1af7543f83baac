package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Severity;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.node.NodeFaultInjector;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A new service that takes the place of another one is no harmless addition. */
final class ReplacementTest extends ScriptedCluster {

  private static final String HTTPD = "httpd: {type: process, command: [/bin/httpd]}";
  private static final String SMALL = "small: {type: process, command: [/bin/mount, sdb]}";
  private static final String LARGE = "large: {type: process, command: [/bin/mount, sdc]}";

  private static String spec(String... services) {
    return """
    cluster: c
    nodes:
      a: {instance: i-1, interface: eni-1}
      b: {instance: i-2, interface: eni-2}
    groups: {web: {resources: {ip: {type: elastic-ip, allocation: eipalloc-1}, %s}}}
    """
        .formatted(String.join(", ", services));
  }

  private void startWithALargeVolumeThatFails(String... services) {
    start(spec(services));
    var read = (SpecResult.Valid) SpecReader.read("spec", spec(LARGE));
    for (Machine machine : machines.values()) {
      var fault = new Fault(FaultKind.START_FAILS, queue.nowNanos(), 0, 0, 0, 1, 0);
      new NodeFaultInjector(machine, cloud, read.spec()).begin(fault);
    }
  }

  private boolean hasPaged() {
    return events(ClusterEvent.WarningRaised.class).stream()
        .anyMatch(raised -> raised.warning().severity() == Severity.CRITICAL);
  }

  @Test
  void theServicesAfterAFailingReplacementWaitForIt() {
    startWithALargeVolumeThatFails(SMALL, HTTPD);

    apply(spec(LARGE, HTTPD));

    assertEquals(List.of(), running("httpd"));
    assertTrue(hasPaged());
  }

  @Test
  void aReplacementThatRunsButNeverPassesItsMonitorHasFailed() {
    start(spec(SMALL, HTTPD));

    apply(spec(LARGE.replace("]}", "], monitor: {tcp: " + Machine.CLOSED_PORT + "}}"), HTTPD));

    assertEquals(List.of(), running("httpd"));
    assertTrue(hasPaged());
  }

  @Test
  void anAddedServiceBecomesAReplacementWhenALaterSpecDropsTheOldOne() {
    startWithALargeVolumeThatFails(SMALL, HTTPD);
    apply(spec(SMALL, LARGE, HTTPD));
    pass(Duration.ofMinutes(2));

    apply(spec(LARGE, HTTPD));
    pass(Duration.ofMinutes(1));

    assertTrue(hasPaged());
  }

  @Test
  void aChangedMonitorOrTimeoutLeavesAnAdditionHarmless() {
    startWithALargeVolumeThatFails(HTTPD);

    apply(spec(LARGE, HTTPD.replace("]}", "], monitor: {tcp: 80}, stop-timeout: 7s}")));

    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void theFormerSpecEndsTheOutage() {
    startWithALargeVolumeThatFails(SMALL, HTTPD);
    apply(spec(LARGE, HTTPD));
    pass(Duration.ofMinutes(2));

    apply(spec(SMALL, HTTPD));

    assertEquals(1, running("httpd").size());
  }
}
