package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A rule with a finite score ranks the nodes by a probe. */
class WeightedProbeTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Probe.Timing TIMING = new Probe.Timing(SECOND, SECOND, Duration.ZERO);
  private static final Probe CHECK =
      new Probe.Command("fit", List.of("check"), TIMING, Probe.Command.Result.EXIT_CODE, false);

  private static TestCluster rankedBy(Probe probe) {
    TestCluster cluster = withRule(probe, 5000);
    onlyFit(cluster, "node-a");
    return cluster;
  }

  private static TestCluster withRule(Probe probe, int score) {
    Rule fit = new Rule.Compare("fit", Rule.Operator.EQ, "1", Rule.Type.NUMBER);
    ClusterSpec spec =
        Specs.twoNodes()
            .limits(Limits.DEFAULT)
            .resources(Specs.EIP)
            .ruled(fit, Score.of(score))
            .spec();
    return TestCluster.serving(spec.withProbes(List.of(probe)));
  }

  private static void onlyFit(TestCluster cluster, String fit) {
    cluster.actors.forEach((name, node) -> node.measures("fit", name.equals(fit) ? "1" : "0"));
    cluster.advance(3);
    cluster.evaluate();
  }

  @Test
  void aCheckThatFailsOnlyOnTheOwnerIsAFailover() {
    TestCluster cluster = rankedBy(CHECK);

    onlyFit(cluster, "node-b");

    assertEquals("node-b", cluster.owner());
    assertTrue(cluster.events(ClusterEvent.OwnerChanged.class).getLast().cause().isFailure());
  }

  @Test
  void theMoveLimitDoesNotParkTheGroupWhereItsCheckFails() {
    TestCluster cluster = rankedBy(CHECK);

    for (int i = 0; i < 2 * Limits.DEFAULT.maxMoves(); i++) {
      String fit = i % 2 == 0 ? "node-b" : "node-a";
      onlyFit(cluster, fit);
      assertEquals(fit, cluster.owner());
    }
  }

  /** Lets only this node pass for two minutes, and returns the warnings that are raised then. */
  private static List<String> warningsWhileOnlyFit(TestCluster cluster, String fit) {
    onlyFit(cluster, fit);
    cluster.schedule();
    cluster.schedule();
    return cluster.record().warnings().stream()
        .filter(active -> active.raised() != null)
        .map(active -> active.warning().title())
        .toList();
  }

  @Test
  void aCheckThatFailsOnAllNodesWarns() {
    assertEquals(
        List.of("fit fails on the owner of web"), warningsWhileOnlyFit(rankedBy(CHECK), "none"));
  }

  @Test
  void theWarningEndsWhenTheGroupIsOnANodeThatPasses() {
    TestCluster cluster = rankedBy(CHECK);
    warningsWhileOnlyFit(cluster, "none");

    assertEquals(List.of(), warningsWhileOnlyFit(cluster, "node-b"));
  }

  @Test
  void theWarningNamesTheCommandThatEndsAManualMove() {
    TestCluster cluster = rankedBy(CHECK);
    cluster.node("node-b").measures("fit", "1");
    cluster.operate(TestRecords.move("web", "node-b", null));
    cluster.schedule();

    warningsWhileOnlyFit(cluster, "node-a");

    assertEquals(
        "its value on node-b is 0; a manual move holds the group there, which 'handoff clear web' ends",
        cluster.events(ClusterEvent.WarningRaised.class).getLast().warning().detail());
  }

  @Test
  void aCheckThatHasNeverPassedDoesNotWarn() {
    assertEquals(List.of(), warningsWhileOnlyFit(withRule(CHECK, 5000), "none"));
  }

  @Test
  void aCommandWhoseFailureTheRuleFavoursDoesNotWarn() {
    TestCluster cluster = withRule(CHECK, -5000);
    onlyFit(cluster, "node-b");

    assertEquals(List.of(), warningsWhileOnlyFit(cluster, "none"));
  }

  @Test
  void aProbeThatMeasuresWaitsForTheFailbackDelay() {
    TestCluster cluster = rankedBy(new Probe.Load("fit", 1, TIMING));

    onlyFit(cluster, "node-b");

    assertEquals("node-a", cluster.owner());
  }
}
