package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent.OutageEnded;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded.Why;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The loss of an owner is an outage from its last heartbeat, even if nobody missed it in time. */
class UnnoticedLossTest {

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

    assertOneOutage(cluster, new Cause.NodeRebooted("node-a"), powerLoss);
  }

  @Test
  void aPeerThatBootsAfterTheLossDoesNotDateIt() {
    TestCluster cluster = TestCluster.serving(Specs.twoMembers().spec());
    cluster.terminate("i-2");
    cluster.schedule();
    cluster.advance(3);
    Instant powerLoss = cluster.clock.now();
    cluster.node("i-1").die();

    cluster.clock.advance(Duration.ofSeconds(40));
    cluster.launch("i-3").beat();
    cluster.evaluate(Trigger.FIRST_BEAT);
    cluster.advance(3);
    cluster.node("i-3").reportMissed(cluster.node("i-1"), cluster.spec.beat().timeout());
    cluster.advance(6);
    cluster.schedule();

    assertOneOutage(cluster, new Cause.NodeUnreachable("i-1"), powerLoss);
  }

  @Test
  void aPeerWhoseBeaconStartsAfterTheLossDoesNotDateIt() {
    TestCluster cluster = servingForMinutes();
    cluster.advance(3);
    Instant powerLoss = cluster.clock.now();
    cluster.node("node-a").die();
    cluster.node("node-b").die();

    cluster.clock.advance(Duration.ofSeconds(40));
    cluster.node("node-b").restartBeacon();
    cluster.advance(3);
    cluster.node("node-b").reportMissed(cluster.node("node-a"), cluster.spec.beat().timeout());
    cluster.advance(6);
    cluster.schedule();

    assertOneOutage(cluster, new Cause.NodeUnreachable("node-a"), powerLoss);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSilenceWhileThePeersBeaconIsDownIsUnknownTime(boolean peerReturnsFirst) {
    TestCluster cluster = servingForMinutes();
    Instant recorded = cluster.clock.now();
    cluster.advance(3);
    cluster.node("node-a").die();
    cluster.node("node-b").die();

    cluster.clock.advance(Duration.ofSeconds(20));
    if (peerReturnsFirst) {
      cluster.node("node-b").restartBeacon();
    }
    cluster.node("node-a").resumeAfterFailedBeats(20);
    cluster.advance(1);

    assertEquals(
        List.of(new UnknownTimeEnded("web", recorded, cluster.clock.now(), Why.NO_HEARTBEATS)),
        cluster.events(UnknownTimeEnded.class));
  }

  /** The peer would have reported the owner, unless it reached the owner over the peer link. */
  @Test
  void aSilenceThatThePeerHasWatchedWithoutAReportCountsAsServed() {
    TestCluster cluster = servingForMinutes();
    cluster.node("node-a").die();

    cluster.advance(20);
    cluster.node("node-a").resumeAfterFailedBeats(20);
    cluster.advance(1);

    assertEquals(List.of(), cluster.events(UnknownTimeEnded.class));
    assertEquals(List.of(), cluster.events(OutageEnded.class));
  }

  @Test
  void anOwnerThatIsRemovedBeforeItIsMissedHasBeenDownSinceItsLastHeartbeat() {
    TestCluster cluster = TestCluster.serving(Specs.twoMembers().spec());
    cluster.terminate("i-2");
    cluster.schedule();
    cluster.advance(3);
    Instant termination = cluster.clock.now();
    cluster.terminate("i-1");

    cluster.clock.advance(Duration.ofSeconds(40));
    cluster.launch("i-3").beat();
    cluster.evaluate(Trigger.FIRST_BEAT);
    cluster.schedule();

    assertOneOutage(cluster, new Cause.NodeTerminated("i-1"), termination);
  }

  @Test
  void aLoneOwnerWhoseHeartbeatIsOverwrittenIsUnknownSinceTheRecordedOne() {
    TestCluster cluster = servingForMinutes();
    cluster.node("node-b").leave();
    cluster.schedule();
    Instant recorded = cluster.clock.now();
    cluster.node("node-a").die();

    cluster.clock.advance(Duration.ofSeconds(40));
    cluster.channel.poisonBeat(cluster.spec, cluster.spec.node("node-a").orElseThrow(), "{");
    cluster.node("node-b").reboot();
    cluster.advance(10);

    assertEquals(
        List.of(recorded),
        cluster.events(UnknownTimeEnded.class).stream().map(UnknownTimeEnded::since).toList(),
        cluster.events()::toString);
  }

  @ParameterizedTest
  @EnumSource(names = {"RUNNING", "FAILED"})
  void theTimeBeforeARestartOfALoneOwnersBeaconIsUnknown(State service) {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.node("node-b").leave();
    cluster.schedule();
    Instant recorded = cluster.clock.now();

    cluster.clock.advance(Duration.ofSeconds(40));
    cluster.node("node-a").restartBeacon();
    cluster.node("node-a").reports(ResourceReport.basic("httpd", service, 0, null));
    cluster.advance(1);

    assertEquals(
        List.of(new UnknownTimeEnded("web", recorded, cluster.clock.now(), Why.NO_HEARTBEATS)),
        cluster.events(UnknownTimeEnded.class));
  }

  @Test
  void anUpgradeThatRestartsBothBeaconsLeavesNoUnknownTime() {
    TestCluster cluster = servingForMinutes();
    cluster.advance(30);

    cluster.node("node-b").restartBeacon();
    cluster.advance(2);
    cluster.node("node-a").restartBeacon();
    cluster.schedule();

    assertEquals(List.of(), cluster.events(UnknownTimeEnded.class));
  }

  /** Returns a pair whose latest heartbeats are in the record. */
  private static TestCluster servingForMinutes() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().resources(Specs.EIP).spec());
    cluster.schedule();
    cluster.schedule();
    return cluster;
  }

  private static void assertOneOutage(TestCluster cluster, Cause cause, Instant since) {
    List<OutageEnded> outages = cluster.events(OutageEnded.class);
    assertEquals(1, outages.size(), cluster.events()::toString);
    assertEquals(since, outages.getFirst().since(), cluster.events()::toString);
    assertEquals(cause, outages.getFirst().cause());
  }
}
