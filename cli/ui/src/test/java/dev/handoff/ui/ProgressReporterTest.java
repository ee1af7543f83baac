package dev.handoff.ui;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressReporterTest {

  private final StringWriter err = new StringWriter();
  private final AtomicLong now = new AtomicLong(7);
  private final ProgressReporter sign = new ProgressReporter(new PrintWriter(err), now::get);

  @Test
  void shortCommandPrintsNothing() {
    now.addAndGet(ProgressReporter.INTERVAL.toNanos() - 1);
    sign.report(() -> "soon");

    assertEquals("", err.toString());
  }

  @Test
  void longCommandPrintsPeriodically() {
    now.addAndGet(ProgressReporter.INTERVAL.toNanos());
    sign.report(() -> "first");
    sign.report(() -> "at once again");
    now.addAndGet(ProgressReporter.INTERVAL.toNanos());
    sign.report(() -> "second");

    assertEquals("... first\n... second\n", err.toString().replace("\r", ""));
  }
}
