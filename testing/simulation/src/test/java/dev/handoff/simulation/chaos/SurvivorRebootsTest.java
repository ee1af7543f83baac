package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The preferred node has long been dead, and the other one goes away and comes back. */
final class SurvivorRebootsTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      heartbeat: {interval: 2s, timeout: 12s}
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: process, command: [/bin/httpd], stop-timeout: 5s}
      constraints: [{type: location, group: web, node: a, score: 50}]
      """;

  private final List<String> targets = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.MoveRequested move) {
      targets.add(move.node());
    }
  }

  private void loseAndReboot(String spec, FaultKind reboot) {
    start(spec);
    fault("a", FaultKind.NODE_CRASH);
    targets.clear();
    Runnable back = fault("b", reboot);
    pass(Duration.ofMinutes(1));
    back.run();
  }

  @Test
  void theAddressNeverGoesToTheDeadNode() {
    loseAndReboot(SPEC, FaultKind.NODE_LEAVE);

    assertEquals(List.of("b"), running("httpd"));
    assertEquals(List.of(), targets.stream().filter("a"::equals).toList());
  }

  @Test
  void aStoppedGroupStaysAwayFromTheDeadNodeWhenTheSurvivorOnlyRegainsTheStore() {
    start(SPEC);
    fault("a", FaultKind.NODE_CRASH);
    operate(new OperatorCommand.Standby("b", true));
    targets.clear();
    Runnable back = fault("b", FaultKind.CUT);
    pass(Duration.ofMinutes(1));
    back.run();

    assertEquals(List.of(), running("httpd"));
    assertEquals(List.of(), targets);
  }

  @Test
  void aSurvivorThatLosesPowerNeedsNoFenceToServeAgain() {
    loseAndReboot(
        SPEC + "self-fencing: {after: 4s, do: stop}\nfence: stop\n", FaultKind.NODE_CRASH);
    cloud.faults().begin(new Fault(FaultKind.FENCE_FAILS, queue.nowNanos(), 0, 0, 0, 1, 0));

    assertEquals(List.of("b"), running("httpd"));
    assertEquals("b", events(ClusterEvent.HandoverBegun.class).getLast().to());
  }
}
