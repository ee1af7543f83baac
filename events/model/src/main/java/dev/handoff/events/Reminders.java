package dev.handoff.events;

import java.time.Duration;

/**
 * Schedules reminders, which are urgent heartbeats that report nothing new and only invoke the
 * controller. The serverless controller has no timer of its own, so it relies on reminders to
 * resume interrupted work and to retry with backoff.
 *
 * <ul>
 *   <li>A heartbeat that reports a change is repeated after 2, 4 and 8 s, unless newer orders
 *       arrive, because the controller may have crashed before it stored its orders.
 *   <li>While the orders show that the controller has {@linkplain Orders#busy unfinished work}, a
 *       reminder is due every 2 s. After 40 s without newer orders, the interval grows to a
 *       twentieth of the elapsed time, up to a minute.
 * </ul>
 *
 * <p>All times are in nanoseconds of one monotonic clock. The class is not thread-safe.
 */
public final class Reminders {

  private static final long MIN_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long MAX_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int BACKOFF_DIVISOR = 20;
  private static final int MAX_REPEATS = 3;

  private long lastUrgentNanos;
  private long changeSentNanos;
  private int repeatCount = MAX_REPEATS;
  private boolean controllerBusy;
  private long busySinceNanos;

  /**
   * Records that the node has sent an urgent heartbeat with a change to which the controller must
   * respond.
   */
  public void recordChangeSent(long nowNanos) {
    lastUrgentNanos = nowNanos;
    changeSentNanos = nowNanos;
    repeatCount = 0;
  }

  /** Records that the node has sent an urgent heartbeat that reports nothing new. */
  public void recordReminderSent(long nowNanos) {
    lastUrgentNanos = nowNanos;
    repeatCount = Math.min(repeatCount + 1, MAX_REPEATS);
  }

  /**
   * Records that the node's stored orders have changed.
   *
   * @param ordersAreBusy whether the new orders show that the controller has unfinished work. Pass
   *     false if the orders were deleted
   * @param readStartedNanos the start time of the store call that read the orders
   */
  public void recordOrdersChanged(boolean ordersAreBusy, long readStartedNanos) {
    // Stop repeating the urgent heartbeat only if the orders were read after it was sent. Orders
    // from an earlier or simultaneous read cannot be the controller's response to that heartbeat.
    if (readStartedNanos > changeSentNanos) {
      repeatCount = MAX_REPEATS;
    }
    controllerBusy = ordersAreBusy;
    busySinceNanos = readStartedNanos;
  }

  /**
   * Returns the time at which the next reminder is due, or {@link Long#MAX_VALUE} if no reminder is
   * needed.
   */
  public long dueNanos() {
    long repeatNanos =
        repeatCount < MAX_REPEATS
            ? lastUrgentNanos + (MIN_PAUSE_NANOS << repeatCount)
            : Long.MAX_VALUE;
    if (!controllerBusy) {
      return repeatNanos;
    }
    long fromNanos = Math.max(lastUrgentNanos, busySinceNanos);
    long pauseNanos =
        Math.clamp(
            (fromNanos - busySinceNanos) / BACKOFF_DIVISOR, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS);
    return Math.min(repeatNanos, fromNanos + pauseNanos);
  }
}
