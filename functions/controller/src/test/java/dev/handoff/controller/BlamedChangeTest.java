package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A mail names a change of the spec as a possible cause only if it came before the incident. */
class BlamedChangeTest {
  private static final ClusterSpec CHANGED = Specs.twoNodes().preferring("node-a", 5).spec();

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

  private void loseTheOwner() {
    cluster.node("node-a").die();
    cluster.advance(5);
    cluster.node("node-b").reportMissed(cluster.node("node-a"), Duration.ofSeconds(5));
    cluster.advance(3);
  }

  private String mailOfTheMove() {
    return cluster.notifier.delivered().stream()
        .map(delivery -> delivery.alert().text())
        .filter(text -> text.contains("moved node-a -> node-b"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aChangeShortlyBeforeAFailureIsNamed() {
    cluster.apply(CHANGED);
    cluster.advance(3);

    loseTheOwner();
    cluster.advance(3);

    assertTrue(mailOfTheMove().contains("apply the former spec again"), mailOfTheMove());
  }

  @Test
  void aChangeDuringTheOutageIsNotBlamed() {
    cluster.addresses.refuse("node-b");
    loseTheOwner();

    cluster.apply(CHANGED);
    cluster.addresses.heal();
    cluster.schedule();
    cluster.advance(3);

    assertFalse(mailOfTheMove().contains("apply the former spec again"), mailOfTheMove());
  }
}
