package dev.handoff.ui;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Prints the progress of a long command, at most every ten seconds. */
public final class ProgressReporter {

  static final Duration INTERVAL = Duration.ofSeconds(10);

  private final PrintWriter err;
  private final LongSupplier nanos;
  private long last;

  /**
   * Creates a reporter.
   *
   * @param err standard error
   * @param nanos a monotonic clock
   */
  public ProgressReporter(PrintWriter err, LongSupplier nanos) {
    this.err = err;
    this.nanos = nanos;
    this.last = nanos.getAsLong();
  }

  /** Prints the message if the interval has passed. */
  public void report(Supplier<String> message) {
    long now = nanos.getAsLong();
    if (now - last >= INTERVAL.toNanos()) {
      last = now;
      err.println("... " + message.get());
      err.flush();
    }
  }
}
