package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The target of a probe fails, and a rule bans every node. */
class ProbeTargetTest {

  private static final Rule DOWN =
      new Rule.Compare("uplink", Rule.Operator.EQ, "0", Rule.Type.NUMBER);

  private static TestCluster cluster(Rule rule, ClusterOption... options) {
    ClusterSpec s = Specs.twoNodes().ruled(rule, Score.MINUS_INFINITY).spec();
    Duration second = Duration.ofSeconds(1);
    Probe probe =
        new Probe.Ping(
            "uplink", List.of("10.0.0.1"), 1, new Probe.Timing(second, second, second), null);
    return TestCluster.serving(
        new ClusterSpec(
            s.cluster(),
            s.beat(),
            s.selfFencing(),
            s.fence(),
            s.limits(),
            s.symmetric(),
            s.nodes(),
            s.groups(),
            s.constraints(),
            List.of(probe),
            List.of(options),
            s.topic(),
            s.pools()));
  }

  private static void targetFails(TestCluster cluster) {
    cluster.node("node-a").measures("uplink", "0");
    cluster.node("node-b").measures("uplink", "0");
    cluster.schedule();
    cluster.schedule();
  }

  @Test
  void theOwnerKeepsServingAndAMailSaysWhy() {
    TestCluster cluster = cluster(DOWN, ClusterOption.KEEP_TRYING);
    long epoch = cluster.group().epoch();

    targetFails(cluster);

    assertEquals(epoch, cluster.group().epoch());
    String mail = cluster.notifier.delivered().getLast().alert().text();
    assertTrue(mail.contains("uplink"), mail);
  }

  @Test
  void theGroupLeavesAtOnceForANodeWhoseProbeRecovers() {
    TestCluster cluster = cluster(DOWN, ClusterOption.KEEP_TRYING);
    targetFails(cluster);

    cluster.node("node-b").measures("uplink", "1");
    cluster.schedule();

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void whenAllFailStopStopsTheGroup() {
    TestCluster cluster = cluster(DOWN);

    targetFails(cluster);

    assertNull(cluster.group().owner());
  }

  @Test
  void aRuleThatAlsoTestsSomethingElseIsObeyed() {
    TestCluster cluster =
        cluster(
            new Rule.Any(List.of(DOWN, new Rule.Defined("retired"))), ClusterOption.KEEP_TRYING);

    targetFails(cluster);

    assertNull(cluster.group().owner());
  }
}
