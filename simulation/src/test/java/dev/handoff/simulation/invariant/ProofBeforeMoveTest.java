package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent.HandoverBegun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The group has served on node-a for ten minutes, and node-b has just booted. */
class ProofBeforeMoveTest {
  private static final Cause BETTER = new Cause.BetterNode("node-b");

  private final CheckedCluster cluster = new CheckedCluster(new ProofBeforeMove());

  @BeforeEach
  void boot() {
    NodeGroundTruth owner = cluster.truth.node("node-a");
    owner.impaired(false, 0);
    owner.beaconRuns(true, 0);
    owner.runs(
        NodeGroundTruth.instance(cluster.record.spec().groups().getFirst().services().getFirst()),
        true);
    pass(Duration.ofMinutes(10));
    cluster.truth.node("node-b").booted("boot");
    cluster.see(new Fact.MachineLogged("shop", "node-b", "boots"));
    var beat = new LastBeat("boot", 1, Instant.EPOCH);
    cluster.with("node-b", cluster.record.node("node-b").withLastBeat(beat));
  }

  @Test
  void aMoveWithinTheDelayIsReported() {
    pass(Duration.ofSeconds(59));

    begin(BETTER);

    assertReported("node-b has been up for only PT59S");
  }

  @Test
  void aMoveAfterTheDelayIsAccepted() {
    pass(Duration.ofSeconds(60));

    begin(BETTER);

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aFailoverWithinTheDelayIsAccepted() {
    begin(new Cause.NodeLeft("node-a"));

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aMoveSoonAfterAFailedStartIsReported() {
    begin(new Cause.StartFailed("node-b"));
    pass(Duration.ofMinutes(10));

    begin(BETTER);

    assertReported("it failed to start there PT10M ago");
  }

  @Test
  void aStopBeforeTheAddressHasMovedIsReported() {
    pass(Duration.ofMinutes(2));
    var handover = new Phase.Handover("node-a", BETTER, Instant.EPOCH, Duration.ZERO);
    Assignment stopping =
        cluster
            .record
            .group("web")
            .handedTo("node-b", "boot", new Phase.Releasing(handover, Instant.EPOCH));

    cluster.commits(
        cluster.record.withGroups(Map.of("web", stopping)).withEvent(Instant.EPOCH, begun(BETTER)),
        1);

    assertReported("its owner is told to stop before the addresses have moved");
  }

  private void pass(Duration time) {
    cluster.nowNanos += time.toNanos();
  }

  private void begin(Cause cause) {
    cluster.commits(begun(cause));
  }

  private static HandoverBegun begun(Cause cause) {
    return new HandoverBegun("web", "node-a", "node-b", 3, cause);
  }

  private void assertReported(String why) {
    assertEquals(1, cluster.broken().size(), cluster.broken()::toString);
    assertTrue(cluster.broken().getFirst().endsWith(why), cluster.broken()::toString);
  }
}
