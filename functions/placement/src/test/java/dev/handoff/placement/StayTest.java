package dev.handoff.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Resources that are pinned to their node, and their effect on others. */
class StayTest {

  private static final int INFINITY = 1_000_000;

  /** A group on n2 that scores higher on n1, colocated with a resource on n1. */
  private static Scene follower(int colocation) {
    return Scene.with("n1", "n2")
        .group("d", "d1", "d2")
        .resource("p")
        .on("n2", "d1", "d2")
        .on("n1", "p")
        .sticky(100, "p")
        .location("d", "n1", 500)
        .staying("d1", "d2")
        .colocation("d", "p", colocation);
  }

  @Test
  void pinnedGroupStaysDespiteALowerScore() {
    Scene scenario =
        Scene.with("n1", "n2")
            .group("g", "g1", "g2")
            .on("n2", "g1", "g2")
            .location("g", "n1", INFINITY)
            .staying("g1", "g2");

    assertEquals("n2 n2", scenario.placed());
  }

  @Test
  void aGroupLeavesANodeThatOneOfItsResourcesMayNotRunOn() {
    Scene scenario =
        Scene.with("n1", "n2")
            .group("g", "g1", "g2")
            .on("n2", "g1", "g2")
            .location("g2", "n2", -INFINITY)
            .staying("g1", "g2");

    assertEquals("n1 n1", scenario.placed());
  }

  @Test
  void stoppedResourceIsNotPinned() {
    Scene scenario = Scene.with("n1", "n2").group("g", "g1").location("g", "n2", 1).staying("g1");

    assertEquals("n2", scenario.placed());
  }

  @Test
  void pinDoesNotAttractAnOptionallyColocatedPrimary() {
    assertEquals("n2 n2 n1", follower(50).placed());
  }

  @Test
  void pinDoesNotRepelAnOptionallyAntiColocatedPrimary() {
    Scene scenario = follower(-50).location("p", "n2", 300);

    assertEquals("n2 n2 n2", scenario.placed());
  }

  @Test
  void pinHoldsAMandatoryPrimary() {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("d")
            .resource("p")
            .on("n2", "d", "p")
            .sticky(100, "d", "p")
            .location("p", "n1", 700)
            .staying("d")
            .colocation("d", "p", INFINITY);

    assertEquals("n2 n2", scenario.placed());
  }

  @Test
  void pinRepelsAStrictlyAntiColocatedPrimary() {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("d")
            .resource("p")
            .on("n2", "d")
            .on("n1", "p")
            .location("p", "n2", 700)
            .staying("d")
            .colocation("d", "p", -INFINITY);

    assertEquals("n2 n1", scenario.placed());
  }

  @Test
  void pinDoesNotPropagateThroughAnOptionalLink() {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("e")
            .resource("d")
            .resource("p")
            .on("n2", "e", "d")
            .on("n1", "p")
            .sticky(100, "p")
            .staying("e")
            .colocation("e", "d", INFINITY)
            .colocation("d", "p", 50);

    assertEquals("n2 n2 n1", scenario.placed());
  }
}
