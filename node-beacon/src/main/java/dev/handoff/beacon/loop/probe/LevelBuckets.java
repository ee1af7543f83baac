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
  private static final int DISK_STEP = 1;

  /** Step for load; more is worse. */
  private static final int LOAD_STEP = 10;

  /** Step for load above CPU capacity, where every process is late anyway. */
  private static final int OVERLOAD_STEP = 50;

  private static final int FULL_LOAD_PERCENT = 100;

  private LevelBuckets() {}

  /**
   * Returns the value to publish.
   *
   * @param previousValue the published value; null if there is none or it was measured differently
   */
  static String toAttributeValue(Probe probe, double percent, @Nullable String previousValue) {
    int step = probe instanceof Probe.Load ? loadStepSizeAt(percent) : DISK_STEP;
    int level = (int) Math.floor(percent / step) * step;
    if (previousValue == null) {
      return Integer.toString(level);
    }
    int published = Integer.parseInt(previousValue);
    boolean changes =
        probe instanceof Probe.Load
            ? level > published || percent < published - loadStepSizeBelow(published) / 2.0
            : level < published || percent >= published + DISK_STEP * 1.5;
    return changes ? Integer.toString(level) : previousValue;
  }

  private static int loadStepSizeAt(double percent) {
    return percent < FULL_LOAD_PERCENT ? LOAD_STEP : OVERLOAD_STEP;
  }

  private static int loadStepSizeBelow(int publishedPercent) {
    return publishedPercent <= FULL_LOAD_PERCENT ? LOAD_STEP : OVERLOAD_STEP;
  }
}
