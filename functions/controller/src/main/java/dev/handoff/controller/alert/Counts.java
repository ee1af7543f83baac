package dev.handoff.controller.alert;

import dev.handoff.events.ResourceReport;

/** Formats fail-counts. */
final class Counts {

  private Counts() {}

  /** Returns {@code failed 1 of 2}, {@code failed 3 times}, or {@code did not start}. */
  static String of(int count, int threshold) {
    return count >= ResourceReport.FATAL ? "did not start" : "failed " + bare(count, threshold);
  }

  /** Returns {@code 1 of 2} or {@code 3 times}. */
  static String bare(int count, int threshold) {
    return isFinite(threshold) ? count + " of " + threshold : Phrases.times(count);
  }

  static boolean isFinite(int threshold) {
    return threshold > 0 && threshold < ResourceReport.FATAL;
  }
}
