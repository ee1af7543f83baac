package dev.handoff.events.spec;

import java.time.Duration;

/**
 * Pacemaker's resource meta-attributes that steer placement.
 *
 * @param priority groups of higher priority are placed first
 * @param resourceStickiness the score for staying, for each active resource of a group
 * @param migrationThreshold failures on a node after which the group leaves it; zero: never; {@link
 *     Score#INFINITY}: only a fatal start failure bans
 * @param failureTimeout age at which the failures of a resource are forgiven; zero: never
 */
public record Meta(
    int priority, Score resourceStickiness, Score migrationThreshold, Duration failureTimeout) {

  /**
   * The values of a spec that sets nothing: a service that keeps failing moves, old failures are
   * forgotten, and a running group moves to another node only if a constraint prefers that one.
   */
  public static final Meta DEFAULT = new Meta(0, Score.of(1), Score.of(3), Duration.ofMinutes(10));

  /** Pacemaker's own defaults. */
  public static final Meta PACEMAKER = new Meta(0, Score.ZERO, Score.INFINITY, Duration.ZERO);

  /** Whether this fail-count bans a node from running the resource. */
  public boolean isAtThreshold(long failCount) {
    return isAtThreshold(failCount, migrationThreshold.value());
  }

  /** Whether a fail-count has reached a migration-threshold. As in Pacemaker, zero means never. */
  public static boolean isAtThreshold(long failCount, int threshold) {
    return threshold > 0 && failCount >= threshold;
  }
}
