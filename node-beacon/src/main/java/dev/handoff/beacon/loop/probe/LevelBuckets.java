package dev.handoff.beacon.loop.probe;

import dev.handoff.events.spec.Probe;
import org.jspecify.annotations.Nullable;

/**
 * Rounds the percentages of the disk and load probes down to fixed steps before they are published
 * as node attributes. The raw values fluctuate, and every new attribute value causes an urgent
 * heartbeat and an evaluation.
 *
 * <p>A worse value is published as soon as it crosses a step's boundary, so that a rule on that
 * boundary matches immediately. A better value must be half a step past the boundary, to prevent
 * flapping.
 */
final class LevelBuckets {

  /** The rounding step for free disk space, in percentage points. A lower value is worse. */
  private static final int DISK_STEP = 1;

  /** The rounding step for CPU load, in percentage points. A higher value is worse. */
  private static final int LOAD_STEP = 10;

  /**
   * The rounding step for a CPU load above 100 %, in percentage points. It is coarse because every
   * process is delayed at such a load anyway.
   */
  private static final int OVERLOAD_STEP = 50;

  private static final int FULL_LOAD_PERCENT = 100;

  private LevelBuckets() {}

  /**
   * Returns the attribute value to publish for a measured percentage.
   *
   * @param previousValue the currently published value, or null if there is none or the probe's
   *     definition has changed since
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
