package dev.handoff.controller.record;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the present boot of a node has shown about its fitness for one group.
 *
 * @param readySince when an evaluation first saw the node ready, without a break since; null: it is
 *     not ready, or the spec has no failback delay
 * @param setbacks how many moves to the node have failed in a row
 * @param pausedUntil until then a group that serves does not move there; null: there is no setback
 * @param reachedBy the id of the group's check from outside that has passed while the node was its
 *     owner, in any boot; null: none has
 * @param unreachedSince when an evaluation first saw that check fail on this owner, without a break
 *     since; null: it does not fail
 * @param cameFrom the node from which a switchover has brought the group, until the check passes
 *     here; otherwise null
 * @param asBackup what the check from outside finds while the node is a backup; null: it has never
 *     passed there in that role
 */
@RecordBuilder
public record Fitness(
    @Nullable Instant readySince,
    int setbacks,
    @Nullable Instant pausedUntil,
    @Nullable String reachedBy,
    @Nullable Instant unreachedSince,
    @Nullable String cameFrom,
    @Nullable BackupReach asBackup)
    implements FitnessBuilder.With {

  public static final Fitness NONE = new Fitness(null, 0, null, null, null, null, null);

  /** With the default window of an hour, the longest pause is 32 hours. */
  private static final int MAX_DOUBLINGS = 5;

  public boolean isPaused(Instant now) {
    return pausedUntil != null && now.isBefore(pausedUntil);
  }

  /** Returns a copy with one more setback, whose pause is twice that of the one before. */
  public Fitness withSetback(Instant now, Duration firstPause) {
    Duration pause = firstPause.multipliedBy(1L << Math.min(setbacks, MAX_DOUBLINGS));
    return isPaused(now) ? this : withSetbacks(setbacks + 1).withPausedUntil(now.plus(pause));
  }

  /** Returns a copy without setbacks. */
  public Fitness withoutSetbacks() {
    return withSetbacks(0).withPausedUntil(null);
  }

  /**
   * Returns what outlasts a reboot. The only node on which the check has passed reboots, and its
   * successor drops clients. If the pass were forgotten, nobody would be told.
   */
  public Fitness withNewBoot() {
    return NONE.withReachedBy(reachedBy)
        .withAsBackup(asBackup == null ? null : asBackup.withoutResult());
  }

  /** Returns a copy without setbacks, in which a check that does not pass has to pass anew. */
  public Fitness withCleanup() {
    return withoutSetbacks().withAsBackup(asBackup != null && asBackup.passes() ? asBackup : null);
  }

  /** Returns why the node does not answer as a backup, once that counts; otherwise empty. */
  public Optional<String> unreachedAsBackup() {
    return Optional.ofNullable(asBackup).flatMap(BackupReach::finding);
  }

  /** Returns a copy in which this check from outside has just passed. */
  public Fitness withPassOf(String check) {
    return withReachedBy(check).withUnreachedSince(null).withCameFrom(null);
  }
}
