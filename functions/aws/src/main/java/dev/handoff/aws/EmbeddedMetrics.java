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
 * @param lines takes each line, without its end
 * @see <a
 *     href="https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/CloudWatch_Embedded_Metric_Format_Specification.html">its
 *     specification</a>
 */
record EmbeddedMetrics(Consumer<String> lines, Time time) implements Metrics {

  static final String NAMESPACE = "Handoff";

  private static final String SWITCH = "HANDOFF_METRICS";
  private static final String DIMENSION = "Cluster";

  /** The specification's limit for values of one metric in one line. */
  private static final int MAX_VALUES = 100;

  /**
   * Reads {@code HANDOFF_METRICS}: {@code true} or {@code false}. The default is false, because
   * metrics cost money. Any other value logs an error and disables metrics: a typo here must not
   * prevent a failover.
   */
  static Metrics of(Map<String, String> environment, Consumer<String> lines, Time time) {
    return switch (environment.getOrDefault(SWITCH, "false")) {
      case "true" -> new EmbeddedMetrics(lines, time);
      case "false" -> NONE;
      case String other -> {
        new EventLog(lines, "start")
            .error(
                "bad-setting",
                Map.of("detail", SWITCH + " is '" + other + "'; it must be true or false"));
        yield NONE;
      }
    };
  }

  @Override
  public void publish(ClusterMetrics metrics) {
    List<Move> moves = metrics.moves();
    int first = Math.min(MAX_VALUES, moves.size());
    Line line = new Line(metrics.cluster());
    line.count("Evaluations", metrics.evaluations());
    line.count("Conflicts", metrics.conflicts());
    line.count("UnreachableNodes", metrics.unreachableNodes());
    line.moves(moves.subList(0, first));
    print(line);
    for (int next = first; next < moves.size(); next += MAX_VALUES) {
      Line more = new Line(metrics.cluster());
      more.moves(moves.subList(next, Math.min(next + MAX_VALUES, moves.size())));
      print(more);
    }
  }

  private void print(Line line) {
    lines.accept(line.json(time.now().toEpochMilli()));
  }

  /** One document with the definition and values of each metric. */
  private static final class Line {
    private final List<JsonBuilder> definitions = new ArrayList<>();
    private final JsonBuilder root = new JsonBuilder();

    Line(String cluster) {
      root.with(DIMENSION, cluster);
    }

    void count(String name, int value) {
      if (value > 0) {
        define(name, "Count");
        root.with(name, value);
      }
    }

    void moves(List<Move> moves) {
      count("Moves", moves.size());
      times("TimeToDetect", moves.stream().map(Move::detect).filter(Objects::nonNull).toList());
      times("TimeToMove", moves.stream().map(Move::move).toList());
    }

    private void times(String name, List<Duration> times) {
      if (times.isEmpty()) {
        return;
      }
      define(name, "Milliseconds");
      root.with(name, times.stream().map(Duration::toMillis).toList());
    }

    private void define(String name, String unit) {
      definitions.add(JsonBuilder.of("Name", name).with("Unit", unit));
    }

    String json(long now) {
      JsonBuilder directive =
          JsonBuilder.of("Namespace", NAMESPACE)
              .with("Dimensions", List.of(List.of(DIMENSION)))
              .with("Metrics", definitions);
      var meta = JsonBuilder.of("Timestamp", now).with("CloudWatchMetrics", List.of(directive));
      return root.with("_aws", meta).toString();
    }
  }
}
