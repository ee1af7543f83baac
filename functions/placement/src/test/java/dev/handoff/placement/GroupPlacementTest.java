package dev.handoff.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each member of a group must run on the node of the member before it, and starts after that one.
 */
class GroupPlacementTest {

  private static Scene threeOnN1() {
    return Scene.with("n1", "n2").group("g", "a", "b", "c").on("n1", "a", "b", "c");
  }

  /** Three members with 100 each hold the group against a preference of up to 300. */
  @ParameterizedTest
  @CsvSource({"299, n1", "300, n1", "301, n2"})
  void theStickinessOfActiveMembersAddsUp(int preference, String node) {
    Scene scenario = threeOnN1().sticky(100, "a", "b", "c").location("g", "n2", preference);

    assertEquals(node, scenario.placed("a"));
  }

  @Test
  void aBanOnAnyMemberMovesTheWholeGroup() {
    Scene scenario = threeOnN1().threshold(2, "b").failed("b", "n1", 2);

    assertEquals("n2 n2 n2", scenario.placed());
  }

  /** If no other node can take the group, only the banned member and those after it stop. */
  @Test
  void withoutAnAlternativeTheMembersBeforeTheBannedOneStay() {
    Scene scenario =
        threeOnN1()
            .threshold(2, "b")
            .failed("b", "n1", 2)
            .node("n2", Candidate.Availability.OFFLINE);

    assertEquals("n1 - -", scenario.placed());
  }

  /** One member's ban moves the group even from a node that the group prefers infinitely. */
  @Test
  void aBanBeatsALocationOfInfinity() {
    Scene scenario =
        threeOnN1().threshold(2, "b").failed("b", "n1", 2).location("g", "n1", 1_000_000);

    assertEquals("n2 n2 n2", scenario.placed());
  }
}
