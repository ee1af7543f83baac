package dev.handoff.events.spec;

import java.time.Duration;
import java.util.Optional;

/**
 * The action that a node takes on its own when its heartbeats are no longer acknowledged.
 *
 * @param after the delay before the action, measured on the node's monotonic clock from when the
 *     last acknowledged heartbeat was sent
 */
public record SelfFencing(Duration after, Action action) {

  public static final SelfFencing IGNORE = new SelfFencing(Duration.ofSeconds(4), Action.IGNORE);

  /**
   * The margin by which the kernel may expire an address early or late. The kernel counts an
   * address's lifetime in whole seconds, and checks it at most once a second ({@code
   * check_lifetime} in Linux's devinet.c).
   */
  public static final Duration KERNEL_EXPIRY_MARGIN = Duration.ofSeconds(1);

  /**
   * The maximum tolerated drift of a node's monotonic clock against the other clocks, in percent.
   * Real clocks stay below 0.1 %. The rest is a margin in case the beacon's timer fires late.
   */
  private static final int DRIFT_PERCENT = 10;

  /**
   * Returns the time after which a self-fenced node is certain to have stopped a group, allowing
   * for clock drift. The time counts from when the node sent its last acknowledged heartbeat, and
   * no other node may take over the group earlier. This applies only to {@link Action#STOP} and
   * {@link Action#REBOOT}.
   *
   * @param stopTime the longest time that stopping the group may take
   */
  public Duration maxTimeUntilStopped(Duration stopTime) {
    Duration withoutDrift = after.plus(stopTime);
    return withoutDrift.plus(withoutDrift.multipliedBy(DRIFT_PERCENT).dividedBy(100));
  }

  /**
   * Returns the time after which a self-fencing node kills the services that have not stopped yet.
   * The time counts on the node's own clock, from when it sent its last acknowledged heartbeat.
   *
   * <p>The kill happens before the heartbeat timeout, even with clock drift. A valid spec leaves
   * enough time before the kill for {@link #after} and a graceful stop.
   *
   * @param timeout the heartbeat timeout
   */
  public static Duration timeUntilKill(Duration timeout) {
    return timeout.multipliedBy(100).dividedBy(100 + DRIFT_PERCENT);
  }

  /**
   * Returns the lifetime after which the kernel removes a floating IP from the node's interface,
   * counted from when the last acknowledged heartbeat was sent. This lease ends before the
   * heartbeat timeout, despite clock drift and the kernel's delay. It does not end before {@link
   * #after}, despite the kernel's rounding to seconds.
   *
   * @param timeout the heartbeat timeout
   * @return the lease time, or empty if the timeout is too short to meet both conditions
   */
  public Optional<Duration> addressLeaseTime(Duration timeout) {
    return minTimeoutForLease().compareTo(timeout) > 0
        ? Optional.empty()
        : Optional.of(timeUntilKill(timeout).minus(KERNEL_EXPIRY_MARGIN));
  }

  /**
   * Returns the shortest heartbeat timeout that leaves enough time for an {@linkplain
   * #addressLeaseTime address lease}.
   */
  public Duration minTimeoutForLease() {
    return maxTimeUntilStopped(KERNEL_EXPIRY_MARGIN.multipliedBy(2));
  }

  /**
   * The action that a node takes when no heartbeat has been acknowledged for the duration {@link
   * #after}.
   */
  public enum Action {
    /** Services keep running: running twice is preferred to downtime. */
    IGNORE,
    /** The node stops its active groups: downtime is preferred to running twice. */
    STOP,
    /** The node reboots, for services that cannot be trusted to stop. */
    REBOOT
  }
}
