package dev.handoff.simulation.world;

import java.time.Duration;
import java.util.PriorityQueue;

/**
 * Virtual time and the scheduled events. Events run in time order, and at equal times in the order
 * in which they were scheduled. So one seed has one history.
 */
public final class EventQueue {

  private record Entry(long atNanos, long order, Runnable what) implements Comparable<Entry> {
    @Override
    public int compareTo(Entry other) {
      return atNanos == other.atNanos
          ? Long.compare(order, other.order)
          : Long.compare(atNanos, other.atNanos);
    }
  }

  private final PriorityQueue<Entry> queue = new PriorityQueue<>();
  private long nowNanos;
  private long orders;
  private long horizonNanos;
  private long digest;

  /** Returns the nanoseconds since the simulation began. */
  public long nowNanos() {
    return nowNanos;
  }

  public void at(long whenNanos, Runnable what) {
    queue.add(new Entry(Math.max(whenNanos, nowNanos), orders++, what));
  }

  public void after(long nanos, Runnable what) {
    at(nowNanos + nanos, what);
  }

  public void after(Duration delay, Runnable what) {
    at(nowNanos + delay.toNanos(), what);
  }

  /**
   * Advances the time without yielding, if no other event is due meanwhile.
   *
   * @return whether it has passed
   */
  boolean leap(long nanos) {
    long toNanos = nowNanos + nanos;
    Entry next = queue.peek();
    if (toNanos > horizonNanos || (next != null && next.atNanos <= toNanos)) {
      return false;
    }
    nowNanos = toNanos;
    return true;
  }

  /** Runs all events up to this time, and then sets the clock to it. */
  public void runUntil(long endNanos) {
    horizonNanos = endNanos;
    for (Entry next = queue.peek(); next != null && next.atNanos <= endNanos; next = queue.peek()) {
      queue.remove();
      nowNanos = next.atNanos;
      digest = SeededRandom.mix(digest ^ (nowNanos * 31 + next.order));
      next.what.run();
    }
    nowNanos = endNanos;
  }

  /** Mixes something that happened into the {@link #digest}. */
  public void note(long what) {
    digest = SeededRandom.mix(digest ^ (what + nowNanos));
  }

  /** Returns a hash of all events so far, in their order. */
  public long digest() {
    return digest;
  }
}
