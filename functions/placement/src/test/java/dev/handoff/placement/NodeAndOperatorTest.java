package dev.handoff.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.spec.Score;
import dev.handoff.placement.Candidate.Availability;
import dev.handoff.placement.PlacementConstraint.OnNode;
import dev.handoff.placement.PlacementConstraint.Origin;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How the states of nodes, the cluster's policy and an operator's commands limit placement. A
 * manual move is a score of infinity on its target, and a ban is one of minus infinity.
 */
class NodeAndOperatorTest {

  private static final int INFINITY = 1_000_000;

  private static Scene stickyOnN1() {
    return Scene.with("n1", "n2").resource("r").on("n1", "r").sticky(INFINITY, "r");
  }

  /** A resource leaves a node that is on standby or offline. */
  @ParameterizedTest
  @CsvSource({"ONLINE, n1", "STANDBY, n2", "OFFLINE, n2"})
  void theStateOfItsNodeDecidesWhateverTheStickiness(Availability availability, String node) {
    assertEquals(node, stickyOnN1().node("n1", availability).placed("r"));
  }

  @Test
  void stoppedMemberStopsAllLaterMembers() {
    Scene scenario =
        Scene.with("n1").group("g", "a", "b", "c").on("n1", "a", "b", "c").stopped("b");

    assertEquals("n1 - -", scenario.placed());
  }

  /** It keeps running despite a ban, a standby and an order to stop. If stopped, it stays so. */
  @Test
  void unmanagedResourceStaysUnchanged() {
    Scene scenario =
        stickyOnN1()
            .unmanaged("r")
            .location("r", "n1", -INFINITY)
            .stopped("r")
            .node("n1", Availability.STANDBY)
            .resource("idle")
            .unmanaged("idle");

    assertEquals("n1 -", scenario.placed());
  }

  /** An unmanaged resource scores infinity where it runs, so its dependent cannot pull it away. */
  @Test
  void dependentStaysWithItsUnmanagedPrimary() {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("fixed")
            .resource("r")
            .on("n1", "fixed")
            .unmanaged("fixed")
            .location("r", "n2", 1000)
            .colocation("r", "fixed", INFINITY);

    assertEquals("n1 n1", scenario.placed());
  }

  /** A location constraint must name the node. A score of 0 is enough, and stickiness is not. */
  @Test
  void anOptInClusterRunsThingsOnlyWhereTheyAreNamed() {
    Scene scenario = stickyOnN1().location("r", "n2", 0).policy(new Policy(false, false));

    assertEquals("n2", scenario.placed("r"));
  }

  @Test
  void stopAllStopsWhatIsManaged() {
    Scene scenario =
        stickyOnN1()
            .resource("fixed")
            .on("n2", "fixed")
            .unmanaged("fixed")
            .policy(new Policy(true, true));

    assertEquals("- n2", scenario.placed());
  }

  private static OnNode constraint(String subject, String node, Origin origin, Instant until) {
    Score score = origin == Origin.PREFER ? Score.INFINITY : Score.MINUS_INFINITY;
    return new OnNode("cli-%s".formatted(origin), subject, node, score, origin, until);
  }

  @ParameterizedTest
  @CsvSource({"-1, n1", "0, n1", "1, n2"})
  void banExpiresExactlyAtItsEndTime(long seconds, String node) {
    Scene scenario =
        stickyOnN1().constraint(constraint("r", "n1", Origin.BAN, Scene.NOON.plusSeconds(seconds)));

    assertEquals(node, scenario.placed("r"));
  }

  /** A move is only a score, so the resource runs on the best node that is available. */
  @Test
  void moveToALostNodeHasNoEffect() {
    Scene scenario =
        stickyOnN1()
            .constraint(constraint("r", "n2", Origin.PREFER, Instant.MAX))
            .node("n2", Availability.OFFLINE);

    assertEquals("n1", scenario.placed("r"));
  }

  @ParameterizedTest
  @CsvSource({"g", "a", "b"})
  void aMoveOfAMemberMovesTheWholeGroup(String subject) {
    Scene scenario =
        Scene.with("n1", "n2")
            .group("g", "a", "b")
            .on("n1", "a", "b")
            .sticky(100, "a", "b")
            .constraint(constraint(subject, "n2", Origin.PREFER, Instant.MAX));

    assertEquals("n2 n2", scenario.placed());
  }

  @Test
  void aBanBeatsAMove() {
    Scene scenario =
        Scene.with("n1", "n2")
            .resource("r")
            .constraint(constraint("r", "n1", Origin.PREFER, Instant.MAX))
            .constraint(constraint("r", "n1", Origin.BAN, Instant.MAX));

    assertEquals("n2", scenario.placed("r"));
  }

  @Test
  void constraintsOnUnknownNamesHaveNoEffect() {
    Scene scenario =
        Scene.with("n1")
            .resource("r")
            .location("nobody", "n1", -INFINITY)
            .location("r", "nowhere", INFINITY)
            .colocation("r", "nobody", INFINITY)
            .order("nobody", "r");

    assertEquals("n1", scenario.placed("r"));
  }
}
