package dev.handoff.beacon.loop.beat;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Orders;
import dev.handoff.events.spec.BeatSpec;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Polls the store for new orders between heartbeats. It polls once per interval in quiet mode, when
 * heartbeats are rare. It polls faster after a <em>nudge</em> (a hint that new orders are likely),
 * and while the orders are <em>busy</em> (the controller has unfinished work).
 *
 * <p>A poll never applies the orders. If a poll finds a change or fails, the beacon sends a
 * heartbeat, whose reply brings the orders.
 */
public final class OrderPoller {

  /**
   * The initial number of polls per heartbeat interval when new orders are expected. With the
   * default interval, these polls are 25 ms apart.
   */
  private static final int INITIAL_POLLS_PER_INTERVAL = 80;

  private static final long MIN_DELAY_NANOS = Duration.ofMillis(20).toNanos();

  /**
   * The divisor that gradually slows fast polling down. The delay before the next poll is the time
   * since fast polling started, divided by this value.
   */
  private static final int BACKOFF_DIVISOR = 3;

  /**
   * The number of polls per heartbeat interval while the controller has unfinished work. {@link
   * #MIN_BUSY_DELAY_NANOS} caps the rate if the interval is shorter than the default.
   */
  private static final int BUSY_POLLS_PER_INTERVAL = 20;

  private static final long MIN_BUSY_DELAY_NANOS = Duration.ofMillis(100).toNanos();

  /**
   * How long the beacon polls frequently for new orders during a handover or other unfinished work
   * of the controller. The period restarts each time the orders change.
   *
   * <p>The value allows for one slow cloud API call. Without this limit, a stuck handover would
   * cause frequent reads of the store forever.
   */
  public static final Duration BUSY_PERIOD = Duration.ofSeconds(15);

  private final BeatScheduler beatScheduler;
  private long intervalNanos = Nanos.of(BeatSpec.DEFAULT.interval());
  private @Nullable Orders lastKnownOrders;
  private long fastPollingSinceNanos = Nanos.NEVER;
  private long lastReadNanos;
  private long busyUntilNanos;

  /** The task number of the poll in flight, or zero if none is in flight. */
  private long pollTask;

  public OrderPoller(BeatScheduler beatScheduler) {
    this.beatScheduler = beatScheduler;
  }

  public void configure(BeatSpec beat) {
    intervalNanos = Nanos.of(beat.interval());
  }

  /** Records the orders from a heartbeat's reply, and discards any poll in flight as obsolete. */
  public void onBeatAcknowledged(@Nullable Orders orders, long sentAtNanos) {
    if (orders == null || !orders.busy()) {
      busyUntilNanos = 0;
    } else if (!orders.equals(lastKnownOrders)) {
      busyUntilNanos = Nanos.after(sentAtNanos, BUSY_PERIOD);
    }
    lastKnownOrders = orders;
    lastReadNanos = Math.max(lastReadNanos, sentAtNanos);
    pollTask = 0;
  }

  public void startFastPolling(long nowNanos) {
    fastPollingSinceNanos = nowNanos;
  }

  public void onOrdersPolled(Event.OrdersPolled reply) {
    if (reply.task() == pollTask) {
      pollTask = 0;
      if (!Objects.equals(reply.orders(), lastKnownOrders)) {
        beatScheduler.sendNow();
      }
    }
  }

  public void advance(long nowNanos, Outbox out) {
    if (nowNanos < nextWakeNanos()) {
      return;
    }
    if (pollTask != 0) {
      pollTask = 0;
      beatScheduler.sendNow();
    } else {
      pollTask = out.nextTask();
      out.add(new Action.PollOrders(pollTask));
    }
    lastReadNanos = nowNanos;
  }

  public long nextWakeNanos() {
    if (beatScheduler.isInFlight() || beatScheduler.isFailing()) {
      return Nanos.NEVER;
    }
    long delayNanos =
        pollTask != 0 || fastPollingSinceNanos == Nanos.NEVER
            ? intervalNanos
            : Math.max(
                Math.max(MIN_DELAY_NANOS, intervalNanos / INITIAL_POLLS_PER_INTERVAL),
                (lastReadNanos - fastPollingSinceNanos) / BACKOFF_DIVISOR);
    if (pollTask == 0 && lastReadNanos < busyUntilNanos) {
      delayNanos =
          Math.min(
              delayNanos, Math.max(MIN_BUSY_DELAY_NANOS, intervalNanos / BUSY_POLLS_PER_INTERVAL));
    }
    return delayNanos < intervalNanos || beatScheduler.isQuiet()
        ? Nanos.after(lastReadNanos, Math.min(delayNanos, intervalNanos))
        : Nanos.NEVER;
  }
}
