package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.ui.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import picocli.CommandLine;

/** Runs operator commands against a lab and captures their output. */
final class Terminal {

  private String out = "";
  private String err = "";

  /** Runs {@code handoff} and returns its exit code. */
  int run(String... args) {
    StringWriter reported = new StringWriter();
    StringWriter wrong = new StringWriter();
    CommandLine line = Handoff.commandLineFor(new Subcommands(System.getenv()), args);
    line.setOut(new PrintWriter(reported, true));
    line.setErr(new PrintWriter(wrong, true));
    int code = line.execute(args);
    out = reported.toString();
    err = wrong.toString();
    return code;
  }

  /** Runs a line that has to succeed. */
  void done(String line) {
    assertEquals(ExitCode.DONE, run(line.split(" ", -1)), () -> line + ": " + out + err);
  }

  /** Asserts on the last command's output. */
  void assertOutput(String args) {
    assertTrue(out.contains(args), () -> args + " is not in:\n" + out);
  }

  /** Asserts on the last command's error output. */
  void assertError(String args) {
    assertTrue(err.contains(args), () -> args + " is not in:\n" + err);
  }

  /**
   * Repeats a read-only command until it succeeds with this output; runs of spaces count as one. A
   * single run is not enough: {@code status} fails while a beat is late, and the journal is written
   * after the record.
   */
  void awaitOutput(String line, String args) {
    await(() ->
        run(line.split(" ", -1)) == ExitCode.DONE && out.replaceAll(" +", " ").contains(args));
  }

  /** Waits until this node serves and another node can take over. */
  void awaitHealthyOn(String node) {
    await(() -> isActive(node) && out.contains("OK, everything is served and can fail over"));
  }

  boolean isActive(String node) {
    return run("status") == ExitCode.DONE && out.contains("active on " + node);
  }

  void await(BooleanSupplier condition) {
    Awaitility.await()
        .pollInterval(Duration.ofMillis(100))
        .untilAsserted(
            () -> assertTrue(condition.getAsBoolean(), () -> "last output:\n" + out + err));
  }

  /** Returns the last command's output. */
  String out() {
    return out;
  }
}
