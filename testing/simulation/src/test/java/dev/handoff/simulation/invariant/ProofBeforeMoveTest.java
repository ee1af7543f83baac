package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent.HandoverBegun;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The group has served on node-a for ten minutes, and node-b has just booted. */
class ProofBeforeMoveTest {
  private static final Cause BETTER = new Cause.BetterNode("node-b");

  private CheckedCluster cluster = CheckedCluster.serving(new ProofBeforeMove(), "");

  @BeforeEach
  void boot() {
    NodeGroundTruth owner = cluster.truth.node("node-a");
    owner.impaired(false, 0);
    owner.beaconRuns(true, 0);
    owner.runs("httpd", true);
    cluster.pass(Duration.ofMinutes(10));
    cluster.truth.node("node-b").booted("boot");
    cluster.see(new Fact.MachineLogged("shop", "node-b", "boots"));
  }

  @Test
  void aMoveWithinTheDelayIsReported() {
    cluster.pass(Duration.ofSeconds(59));

    begin(BETTER);

    assertReported("node-b has been up for only PT59S");
  }

  @Test
  void aMoveAfterTheDelayIsAccepted() {
    cluster.pass(Duration.ofSeconds(60));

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
    cluster.settles("node-a");
    cluster.pass(Duration.ofMinutes(10));

    begin(BETTER);

    assertReported("it failed to start there PT10M ago");
  }

  @Test
  void anAddressThatLeavesARunningProgramIsReported() {
    begin(new Cause.NodeStandby("node-a"));

    cluster.asksFor("node-b");

    assertReported("node-a has not stopped the group yet");
  }

  @Test
  void anAddressThatLeavesAStoppedProgramIsAccepted() {
    begin(new Cause.NodeStandby("node-a"));
    cluster.truth.node("node-a").runs("httpd", false);

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aStopBeforeTheAddressHasMovedIsReported() {
    useOnlyAnAddressOnTheInterface();
    cluster.pass(Duration.ofMinutes(2));
    begin(BETTER);

    cluster.orders("node-a", Role.STANDBY, 3);

    assertReported("its owner is told to stop before the addresses have moved");
  }

  @Test
  void aStopAfterTheAddressHasReallyMovedIsAccepted() {
    useOnlyAnAddressOnTheInterface();
    cluster.pass(Duration.ofMinutes(2));
    begin(BETTER);
    Address address = cluster.truth.spec().addresses().findFirst().orElseThrow();
    cluster.see(new Fact.Led("shop", address.displayName(), "eni-0bbbbbbbbbbbbbbbb"));

    cluster.orders("node-a", Role.STANDBY, 3);

    assertEquals(List.of(), cluster.broken());
  }

  private void useOnlyAnAddressOnTheInterface() {
    cluster =
        new CheckedCluster(
            new ProofBeforeMove(),
            yaml ->
                yaml.replace("unit: httpd", "unit: httpd, runs: everywhere")
                    .replaceFirst(
                        "type: elastic-ip.*}",
                        "type: private-ip, address: 10.0.0.50, prefix: 24}"));
    cluster.settles("node-a");
    boot();
    cluster.truth.spec().groups().getFirst().services().stream()
        .map(NodeGroundTruth::instance)
        .forEach(service -> cluster.truth.node("node-a").runs(service, true));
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
