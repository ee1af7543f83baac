package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.testing.Level;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every state of a two-node cluster that a few events can reach keeps the invariants and recovers.
 * Tries all faults to a small depth; {@code -Dhandoff.depth=4} goes further.
 */
class ExplorationTest {

  private static final int DEPTH = Integer.getInteger("handoff.depth", Level.cases(1, 2));

  /** Clusters that take different paths through a handover. */
  @SuppressWarnings("ImmutableEnumChecker") // a spec is immutable; it is not annotated so
  enum Cluster {
    PATIENT(Specs.twoNodes().spec()),
    OVERLAPPING(Specs.twoNodes().overlapping().spec()),
    SELF_FENCING(
        Specs.twoNodes()
            .selfFencing(new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP))
            .spec()),
    FENCING(Specs.twoNodes().fence(Fencing.STOP).spec());

    private final ClusterSpec spec;

    Cluster(ClusterSpec spec) {
      this.spec = spec;
    }
  }

  /** At depth two, the clusters without fencing all take the same paths. */
  static Stream<Cluster> clusters() {
    return DEPTH > 2 ? Stream.of(Cluster.values()) : Stream.of(Cluster.PATIENT, Cluster.FENCING);
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void everyReachableStateKeepsTheInvariantsAndRecovers(Cluster cluster) {
    Explorer explorer = new Explorer(cluster.spec, List.of(Trouble.values()));

    explorer.explore(DEPTH);

    System.out.printf(
        "%s: %d states within %d troubles, %d steps%n",
        cluster, explorer.states(), DEPTH, explorer.steps());
    assertTrue(explorer.states() > DEPTH * Trouble.values().length / 2, "hardly anything happens");
  }
}
