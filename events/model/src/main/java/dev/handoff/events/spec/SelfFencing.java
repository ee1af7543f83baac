package dev.handoff.events.spec;

import java.time.Duration;
import java.util.Optional;

/**
 * What a node does by itself when its beats are no longer acknowledged.
 *
 * @param after measured on the node's monotonic clock from the moment the last acknowledged beat
 *     was sent
 */
public record SelfFencing(Duration after, Action action) {

  public static final SelfFencing IGNORE = new SelfFencing(Duration.ofSeconds(4), Action.IGNORE);

  /**
   * The kernel counts an address's lifetime in whole seconds, and checks it at most once a second
   * ({@code check_lifetime} in Linux's devinet.c). So a lease may end a second early or late.
   */
  public static final Duration KERNEL_EXPIRY_MARGIN = Duration.ofSeconds(1);

  /**
   * Drift that a node's monotonic clock is allowed against everybody else's, in percent. Real
   * clocks stay below 0.1 %; the rest is room for the beacon's timer to fire late.
   */
  private static final int DRIFT_PERCENT = 10;

  /**
   * The time, from when its last acknowledged beat was sent, after which a self-fenced node has
   * surely stopped a group, whatever its clock says. Nobody may take the group before that. Only
   * with {@link Action#STOP} and {@link Action#REBOOT}.
   *
   * @param stopTime the longest time that stopping the group may take
   */
  public Duration maxTimeUntilStopped(Duration stopTime) {
    Duration withoutDrift = after.plus(stopTime);
    return withoutDrift.plus(withoutDrift.multipliedBy(DRIFT_PERCENT).dividedBy(100));
  }

  /**
   * Returns the time on a node's own clock, from when its last acknowledged beat was sent, at which
   * it kills what still runs. That is before the timeout, despite clock drift. In a valid spec it
   * leaves time for {@link #after} and an orderly stop.
   *
   * @param timeout of the beats
   */
  public static Duration timeUntilKill(Duration timeout) {
    return timeout.multipliedBy(100).dividedBy(100 + DRIFT_PERCENT);
  }

  /**
   * Returns the lease time of an interface address, from when the last acknowledged beat was sent.
   * The lease ends before the timeout, despite clock drift and the kernel's delay. It does not end
   * before {@link #after}, despite the kernel's rounding to seconds.
   *
   * @param timeout of the beats
   * @return empty: there is no time between the two
   */
  public Optional<Duration> addressLeaseTime(Duration timeout) {
    return minTimeoutForLease().compareTo(timeout) > 0
        ? Optional.empty()
        : Optional.of(timeUntilKill(timeout).minus(KERNEL_EXPIRY_MARGIN));
  }

  /** The shortest timeout of the beats that leaves time for a {@link #addressLeaseTime}. */
  public Duration minTimeoutForLease() {
    return maxTimeUntilStopped(KERNEL_EXPIRY_MARGIN.multipliedBy(2));
  }

  /** What is done once {@link #after} has passed. */
  public enum Action {
    /** Services keep running: running twice is preferred to downtime. */
    IGNORE,
    /** The node stops its active groups: downtime is preferred to running twice. */
    STOP,
    /** The node reboots, for services that cannot be trusted to stop. */
    REBOOT
  }
}
