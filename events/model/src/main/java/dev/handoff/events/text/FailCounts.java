package dev.handoff.events.text;

import dev.handoff.events.ResourceReport;

/** Formats fail-counts. A failed start counts as a million, which nobody should have to read. */
public final class FailCounts {

  private FailCounts() {}

  /** Returns {@code failed 1 of 2}, {@code failed 3 times}, or {@code did not start}. */
  public static String describeFailures(int count, int threshold) {
    return count >= ResourceReport.FATAL
        ? "did not start"
        : "failed " + describeCount(count, threshold);
  }

  /**
   * Returns {@code 1 of 2}, {@code a failed start}, or {@code 3 times} beyond the threshold and
   * without one.
   */
  public static String describeCount(int count, int threshold) {
    if (count >= ResourceReport.FATAL) {
      return "a failed start";
    }
    if (isFinite(threshold) && count <= threshold) {
      return count + " of " + threshold;
    }
    return switch (count) {
      case 1 -> "once";
      case 2 -> "twice";
      default -> count + " times";
    };
  }

  /** Whether a number of failures can reach this threshold. */
  public static boolean isFinite(int threshold) {
    return threshold > 0 && threshold < ResourceReport.FATAL;
  }
}
