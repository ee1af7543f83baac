package dev.handoff.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.placement.Member.Reaction;
import org.junit.jupiter.api.Test;

/**
 * How order constraints affect the chosen nodes. An order changes no score, but a mandatory one
 * lets the successor run only if the predecessor does.
 */
class OrderTest {

  private static Scene pair() {
    return Scene.with("n1", "n2")
        .resource("a")
        .resource("b")
        .on("n1", "a", "b")
        .sticky(1, "a", "b");
  }

  @Test
  void successorOfAStoppedResourceStops() {
    assertEquals("- -", pair().stopped("a").order("a", "b").placed());
  }

  @Test
  void anOptionalOrderHasNoEffectOnPlacement() {
    Scene scenario =
        pair().stopped("a").constraint(new PlacementConstraint.Order("o", "a", "b", false, true));

    assertEquals("- n1", scenario.placed());
  }

  @Test
  void orderNeverChangesScores() {
    assertEquals("n1 n1", pair().location("a", "n1", 5).order("b", "a").placed());
  }

  @Test
  void successorOfAMovedResourceRestartsInPlace() {
    assertEquals("n2 n1", pair().location("a", "n2", 50).order("a", "b").placed());
  }

  @Test
  void successorOfARecoveredResourceRestartsInPlace() {
    Scene scenario = pair().failure("a", "n1", Reaction.RECOVER).order("a", "b");

    assertEquals("n1 n1", scenario.placed());
  }

  @Test
  void ordersAreTransitive() {
    Scene scenario =
        pair().resource("c").on("n1", "c").stopped("a").order("a", "b").order("b", "c");

    assertEquals("- - -", scenario.placed());
  }

  @Test
  void groupOrderedAfterAnotherNeedsAllItsMembers() {
    Scene scenario =
        Scene.with("n1")
            .group("g", "a", "b")
            .group("h", "c", "d")
            .on("n1", "a", "b", "c", "d")
            .stopped("b")
            .order("g", "h");

    assertEquals("n1 - - -", scenario.placed());
  }

  @Test
  void successorOfAnUnmanagedStoppedResourceStops() {
    Scene scenario =
        Scene.with("n1").resource("a").resource("b").unmanaged("a").on("n1", "b").order("a", "b");

    assertEquals("- -", scenario.placed());
  }

  /** The members before it cannot leave, even a banned node. Those after it stop. */
  @Test
  void anActiveUnmanagedMemberHoldsTheEarlierOnes() {
    Scene scenario =
        Scene.with("n1", "n2")
            .group("g", "a", "b", "c")
            .on("n1", "a", "b", "c")
            .unmanaged("b")
            .location("a", "n1", -1_000_000);

    assertEquals("n1 n1 -", scenario.placed());
  }

  /** Unlike a group, an order does not let an unmanaged resource hold its predecessor. */
  @Test
  void predecessorOfAnUnmanagedResourceCanMove() {
    assertEquals("n2 n1", pair().unmanaged("b").location("a", "n2", 50).order("a", "b").placed());
  }

  @Test
  void asymmetricOrderDoesNotStopARunningResource() {
    Scene scenario =
        pair().stopped("a").constraint(new PlacementConstraint.Order("o", "a", "b", true, false));

    assertEquals("- n1", scenario.placed());
  }

  @Test
  void orderCycleChangesNothing() {
    Scene scenario = Scene.with("n1").resource("a").resource("b").order("a", "b").order("b", "a");

    assertEquals("- -", scenario.placed());
  }
}
