package dev.handoff.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.placement.Member.Reaction;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Failures are counted for each resource and node, and ban that node when they reach the threshold.
 * The reaction to a failure can instead ignore it, freeze or stop the resource, or empty the node.
 */
class FailurePlacementTest {

  private static Scene onN1() {
    return Scene.with("n1", "n2").resource("r").on("n1", "r").sticky(1, "r");
  }

  /** A node is banned once its count reaches the threshold. A threshold of 0 never bans. */
  @ParameterizedTest
  @CsvSource({
    "2, 1, n1",
    "2, 2, n2",
    "2, 3, n2",
    "0, 1000000, n1",
    "1000000, 999999, n1",
    "1000000, 1000000, n2"
  })
  void theThresholdBansTheNode(int threshold, int failures, String node) {
    assertEquals(node, onN1().threshold(threshold, "r").failed("r", "n1", failures).placed("r"));
  }

  @Test
  void aResourceThatHasFailedEverywhereStops() {
    Scene scenario = onN1().threshold(1, "r").failed("r", "n1", 1).failed("r", "n2", 1);

    assertEquals("-", scenario.placed("r"));
  }

  /** The count still holds when the last failure is as old as the timeout, and forever with 0. */
  @ParameterizedTest
  @CsvSource({"60, 59, n2", "60, 60, n2", "60, 61, n1", "0, 99999, n2"})
  void failuresExpireStrictlyAfterTheirTimeout(long timeout, long age, String node) {
    Scene scenario =
        onN1()
            .threshold(1, "r")
            .failureTimeout(Duration.ofSeconds(timeout), "r")
            .failed("r", "n1", 1, Scene.NOON.minusSeconds(age));

    assertEquals(node, scenario.placed("r"));
  }

  @Test
  void failuresWithoutATimeNeverExpire() {
    @Nullable Instant unknown = null;
    Scene scenario =
        onN1()
            .threshold(1, "r")
            .failureTimeout(Duration.ofSeconds(1), "r")
            .failed("r", "n1", 1, unknown);

    assertEquals("n2", scenario.placed("r"));
  }

  @Test
  void ignoredFailuresBanNothing() {
    Scene scenario =
        onN1().threshold(1, "r").failed("r", "n1", 5).failure("r", "n1", Reaction.IGNORE);

    assertEquals("n1", scenario.placed("r"));
  }

  /** A blocked resource is neither stopped nor moved, even from a node that must be emptied. */
  @Test
  void aBlockedResourceIsFrozenEvenOnStandby() {
    Scene scenario =
        onN1().failure("r", "n1", Reaction.BLOCK).node("n1", Candidate.Availability.STANDBY);

    assertEquals("n1", scenario.placed("r"));
  }

  @Test
  void theFailuresOfABlockedResourceNeverExpire() {
    Member member =
        onN1()
            .failureTimeout(Duration.ofSeconds(1), "r")
            .failed("r", "n1", 1, Scene.NOON.minusSeconds(3600))
            .failure("r", "n1", Reaction.BLOCK)
            .problem()
            .units()
            .getFirst()
            .members()
            .getFirst();

    assertEquals(
        false,
        LocalScores.hasExpired(member, member.observed().failCounts().getFirst(), Scene.NOON));
  }

  @Test
  void resourceOrderedAfterABlockedOneStops() {
    Scene scenario =
        onN1()
            .resource("then")
            .on("n1", "then")
            .order("r", "then")
            .failure("r", "n1", Reaction.BLOCK);

    assertEquals("n1 -", scenario.placed());
  }

  @Test
  void theMembersAfterABlockedOneStopAndThoseBeforeCannotLeave() {
    Scene scenario =
        Scene.with("n1", "n2")
            .group("g", "a", "b", "c")
            .on("n1", "a", "b", "c")
            .location("g", "n2", 1000)
            .failure("b", "n1", Reaction.BLOCK);

    assertEquals("n1 n1 -", scenario.placed());
  }

  @Test
  void onFailStopStopsItEverywhere() {
    assertEquals("-", onN1().failure("r", "n1", Reaction.STOP).placed("r"));
  }

  /** One resource's failure puts the node on standby for all resources. */
  @Test
  void onFailStandbyEmptiesTheNode() {
    Scene scenario =
        onN1().resource("other").on("n1", "other").failure("r", "n1", Reaction.STANDBY);

    assertEquals("n2 n2", scenario.placed());
  }

  /** The resource may still run there, so it must not start anywhere else. */
  @ParameterizedTest
  @EnumSource(names = {"ONLINE", "STANDBY"})
  void aBlockedResourceStaysWhereItIs(Candidate.Availability availability) {
    Scene scenario = onN1().failure("r", "n1", Reaction.BLOCK).node("n1", availability);

    assertEquals("n1", scenario.placed("r"));
  }

  @Test
  void resourceThatCanNeverRunOnANodeMoves() {
    assertEquals("n2", onN1().failure("r", "n1", Reaction.BAN).placed("r"));
  }

  @Test
  void theHistoryOfALostNodeDoesNotCount() {
    Scene scenario =
        onN1().failure("r", "n1", Reaction.STOP).node("n1", Candidate.Availability.OFFLINE);

    assertEquals("n2", scenario.placed("r"));
  }
}
