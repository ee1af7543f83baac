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
 * Reads the orders between beats: every interval while beats are rare, and more often after a nudge
 * or while the orders are busy. A poll applies nothing. If it finds a change or fails, a beat is
 * sent, and its reply brings the orders.
 */
public final class OrderPoller {

  /** The first polls after a nudge are this many to an interval: 25 ms apart by default. */
  private static final int INITIAL_POLLS_PER_INTERVAL = 80;

  private static final long MIN_DELAY_NANOS = Duration.ofMillis(20).toNanos();

  /** Later polls wait for this fraction of the time since the nudge. */
  private static final int BACKOFF_DIVISOR = 3;

  /** Polls of busy orders are this many to an interval, and no closer than by default. */
  private static final int BUSY_POLLS_PER_INTERVAL = 20;

  private static final long MIN_BUSY_DELAY_NANOS = Duration.ofMillis(100).toNanos();

  /**
   * How long the same busy orders are polled: as long as a call to the cloud may take. A handover
   * that is stuck then costs no more than its reminders.
   */
  public static final Duration BUSY_PERIOD = Duration.ofSeconds(15);

  private final BeatScheduler beatScheduler;
  private long intervalNanos = Nanos.of(BeatSpec.DEFAULT.interval());
  private @Nullable Orders lastKnownOrders;
  private long fastPollingSinceNanos = Nanos.NEVER;
  private long lastReadNanos;
  private long busyUntilNanos;

  /** The open poll; zero: none. */
  private long pollTask;

  public OrderPoller(BeatScheduler beatScheduler) {
    this.beatScheduler = beatScheduler;
  }

  public void configure(BeatSpec beat) {
    intervalNanos = Nanos.of(beat.interval());
  }

  /** Notes the orders that came with a beat. An open poll is obsolete. */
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
