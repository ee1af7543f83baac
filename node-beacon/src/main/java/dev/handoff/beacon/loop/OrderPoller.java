package dev.handoff.beacon.loop;

import dev.handoff.events.Orders;
import dev.handoff.events.spec.BeatSpec;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the orders between beats: every interval while beats are rare, and more often after a
 * nudge. A poll applies nothing. If it finds a change or fails, a beat is sent, and its reply
 * brings the orders.
 */
final class OrderPoller {

  /** The first polls after a nudge are this many to an interval: 25 ms apart by default. */
  private static final int FIRST_RATE = 80;

  private static final long MIN_DELAY = Duration.ofMillis(20).toNanos();

  /** Later polls wait for this fraction of the time since the nudge. */
  private static final int BACKOFF = 3;

  private final BeatScheduler beats;
  private long interval = Nanos.of(BeatSpec.DEFAULT.interval());
  private @Nullable Orders known;
  private long nudgedAt = Nanos.NEVER;
  private long lastRead;

  /** The open poll; zero: none. */
  private long task;

  OrderPoller(BeatScheduler beats) {
    this.beats = beats;
  }

  void follow(BeatSpec beat) {
    interval = Nanos.of(beat.interval());
  }

  /** Notes the orders that came with a beat. An open poll is obsolete. */
  void beatAcknowledged(@Nullable Orders orders, long sentAt) {
    known = orders;
    lastRead = Math.max(lastRead, sentAt);
    task = 0;
  }

  void nudge(long now) {
    nudgedAt = now;
  }

  void polled(Event.OrdersPolled reply) {
    if (reply.task() == task) {
      task = 0;
      if (!Objects.equals(reply.orders(), known)) {
        beats.sendNow();
      }
    }
  }

  void advance(long now, Outbox out) {
    if (now < nextWake()) {
      return;
    }
    if (task != 0) {
      task = 0;
      beats.sendNow();
    } else {
      task = out.nextTask();
      out.add(new Action.PollOrders(task));
    }
    lastRead = now;
  }

  long nextWake() {
    if (beats.isInFlight() || beats.isFailing()) {
      return Nanos.NEVER;
    }
    long delay =
        task != 0 || nudgedAt == Nanos.NEVER
            ? interval
            : Math.max(Math.max(MIN_DELAY, interval / FIRST_RATE), (lastRead - nudgedAt) / BACKOFF);
    return delay < interval || beats.isQuiet()
        ? Nanos.after(lastRead, Math.min(delay, interval))
        : Nanos.NEVER;
  }
}
