package dev.handoff.controller.record;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a group's current outage, which {@code Retries} keeps in order to space its
 * attempts. An outage begins when the owner fails. It lasts through any moves, and ends when the
 * group has been served for a minute without a failure.
 *
 * @param since when the first owner began to fail
 * @param failingSince when the owner's time to recover by itself began. That is at first {@code
 *     since}, and later a relapse or the end of maintenance
 * @param relapses how often a relapse has renewed that time since the last attempt. A relapse is a
 *     failure of an owner that was serving again
 * @param failedNodes the nodes that have failed with the group during this outage, with the most
 *     recent one last. A node is removed when it reboots
 * @param attempts how often a node has been tried again during this outage
 * @param lastAttempt when the last of those attempts began, or null if there has been none
 * @param servedSince the time since which the group has been served again, or null if it is not
 */
@RecordBuilder
public record Outage(
    Instant since,
    Instant failingSince,
    int relapses,
    List<String> failedNodes,
    int attempts,
    @Nullable Instant lastAttempt,
    @Nullable Instant servedSince)
    implements OutageBuilder.With {

  /**
   * The pause before the first attempt. The promise "backs off" requires this much time between two
   * starts on one node.
   */
  private static final Duration FIRST_PAUSE = Duration.ofMinutes(3);

  /** The longest pause, which limits how long a repaired node stays idle. */
  private static final Duration MAX_PAUSE = Duration.ofMinutes(30);

  /**
   * How many relapses give the owner new time to recover. More of them, each within a minute of the
   * last recovery, are a crash loop that restarts will not end.
   */
  private static final int MAX_RELAPSES = 2;

  public Outage {
    failedNodes = List.copyOf(failedNodes);
  }

  /** Returns an outage that has begun at the given time, and has had no attempt. */
  public static Outage beginningAt(Instant since) {
    return new Outage(since, since, 0, List.of(), 0, null, null);
  }

  /**
   * Returns how long the next attempt must wait after the group's last move or attempt. The pause
   * is 3 minutes at first, and doubles with each attempt, up to 30 minutes.
   */
  public Duration pause() {
    return Collections.min(
        List.of(FIRST_PAUSE.multipliedBy(1L << Math.min(attempts, 10)), MAX_PAUSE));
  }

  /** Returns whether the outage has ended, because the group has been served for long enough. */
  public boolean isOver(Instant now) {
    return servedSince != null && !now.isBefore(servedSince.plus(NodeRecord.Failures.STABLE_AFTER));
  }

  /** Returns a copy in which the group is served. */
  public Outage withGroupServed(Instant now) {
    return servedSince == null ? withServedSince(now) : this;
  }

  /**
   * Returns a copy in which the group is not served, which is a relapse if it was served before.
   */
  public Outage withGroupNotServed(Instant now) {
    return servedSince != null && relapses < MAX_RELAPSES
        ? withServedSince(null).withFailingSince(now).withRelapses(relapses + 1)
        : withServedSince(null);
  }

  /** Returns a copy in which the given node is the one that has failed most recently. */
  public Outage withFailedNode(String node) {
    return withFailedNodes(
        Stream.concat(withoutFailedNode(node).failedNodes.stream(), Stream.of(node)).toList());
  }

  /** Returns a copy in which the given node does not count as having failed during the outage. */
  Outage withoutFailedNode(String node) {
    return withFailedNodes(failedNodes.stream().filter(other -> !other.equals(node)).toList());
  }

  /** Returns a copy that counts one more attempt, which begins now. */
  public Outage withAttempt(Instant now) {
    return withAttempts(attempts + 1).withLastAttempt(now).withRelapses(0);
  }

  /**
   * Returns a copy in which no time is later than now. A controller with a wrong clock may have
   * stored such a time, which would postpone all attempts.
   */
  public Outage withTimesCappedAt(Instant now) {
    return withSince(since.isAfter(now) ? now : since)
        .withFailingSince(failingSince.isAfter(now) ? now : failingSince)
        .withLastAttempt(lastAttempt != null && lastAttempt.isAfter(now) ? now : lastAttempt)
        .withServedSince(servedSince != null && servedSince.isAfter(now) ? now : servedSince);
  }
}
