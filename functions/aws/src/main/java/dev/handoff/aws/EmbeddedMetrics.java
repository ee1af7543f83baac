package dev.handoff.aws;

import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.ClusterMetrics;
import dev.handoff.dispatch.ClusterMetrics.Move;
import dev.handoff.dispatch.EventLog;
import dev.handoff.dispatch.Metrics;
import dev.handoff.events.json.JsonBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Writes metrics as JSON lines to the function's log, in CloudWatch's embedded metric format. This
 * needs no API call or permission. Zero values are omitted, because CloudWatch bills a metric for
 * each hour in which it has a value.
 *
 * @param logWriter receives each log line, without a line terminator
 * @see <a
 *     href="https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/CloudWatch_Embedded_Metric_Format_Specification.html">the
 *     specification of the embedded metric format</a>
 */
record EmbeddedMetrics(Consumer<String> logWriter, Time time) implements Metrics {

  static final String NAMESPACE = "Handoff";

  private static final String ENABLE_VARIABLE = "HANDOFF_METRICS";
  private static final String DIMENSION = "Cluster";

  /**
   * The maximum number of values of one metric in one log line, as specified by CloudWatch's
   * embedded metric format.
   */
  private static final int MAX_VALUES_PER_LINE = 100;

  /**
   * Returns a metrics publisher if {@code HANDOFF_METRICS} is {@code true}, and otherwise one that
   * discards all metrics. The default is {@code false}, because metrics cost money. An invalid
   * value only logs an error and disables metrics, because a typo in this variable must not prevent
   * a failover.
   */
  static Metrics fromEnvironment(
      Map<String, String> environment, Consumer<String> logWriter, Time time) {
    return switch (environment.getOrDefault(ENABLE_VARIABLE, "false")) {
      case "true" -> new EmbeddedMetrics(logWriter, time);
      case "false" -> NONE;
      case String other -> {
        new EventLog(logWriter, "start")
            .error(
                "bad-setting",
                Map.of(
                    "detail", ENABLE_VARIABLE + " is '" + other + "'; it must be true or false"));
        yield NONE;
      }
    };
  }

  @Override
  public void publish(ClusterMetrics metrics) {
    List<Move> moves = metrics.moves();
    int firstLineMoves = Math.min(MAX_VALUES_PER_LINE, moves.size());
    MetricsLine line = new MetricsLine(metrics.cluster());
    line.addCountMetric("Evaluations", metrics.evaluations());
    line.addCountMetric("Conflicts", metrics.conflicts());
    line.addCountMetric("UnreachableNodes", metrics.unreachableNodes());
    line.addCountMetric("PagedGroups", metrics.pagedGroups());
    line.addCountMetric("UnprotectedGroups", metrics.unprotectedGroups());
    line.addMoveMetrics(moves.subList(0, firstLineMoves));
    print(line);
    for (int next = firstLineMoves; next < moves.size(); next += MAX_VALUES_PER_LINE) {
      MetricsLine extraLine = new MetricsLine(metrics.cluster());
      extraLine.addMoveMetrics(
          moves.subList(next, Math.min(next + MAX_VALUES_PER_LINE, moves.size())));
      print(extraLine);
    }
  }

  private void print(MetricsLine line) {
    logWriter.accept(line.toJson(time.now().toEpochMilli()));
  }

  /**
   * One log line in the embedded metric format: a JSON document with the definition and the values
   * of each metric.
   */
  private static final class MetricsLine {
    private final List<JsonBuilder> definitions = new ArrayList<>();
    private final JsonBuilder root = new JsonBuilder();

    MetricsLine(String cluster) {
      root.with(DIMENSION, cluster);
    }

    void addCountMetric(String name, int value) {
      if (value > 0) {
        addMetricDefinition(name, "Count");
        root.with(name, value);
      }
    }

    void addMoveMetrics(List<Move> moves) {
      addCountMetric("Moves", moves.size());
      addDurationMetric(
          "TimeToDetect",
          moves.stream().map(Move::detectionTime).filter(Objects::nonNull).toList());
      addDurationMetric("TimeToMove", moves.stream().map(Move::moveTime).toList());
    }

    private void addDurationMetric(String name, List<Duration> durations) {
      if (durations.isEmpty()) {
        return;
      }
      addMetricDefinition(name, "Milliseconds");
      root.with(name, durations.stream().map(Duration::toMillis).toList());
    }

    private void addMetricDefinition(String name, String unit) {
      definitions.add(JsonBuilder.of("Name", name).with("Unit", unit));
    }

    String toJson(long nowEpochMillis) {
      JsonBuilder directive =
          JsonBuilder.of("Namespace", NAMESPACE)
              .with("Dimensions", List.of(List.of(DIMENSION)))
              .with("Metrics", definitions);
      var meta =
          JsonBuilder.of("Timestamp", nowEpochMillis).with("CloudWatchMetrics", List.of(directive));
      return root.with("_aws", meta).toString();
    }
  }
}
