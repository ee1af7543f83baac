package dev.handoff.init.cost;

import dev.handoff.init.cost.Cost.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The monthly cost on AWS. */
final class AwsCost {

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
  private static final int DEFAULT_ALARMS = 4;
  private static final int DEFAULT_METRICS = 1;

  /** Metrics per cluster, if enabled. Most cost less in a quiet cluster. */
  private static final int CLUSTER_METRICS = 6;

  /** The log line that carries the metrics. */
  private static final double METRIC_BYTES_PER_EVALUATION = 250;

  private AwsCost() {}

  /** The parts of an installation that are off by default. */
  enum Extra {
    ALL_ALARMS,
    DASHBOARD,
    CLUSTER_METRICS
  }

  static Cost of(Traffic traffic, Set<Extra> extras) {
    int nodes = traffic.nodes();
    List<Line> lines =
        new ArrayList<>(
            List.of(
                Line.of(
                    "beats: an item below 1 KB each", traffic.writes(), AwsPrice.DYNAMODB_WRITE),
                Line.of("node reads of orders", traffic.orderReads(), AwsPrice.DYNAMODB_READ),
                Line.of("node reads of peers' beats", traffic.peerReads(), AwsPrice.DYNAMODB_READ),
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
                Line.of("log", EVALUATIONS * LOG_BYTES_PER_EVALUATION / 1e9, AwsPrice.LOG)));
    lines.addAll(monitoring(extras));
    return new Cost(
        lines,
        "list prices of us-east-1 found in " + AwsPrice.AS_OF + ", no taxes, 730 hours",
        AwsPrice.FREE);
  }

  private static List<Line> monitoring(Set<Extra> extras) {
    boolean all = extras.contains(Extra.ALL_ALARMS);
    List<Line> lines = new ArrayList<>();
    lines.add(Line.of("alarms", all ? ALARMS : DEFAULT_ALARMS, AwsPrice.ALARM));
    lines.add(Line.of("metrics", all ? METRICS : DEFAULT_METRICS, AwsPrice.METRIC));
    lines.add(Line.of("dashboard", extras.contains(Extra.DASHBOARD) ? 1 : 0, AwsPrice.DASHBOARD));
    if (extras.contains(Extra.CLUSTER_METRICS)) {
      lines.add(Line.of("metrics of the cluster, at most", CLUSTER_METRICS, AwsPrice.METRIC));
      lines.add(
          Line.of(
              "log of these metrics",
              EVALUATIONS * METRIC_BYTES_PER_EVALUATION / 1e9,
              AwsPrice.LOG));
    }
    return lines;
  }

  /** Returns the size of a cluster record, rounded up as DynamoDB does for writes. */
  static int recordKilobytes(int nodes) {
    return 2 + (nodes + 1) / 2;
  }
}
