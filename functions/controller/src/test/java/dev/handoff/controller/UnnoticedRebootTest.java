package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent.OutageEnded;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An owner's reboot is an outage, even if no evaluation has missed the owner. */
class UnnoticedRebootTest {

  /** A scheduled run looks the address up, and so finds a group without services served. */
  @ParameterizedTest
  @EnumSource(names = {"BEAT", "SCHEDULE"})
  void theOutageRunsFromTheLastHeartbeatBeforeTheReboot(Trigger trigger) {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().resources(Specs.EIP).spec());
    cluster.node("node-b").die();
    cluster.schedule();
    cluster.schedule();
    Instant powerLoss = cluster.clock.now();

    cluster.clock.advance(Duration.ofSeconds(45));
    cluster.node("node-a").reboot();
    cluster.node("node-a").beat();
    cluster.evaluate(trigger);
    cluster.schedule();

    List<OutageEnded> outages = cluster.events(OutageEnded.class);
    assertEquals(1, outages.size(), cluster.events()::toString);
    assertEquals(new Cause.NodeRebooted("node-a"), outages.getFirst().cause());
    assertEquals(powerLoss, outages.getFirst().since());
  }
}
