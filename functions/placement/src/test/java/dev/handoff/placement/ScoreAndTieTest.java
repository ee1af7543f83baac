package dev.handoff.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How a resource's node is chosen. Its scores for each node add up, and the highest sum that is not
 * negative wins. A tie goes to the node with the fewest resources so far, then to the current node,
 * and then to the first name. Above zero, the current node wins every tie.
 */
class ScoreAndTieTest {

  private static final int INFINITY = 1_000_000;

  /** A million is infinity. It absorbs finite scores, loses to minus infinity, and limits a sum. */
  @ParameterizedTest
  @CsvSource({
    "0, 0, 0",
    "100, -30, 70",
    "1000000, -999999, 1000000",
    "-1000000, 1000000, -1000000",
    "999999, 5, 1000000",
    "-999999, -5, -1000000"
  })
  void addsScoresWithInfinity(int a, int b, int sum) {
    assertEquals(sum, Sum.of(a, b));
    assertEquals(sum, Sum.of(b, a));
  }

  /** A result that would round to 0 becomes 1 with the sign of the factor, as in Pacemaker. */
  @ParameterizedTest
  @CsvSource({
    "100, 0.5, 50",
    "1, 0.0001, 1",
    "-1, 0.0001, 1",
    "5, -0.0001, -1",
    "0, 0.5, 0",
    "3, 0.5, 2",
    "1000000, 1, 1000000"
  })
  void roundsScaledScoresButNeverToZero(int score, float factor, int part) {
    assertEquals(part, Sum.scaleScore(score, factor));
  }

  @ParameterizedTest
  @CsvSource({"-1, -", "0, n1", "1, n1"})
  void refusesANegativeSumAndAcceptsZero(int score, String node) {
    assertEquals(node, Scene.with("n1").resource("r").location("r", "n1", score).placed("r"));
  }

  @Test
  void aBanAlwaysBeatsAPreference() {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("r")
            .location("r", "n1", INFINITY)
            .location("r", "n1", -INFINITY);

    assertEquals("n2", scenario.placed("r"));
  }

  @ParameterizedTest
  @CsvSource({"99, n1", "100, n1", "101, n2"})
  void anotherNodeNeedsStrictlyMoreThanTheStickiness(int preference, String node) {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("r")
            .on("n1", "r")
            .sticky(100, "r")
            .location("r", "n2", preference);

    assertEquals(node, scenario.placed("r"));
  }

  @Test
  void nothingFiniteOrInfiniteBeatsAnInfiniteStickiness() {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("r")
            .on("n1", "r")
            .sticky(INFINITY, "r")
            .location("r", "n2", INFINITY);

    assertEquals("n1", scenario.placed("r"));
  }

  /** Without stickiness a resource leaves for an emptier node. A stickiness of 1 prevents that. */
  @ParameterizedTest
  @CsvSource({"0, n2", "1, n1"})
  void loadMovesAResourceOnlyAtScoreZero(int stickiness, String node) {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("other")
            .resource("r")
            .on("n1", "other", "r")
            .sticky(1, "other")
            .sticky(stickiness, "r");

    assertEquals(node, scenario.placed("r"));
  }

  @Test
  void theCurrentNodeWinsATieAboveZeroWhateverItsLoad() {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("a")
            .resource("b")
            .resource("r")
            .on("n1", "a", "b", "r")
            .sticky(1, "a", "b")
            .location("r", "n1", 5)
            .location("r", "n2", 5);

    assertEquals("n1", scenario.placed("r"));
  }

  /** Each resource takes the node with the fewest so far. Each member of a group counts as one. */
  @Test
  void resourcesSpreadByTheLoadAssignedInThisPass() {
    Scene scenario =
        Scene.with("n1", "n2").group("g", "a", "b").resource("c").resource("d").resource("e");

    assertEquals("n1 n1 n2 n2 n1", scenario.placed());
  }

  /** A node is empty for the resource that is placed first, whatever runs there now. */
  @Test
  void currentPlacementDoesNotCountAsLoad() {
    Scene scenario =
        Scene.with("n1", "n2").resource("new").resource("a").resource("b").on("n1", "a", "b");

    assertEquals("n1", scenario.placed("new"));
  }

  @Test
  void unmanagedResourcesCountAsLoad() {
    Scene scenario =
        Scene.with("n1", "n2").resource("fixed").resource("r").on("n1", "fixed").unmanaged("fixed");

    assertEquals("n2", scenario.placed("r"));
  }

  /** Capitals come before small letters, and digits are not read as numbers. */
  @ParameterizedTest
  @CsvSource({"alpha, Bravo, Bravo", "node9, node10, node10"})
  void amongEqualsTheNameDecidesInByteOrder(String one, String other, String chosen) {
    assertEquals(chosen, Scene.with(one, other).resource("r").placed("r"));
  }

  /** The resource that is placed first gets the first node, though it is defined last. */
  @Test
  void higherPriorityIsPlacedFirst() {
    Scene scenario = Scene.with("n1", "n2").resource("a").resource("b", 10);

    assertEquals("n2 n1", scenario.placed());
  }

  /** A resource returns to its preferred node only if the preference exceeds its stickiness. */
  @ParameterizedTest
  @CsvSource({"50, 100, n2", "100, 100, n2", "101, 100, n1"})
  void failbackHappensOnlyForAStrictlyHigherScore(int preference, int stickiness, String node) {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("r")
            .on("n2", "r")
            .sticky(stickiness, "r")
            .location("r", "n1", preference);

    assertEquals(node, scenario.placed("r"));
  }

  @Test
  void negativeStickinessDoesNothing() {
    Scene scenario = Scene.with("n1", "n2").resource("r").on("n2", "r").sticky(-100, "r");

    assertEquals("n2", scenario.placed("r"));
  }
}
