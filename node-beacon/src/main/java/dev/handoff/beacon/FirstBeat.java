package dev.handoff.beacon;

import dev.handoff.beacon.metrics.MetricsSocket;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/** Waits until the store has acknowledged a heartbeat of the beacon that runs on this machine. */
final class FirstBeat {

  /**
   * How long to wait for the first heartbeat. This is long enough for a new IAM role to reach an
   * instance.
   */
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /**
   * The maximum age of a heartbeat that is accepted as success. After an older heartbeat, the node
   * may have lost its connection to the store.
   */
  private static final double MAX_AGE_SECONDS = 15;

  private FirstBeat() {}

  /**
   * Waits until the beacon has stored a heartbeat, and returns the exit code: 0 on success, or 1 if
   * the timeout expires.
   */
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

  /** Returns the running beacon's metrics, or an empty string if no beacon answers. */
  private static String fetchMetrics(Path stateDirectory) {
    try {
      return new String(
          MetricsSocket.fetch(MetricsSocket.pathIn(stateDirectory)), StandardCharsets.UTF_8);
    } catch (IOException _) {
      return "";
    }
  }

  /**
   * Returns the value of a metric, or NaN if the metric is missing, so that any comparison with a
   * threshold is false.
   */
  private static double parseMetricValue(String metrics, String name) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
        .findFirst()
        .orElse(Double.NaN);
  }

  /**
   * Returns the latest warning or error of the beacon's unit in the systemd journal, or a hint if
   * there is none. That line usually says why a heartbeat failed or why the beacon exited.
   */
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
