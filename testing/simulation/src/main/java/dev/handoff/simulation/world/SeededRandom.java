package dev.handoff.simulation.world;

import java.time.Duration;
import java.util.List;

/**
 * A seeded random source (SplitMix64). Each user forks its own by name, so that removing one fault
 * from a plan does not change the others' random numbers.
 */
public final class SeededRandom {

  private static final long GOLDEN = 0x9E3779B97F4A7C15L;

  private final long seed;
  private long state;

  public SeededRandom(long seed) {
    this.seed = mix(seed + GOLDEN);
    this.state = this.seed;
  }

  /** Returns another source, which depends only on this seed and the name. */
  public SeededRandom fork(String name) {
    return new SeededRandom(seed ^ mix(name.hashCode() * GOLDEN));
  }

  /** Scrambles 64 bits. */
  public static long mix(long value) {
    long z = value;
    z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }

  public long next() {
    state += GOLDEN;
    return mix(state);
  }

  /** From zero to {@code bound} - 1. */
  public int below(int bound) {
    return (int) Math.floorMod(next(), (long) bound);
  }

  /** From {@code least} to {@code most}, both included. */
  public long between(long min, long max) {
    return min + Math.floorMod(next(), max - min + 1);
  }

  /** From zero to one. */
  public double fraction() {
    return (next() >>> 11) * 0x1.0p-53;
  }

  public boolean chance(double probability) {
    return probability > 0 && fraction() < probability;
  }

  public Duration between(Duration min, Duration max) {
    return Duration.ofNanos(between(min.toNanos(), max.toNanos()));
  }

  public <T> T pick(List<T> items) {
    return items.get(below(items.size()));
  }
}
