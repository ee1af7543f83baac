package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.FormerPlans;
import dev.handoff.events.Beat;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.LinkSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the controller concludes from a node that is self-fenced, has left, or lags behind. */
class NodeEvidenceTest {
  private static final ClusterSpec SPEC = Specs.twoNodes().spec();

  @Test
  void anOwnerThatStaysSelfFencedLosesItsGroup() {
    TestCluster cluster = TestCluster.serving(SPEC);

    cluster.node("node-a").fencesItself("web");
    cluster.schedule();
    cluster.schedule();

    assertEquals("node-b", cluster.group().destination());
  }

  @Test
  void aNodeThatHasShutDownIsNoPeerAnyMore() {
    TestCluster cluster =
        TestCluster.serving(Specs.twoNodes().threeNodes().spec().withLink(LinkSpec.DEFAULT));

    cluster.node("node-b").leave();
    cluster.evaluate();

    assertEquals(
        List.of("node-a", "node-c"),
        cluster.record().peers().stream().map(LinkPeer::node).toList());
  }

  @Test
  void theEpochOfAFormerRecordAcknowledgesNothing() {
    TestCluster cluster = TestCluster.serving(SPEC);
    var successor = cluster.record().withIncarnation("next");

    var readings = Evidence.sanitizeReadings(successor, cluster.channel.read(SPEC));

    Beat beat = assertInstanceOf(NodeReading.Heard.class, readings.get("node-a")).beat();
    assertEquals(0, beat.group("web").orElseThrow().epoch());
  }

  @Test
  void aNodeIsJudgedByItsFormerTimesUntilItHasConfirmedShorterOnes() {
    TestCluster cluster = TestCluster.serving(SPEC);
    var slow = BeatSpec.withoutLink(Duration.ofSeconds(10), Duration.ofMinutes(1));
    var former = new FormerPlans(slow, Duration.ZERO, List.of());
    ClusterRecord record = cluster.record();

    record = record.withNode("node-b", record.node("node-b").withFormerPlans(former));

    assertEquals(slow, record.beatTimingOf("node-b"));
  }
}
