package dev.handoff.events.spec;

import java.time.Duration;

/**
 * Pacemaker's resource meta-attributes that control placement.
 *
 * @param priority the placement priority. Groups with a higher priority are placed first
 * @param resourceStickiness the score that each active resource of a group adds to its current node
 * @param migrationThreshold the number of failures after which the group leaves a node. With zero,
 *     the group never leaves. With {@link Score#INFINITY}, it leaves only after a fatal start
 *     failure
 * @param failureTimeout the age at which a resource's failures expire, or zero if they never expire
 */
public record Meta(
    int priority, Score resourceStickiness, Score migrationThreshold, Duration failureTimeout) {

  /**
   * Handoff's default meta-attributes. With these values, a service that keeps failing moves, old
   * failures expire, and a running group moves to another node only if a constraint prefers that
   * node.
   */
  public static final Meta DEFAULT = new Meta(0, Score.of(1), Score.of(3), Duration.ofMinutes(10));

  /** The default meta-attributes of Pacemaker, which differ from Handoff's defaults. */
  public static final Meta PACEMAKER = new Meta(0, Score.ZERO, Score.INFINITY, Duration.ZERO);

  /**
   * Returns whether the fail-count has reached the migration-threshold, which bans the resource
   * from the node.
   */
  public boolean isAtThreshold(long failCount) {
    return isAtThreshold(failCount, migrationThreshold.value());
  }

  /**
   * Returns whether a fail-count has reached a migration-threshold. As in Pacemaker, a threshold of
   * zero is never reached.
   */
  public static boolean isAtThreshold(long failCount, int threshold) {
    return threshold > 0 && failCount >= threshold;
  }
}
