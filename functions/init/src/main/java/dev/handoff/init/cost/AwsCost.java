package dev.handoff.init.cost;

import dev.handoff.init.cost.Cost.Line;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The monthly cost on AWS. */
public final class AwsCost {

  private static final double EVALUATIONS = Cost.MONTH.toMinutes();

  /** An evaluation that changes nothing; measured: 25 ms when warm. */
  private static final double SECONDS_PER_EVALUATION = 0.1;

  private static final double GIGABYTES_OF_MEMORY = 1;

  /** Lambda's log lines plus one from the controller. */
  private static final double LOG_BYTES_PER_EVALUATION = 1_000;

  /** Items the function reads per node: its beat and its orders. */
  private static final int ITEMS = 2;

  private static final int ALARMS = 10;
  private static final int METRICS = 3;

  /** Metrics per cluster, if enabled. Most cost less in a quiet cluster. */
  private static final int CLUSTER_METRICS = 6;

  /** The log line that carries the metrics. */
  private static final double METRIC_BYTES_PER_EVALUATION = 250;

  private AwsCost() {}

  /**
   * Calculates the cost.
   *
   * @param nodes the node count, at least 1
   * @param beat the beat interval, positive
   * @param clusterMetrics whether per-cluster metrics are enabled
   */
  public static Cost of(int nodes, Duration beat, boolean clusterMetrics) {
    double beats = Cost.beats(nodes, beat);
    List<Line> lines =
        new ArrayList<>(
            List.of(
                Line.of("beats: an item below 1 KB each", beats, AwsPrice.DYNAMODB_WRITE),
                Line.of(
                    "node reads at each beat: orders and peers' beats",
                    beats * (1 + Math.min(Cost.PEERS, nodes - 1)),
                    AwsPrice.DYNAMODB_READ),
                Line.of(
                    "function reads, each minute",
                    EVALUATIONS * (0.5 + Math.ceil(recordKilobytes(nodes) / 4.0) + ITEMS * nodes),
                    AwsPrice.DYNAMODB_READ),
                Line.of(
                    "function writes, each minute",
                    EVALUATIONS * recordKilobytes(nodes),
                    AwsPrice.DYNAMODB_WRITE),
                Line.of(
                    "stream of urgent beats to the function",
                    4.0 * Cost.MONTH.toSeconds(),
                    AwsPrice.STREAM_POLL),
                Line.of("function, each minute", EVALUATIONS, AwsPrice.LAMBDA_CALL),
                Line.of(
                    "function, 0.1 s of 1 GB each",
                    EVALUATIONS * SECONDS_PER_EVALUATION * GIGABYTES_OF_MEMORY,
                    AwsPrice.LAMBDA_TIME),
                Line.of("schedule", EVALUATIONS, AwsPrice.SCHEDULE),
                Line.of("log", EVALUATIONS * LOG_BYTES_PER_EVALUATION / 1e9, AwsPrice.LOG),
                Line.of("alarms", ALARMS, AwsPrice.ALARM),
                Line.of("metrics", METRICS, AwsPrice.METRIC),
                Line.of("dashboard", 1, AwsPrice.DASHBOARD)));
    if (clusterMetrics) {
      lines.add(Line.of("metrics of the cluster, at most", CLUSTER_METRICS, AwsPrice.METRIC));
      lines.add(
          Line.of(
              "log of these metrics",
              EVALUATIONS * METRIC_BYTES_PER_EVALUATION / 1e9,
              AwsPrice.LOG));
    }
    return new Cost(
        lines,
        "list prices of us-east-1 found in " + AwsPrice.AS_OF + ", no taxes, 730 hours",
        AwsPrice.FREE);
  }

  /** Returns the size of a cluster record, rounded up as DynamoDB does for writes. */
  static int recordKilobytes(int nodes) {
    return 2 + (nodes + 1) / 2;
  }
}
