package dev.handoff.beacon;

import dev.handoff.beacon.metrics.MetricsSocket;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/** Waits until the store has acknowledged a beat of the beacon that runs on this machine. */
final class FirstBeat {

  /** Long enough for a new IAM role to reach an instance. */
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** An older beat proves nothing: the node may have lost the store since. */
  private static final double MAX_AGE_SECONDS = 15;

  private FirstBeat() {}

  /** Returns the exit code: 0 if a beat is stored, and 1 if none is within the timeout. */
  static int await(Path stateDirectory, Duration timeout, PrintStream out, PrintStream err)
      throws InterruptedException {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    while (true) {
      String metrics = fetchMetrics(stateDirectory);
      if (parseMetricValue(metrics, "handoff_heartbeats_acknowledged_total") > 0
          && parseMetricValue(metrics, "handoff_acknowledged_heartbeat_age_seconds")
              < MAX_AGE_SECONDS) {
        out.println("first heartbeat stored");
        return 0;
      }
      if (System.nanoTime() - deadlineNanos >= 0) {
        err.println(
            (metrics.isEmpty() ? "the beacon does not run: " : "no heartbeat was stored: ")
                + readLastLoggedProblem());
        return 1;
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /** Returns an empty text while no beacon answers. */
  private static String fetchMetrics(Path stateDirectory) {
    try {
      return new String(
          MetricsSocket.fetch(MetricsSocket.pathIn(stateDirectory)), StandardCharsets.UTF_8);
    } catch (IOException _) {
      return "";
    }
  }

  /** Returns NaN for a missing metric, so that every comparison with it is false. */
  private static double parseMetricValue(String metrics, String name) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
        .findFirst()
        .orElse(Double.NaN);
  }

  /** The beacon logs why each beat failed, and systemd logs why the beacon has ended. */
  private static String readLastLoggedProblem() throws InterruptedException {
    String line;
    try {
      Process journal =
          new ProcessBuilder(
                  "journalctl",
                  "--unit=handoff-beacon",
                  "--priority=warning",
                  "--since=-2min",
                  "--lines=1",
                  "--output=cat",
                  "--quiet")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      line = new String(journal.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      journal.waitFor();
    } catch (IOException _) {
      line = "";
    }
    return line.isEmpty() ? "see 'systemctl status handoff-beacon'" : line;
  }
}
