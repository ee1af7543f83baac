package dev.handoff.events;

import java.time.Duration;

/**
 * Says when a node sends an urgent beat although it has nothing new to report. A function has no
 * timer, so these reminders resume the controller's interrupted work, and they are its backoff.
 *
 * <ul>
 *   <li>News is repeated after 2, 4 and 8 s, unless newer orders arrive. The function may have died
 *       before it stored any.
 *   <li>While the orders are {@linkplain Orders#busy busy}, a reminder follows every 2 s. After 40
 *       s without newer orders the pause is a twentieth of the time so far, up to a minute.
 * </ul>
 *
 * <p>Times are nanoseconds of one monotonic clock. The class is not thread-safe.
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

  /** Notes an urgent beat that the controller has to answer. */
  public void recordChangeSent(long nowNanos) {
    lastUrgentNanos = nowNanos;
    changeSentNanos = nowNanos;
    repeatCount = 0;
  }

  /** Notes an urgent beat that reports nothing new. */
  public void recordReminderSent(long nowNanos) {
    lastUrgentNanos = nowNanos;
    repeatCount = Math.min(repeatCount + 1, MAX_REPEATS);
  }

  /**
   * Notes that the stored orders have changed.
   *
   * @param ordersAreBusy false also if the orders are gone
   * @param readStartedNanos when the call began that read them
   */
  public void recordOrdersChanged(boolean ordersAreBusy, long readStartedNanos) {
    // The reply to the urgent beat itself was read before the controller could see that beat.
    if (readStartedNanos > changeSentNanos) {
      repeatCount = MAX_REPEATS;
    }
    controllerBusy = ordersAreBusy;
    busySinceNanos = readStartedNanos;
  }

  /** Returns when the next reminder is due; {@link Long#MAX_VALUE} if none is. */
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
