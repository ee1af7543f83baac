package dev.handoff.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.placement.Candidate.Availability;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A colocation ties a dependent (d) to a primary (p). The primary is placed first, and takes the
 * dependent's scores into account. The dependent then gets the colocation's score on the primary's
 * node. An infinite score is mandatory, and a finite one is a preference.
 */
class ColocationTest {

  private static final int INFINITY = 1_000_000;

  private static Scene pair() {
    return Scene.with("n1", "n2").resource("d").resource("p");
  }

  /** The dependent is defined first, but waits until its primary has a node. */
  @Test
  void thePrimaryIsPlacedFirst() {
    assertEquals("n1 n1", pair().colocation("d", "p", INFINITY).placed());
  }

  @Test
  void aDependentFollowsItsPrimary() {
    Scene scenario = pair().location("p", "n2", 10).colocation("d", "p", INFINITY);

    assertEquals("n2 n2", scenario.placed());
  }

  /** If the name meant only the last member, the first one would stay behind on n1. */
  @Test
  void aNameThatAGroupSharesWithItsMemberMeansTheGroup() {
    Scene scenario =
        Scene.with("n1", "n2")
            .group("d", "ip", "d")
            .resource("p")
            .on("n1", "ip", "d", "p")
            .location("p", "n2", INFINITY)
            .colocation("d", "p", INFINITY);

    assertEquals("n2 n2 n2", scenario.placed());
  }

  /** A mandatory colocation allows only the primary's node, and a stopped primary has none. */
  @Test
  void aDependentOfAStoppedPrimaryStops() {
    assertEquals("- -", pair().stopped("p").colocation("d", "p", INFINITY).placed());
  }

  @Test
  void finiteColocationWithAStoppedPrimaryDoesNotStopTheDependent() {
    assertEquals("n1 -", pair().stopped("p").colocation("d", "p", 1000).placed());
  }

  /** The primary chooses first, and its node is then banned for the dependent. */
  @Test
  void minusInfinityKeepsApart() {
    assertEquals("n2 n1", pair().colocation("d", "p", -INFINITY).placed());
  }

  @Test
  void minusInfinityOnTheOnlyNodeStopsTheDependent() {
    Scene scenario = pair().node("n2", Availability.OFFLINE).colocation("d", "p", -INFINITY);

    assertEquals("- n1", scenario.placed());
  }

  /** A finite score is not applied if the dependent could then run nowhere. */
  @Test
  void finiteAntiColocationThatLeavesNoNodeIsRolledBack() {
    Scene scenario = pair().node("n2", Availability.OFFLINE).colocation("d", "p", -1000);

    assertEquals("n1 n1", scenario.placed());
  }

  /**
   * The factor is the colocation's score divided by a million. Here half of the dependent's
   * stickiness competes with the primary's 50.
   */
  @ParameterizedTest
  @CsvSource({"99, n1", "101, n2"})
  void dependentsScoreReachesThePrimaryScaledByTheFactor(int stickiness, String node) {
    Scene scenario =
        pair()
            .on("n1", "p")
            .sticky(50, "p")
            .on("n2", "d")
            .sticky(stickiness, "d")
            .colocation("d", "p", 500_000);

    assertEquals(node, scenario.placed("p"));
  }

  /** In a mandatory colocation, the dependent's scores count in full for the primary. */
  @Test
  void theStickinessOfADependentHoldsThePrimary() {
    Scene scenario =
        pair()
            .on("n1", "p", "d")
            .sticky(100, "d")
            .location("p", "n2", 50)
            .colocation("d", "p", INFINITY);

    assertEquals("n1 n1", scenario.placed());
  }

  @Test
  void theBanOfADependentMovesThePrimary() {
    Scene scenario =
        pair()
            .on("n1", "p", "d")
            .threshold(1, "d")
            .failed("d", "n1", 1)
            .colocation("d", "p", INFINITY);

    assertEquals("n2 n2", scenario.placed());
  }

  /**
   * The primary is not drawn to a node because a dependent that must avoid it dislikes that node.
   */
  @Test
  void negativeScoreOfAnAntiColocatedDependentDoesNotAttract() {
    Scene scenario =
        Scene.with("n1", "n2", "n3")
            .resource("p")
            .resource("d")
            .location("d", "n2", -500)
            .colocation("d", "p", -INFINITY);

    assertEquals("n1", scenario.placed("p"));
  }

  /** A primary also takes the scores of its dependents' dependents into account. */
  @Test
  void scoresPropagateAlongColocationChains() {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("a")
            .resource("b")
            .resource("c")
            .location("c", "n2", 10)
            .colocation("b", "a", INFINITY)
            .colocation("c", "b", INFINITY);

    assertEquals("n2 n2 n2", scenario.placed());
  }

  @Test
  void dependentWithoutInfluenceDoesNotMoveARunningPrimary() {
    Scene scenario =
        pair()
            .on("n1", "p")
            .location("d", "n2", 500)
            .constraint(
                new PlacementConstraint.Colocation(
                    "c", "d", "p", dev.handoff.events.spec.Score.INFINITY, false));

    assertEquals("n1 n1", scenario.placed());
  }

  @Test
  void mandatoryDependentOfAGroupNeedsItsLastMember() {
    Scene scenario =
        Scene.with("n1", "n2")
            .group("g", "a", "b")
            .resource("x")
            .stopped("b")
            .colocation("x", "g", INFINITY);

    assertEquals("n1 - -", scenario.placed());
  }

  @Test
  void optionalDependentOfAGroupFollowsItsFirstMember() {
    Scene scenario =
        Scene.with("n1", "n2")
            .group("g", "a", "b")
            .resource("x")
            .location("a", "n2", 10)
            .stopped("b")
            .colocation("x", "g", 100);

    assertEquals("n2 - n2", scenario.placed());
  }

  @Test
  void groupStopsWithItsMandatoryPrimary() {
    Scene scenario =
        Scene.with("n1", "n2")
            .group("g", "a", "b")
            .on("n1", "a", "b")
            .resource("x")
            .stopped("x")
            .colocation("g", "x", INFINITY);

    assertEquals("- - -", scenario.placed());
  }

  @Test
  void colocationCyclesTerminate() {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("a")
            .resource("b")
            .resource("c")
            .location("b", "n2", 1)
            .colocation("a", "b", INFINITY)
            .colocation("b", "c", INFINITY)
            .colocation("c", "a", INFINITY);

    assertEquals("n2 n2 n2", scenario.placed());
  }
}
