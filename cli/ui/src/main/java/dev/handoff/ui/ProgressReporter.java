package dev.handoff.ui;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Prints the progress of a long command, at most every ten seconds. */
public final class ProgressReporter {

  static final Duration INTERVAL = Duration.ofSeconds(10);

  private final PrintWriter err;
  private final LongSupplier nanoClock;
  private long lastReportNanos;

  /**
   * Creates a reporter.
   *
   * @param err standard error
   * @param nanoClock a monotonic clock, in nanoseconds
   */
  public ProgressReporter(PrintWriter err, LongSupplier nanoClock) {
    this.err = err;
    this.nanoClock = nanoClock;
    this.lastReportNanos = nanoClock.getAsLong();
  }

  /**
   * Prints the message, unless the previous message or the start was less than {@link #INTERVAL}
   * ago.
   */
  public void report(Supplier<String> message) {
    long now = nanoClock.getAsLong();
    if (now - lastReportNanos >= INTERVAL.toNanos()) {
      lastReportNanos = now;
      err.println("... " + message.get());
      err.flush();
    }
  }
}
