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
  private static final int FIRST_RATE = 80;

  private static final long MIN_DELAY_NANOS = Duration.ofMillis(20).toNanos();

  /** Later polls wait for this fraction of the time since the nudge. */
  private static final int BACKOFF = 3;

  /** Polls of busy orders are this many to an interval, and no closer than by default. */
  private static final int BUSY_RATE = 20;

  private static final long MIN_BUSY_DELAY_NANOS = Duration.ofMillis(100).toNanos();

  /**
   * How long the same busy orders are polled: as long as a call to the cloud may take. A handover
   * that is stuck then costs no more than its reminders.
   */
  public static final Duration BUSY_PERIOD = Duration.ofSeconds(15);

  private final BeatScheduler beats;
  private long intervalNanos = Nanos.of(BeatSpec.DEFAULT.interval());
  private @Nullable Orders known;
  private long nudgedAtNanos = Nanos.NEVER;
  private long lastReadNanos;
  private long busyUntilNanos;

  /** The open poll; zero: none. */
  private long task;

  public OrderPoller(BeatScheduler beats) {
    this.beats = beats;
  }

  public void configure(BeatSpec beat) {
    intervalNanos = Nanos.of(beat.interval());
  }

  /** Notes the orders that came with a beat. An open poll is obsolete. */
  public void beatAcknowledged(@Nullable Orders orders, long sentAtNanos) {
    if (orders == null || !orders.busy()) {
      busyUntilNanos = 0;
    } else if (!orders.equals(known)) {
      busyUntilNanos = Nanos.after(sentAtNanos, BUSY_PERIOD);
    }
    known = orders;
    lastReadNanos = Math.max(lastReadNanos, sentAtNanos);
    task = 0;
  }

  public void nudge(long nowNanos) {
    nudgedAtNanos = nowNanos;
  }

  public void polled(Event.OrdersPolled reply) {
    if (reply.task() == task) {
      task = 0;
      if (!Objects.equals(reply.orders(), known)) {
        beats.sendNow();
      }
    }
  }

  public void advance(long nowNanos, Outbox out) {
    if (nowNanos < nextWakeNanos()) {
      return;
    }
    if (task != 0) {
      task = 0;
      beats.sendNow();
    } else {
      task = out.nextTask();
      out.add(new Action.PollOrders(task));
    }
    lastReadNanos = nowNanos;
  }

  public long nextWakeNanos() {
    if (beats.isInFlight() || beats.isFailing()) {
      return Nanos.NEVER;
    }
    long delayNanos =
        task != 0 || nudgedAtNanos == Nanos.NEVER
            ? intervalNanos
            : Math.max(
                Math.max(MIN_DELAY_NANOS, intervalNanos / FIRST_RATE),
                (lastReadNanos - nudgedAtNanos) / BACKOFF);
    if (task == 0 && lastReadNanos < busyUntilNanos) {
      delayNanos = Math.min(delayNanos, Math.max(MIN_BUSY_DELAY_NANOS, intervalNanos / BUSY_RATE));
    }
    return delayNanos < intervalNanos || beats.isQuiet()
        ? Nanos.after(lastReadNanos, Math.min(delayNanos, intervalNanos))
        : Nanos.NEVER;
  }
}
