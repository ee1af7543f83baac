package dev.handoff.simulation.world;

import java.time.Duration;
import java.util.PriorityQueue;

/**
 * Virtual time and the scheduled events. Events run in time order, and at equal times in the order
 * in which they were scheduled. So one seed has one history.
 */
public final class EventQueue {

  private record Entry(long at, long order, Runnable what) implements Comparable<Entry> {
    @Override
    public int compareTo(Entry other) {
      return at == other.at ? Long.compare(order, other.order) : Long.compare(at, other.at);
    }
  }

  private final PriorityQueue<Entry> queue = new PriorityQueue<>();
  private long now;
  private long orders;
  private long horizon;
  private long digest;

  /** Returns the nanoseconds since the simulation began. */
  public long now() {
    return now;
  }

  public void at(long when, Runnable what) {
    queue.add(new Entry(Math.max(when, now), orders++, what));
  }

  public void after(long nanos, Runnable what) {
    at(now + nanos, what);
  }

  public void after(Duration delay, Runnable what) {
    at(now + delay.toNanos(), what);
  }

  /**
   * Advances the time without yielding, if no other event is due meanwhile.
   *
   * @return whether it has passed
   */
  boolean leap(long nanos) {
    long to = now + nanos;
    Entry next = queue.peek();
    if (to > horizon || (next != null && next.at <= to)) {
      return false;
    }
    now = to;
    return true;
  }

  /** Runs all events up to this time, and then sets the clock to it. */
  public void runUntil(long end) {
    horizon = end;
    for (Entry next = queue.peek(); next != null && next.at <= end; next = queue.peek()) {
      queue.remove();
      now = next.at;
      digest = SeededRandom.mix(digest ^ (now * 31 + next.order));
      next.what.run();
    }
    now = end;
  }

  /** Mixes something that happened into the {@link #digest}. */
  public void note(long what) {
    digest = SeededRandom.mix(digest ^ (what + now));
  }

  /** Returns a hash of all events so far, in their order. */
  public long digest() {
    return digest;
  }
}
