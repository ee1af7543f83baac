package dev.handoff.events.text;

import dev.handoff.events.ResourceReport;

/**
 * Formats fail-counts for messages. A failed start adds one million to the count, so it is shown in
 * words instead of as a number.
 */
public final class FailCounts {

  private FailCounts() {}

  /**
   * Describes a service's failures as a verb phrase, such as {@code failed 1 of 2}, {@code failed 3
   * times}, or {@code did not start}.
   */
  public static String describeFailures(int count, int threshold) {
    return count >= ResourceReport.FATAL
        ? "did not start"
        : "failed " + describeCount(count, threshold);
  }

  /**
   * Describes a fail-count relative to its threshold, such as {@code 1 of 2}. If the count exceeds
   * the threshold or there is no finite threshold, the form is {@code 3 times}. A start failure is
   * described as {@code a failed start}.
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

  /**
   * Returns whether ordinary failures can reach the migration-threshold, which means that it is
   * neither zero nor INFINITY.
   */
  public static boolean isFinite(int threshold) {
    return threshold > 0 && threshold < ResourceReport.FATAL;
  }
}
