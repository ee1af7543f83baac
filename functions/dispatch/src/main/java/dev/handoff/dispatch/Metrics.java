package dev.handoff.dispatch;

/** A cloud's sink for metrics. No behaviour may depend on a metric. */
@FunctionalInterface
public interface Metrics {

  /** Discards all metrics. */
  Metrics NONE = _ -> {};

  /** Accepts a cluster's metrics, of which at least one is not zero. Never blocks or throws. */
  void publish(ClusterMetrics metrics);
}
