package dev.handoff.beacon.loop.probe;

import dev.handoff.events.spec.Probe;
import org.jspecify.annotations.Nullable;

/**
 * Rounds levels to steps for node attributes. Levels fluctuate, and every new attribute value
 * causes an urgent beat and an evaluation.
 *
 * <p>A worse step applies as soon as its bound is crossed, so a rule on that bound matches at once.
 * A better step needs a margin of half a step, to prevent flapping.
 */
final class LevelBuckets {

  /** Step for free space; less is worse. */
  private static final int OF_DISK = 1;

  /** Step for load; more is worse. */
  private static final int OF_LOAD = 10;

  /** Step for load above CPU capacity, where every process is late anyway. */
  private static final int OF_OVERLOAD = 50;

  private static final int FULL = 100;

  private LevelBuckets() {}

  /**
   * Returns the value to publish.
   *
   * @param before the published value; null if there is none or it was measured differently
   */
  static String attribute(Probe probe, double percent, @Nullable String before) {
    int step = probe instanceof Probe.Load ? stepOfLoad(percent) : OF_DISK;
    int level = (int) Math.floor(percent / step) * step;
    if (before == null) {
      return Integer.toString(level);
    }
    int published = Integer.parseInt(before);
    boolean changes =
        probe instanceof Probe.Load
            ? level > published || percent < published - stepBelow(published) / 2.0
            : level < published || percent >= published + OF_DISK * 1.5;
    return changes ? Integer.toString(level) : before;
  }

  private static int stepOfLoad(double percent) {
    return percent < FULL ? OF_LOAD : OF_OVERLOAD;
  }

  private static int stepBelow(int published) {
    return published <= FULL ? OF_LOAD : OF_OVERLOAD;
  }
}
