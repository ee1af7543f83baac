package dev.handoff.dispatch;

/**
 * Publishes metrics to a cloud's monitoring service. The controller's behaviour must never depend
 * on a metric.
 */
@FunctionalInterface
public interface Metrics {

  /** Discards all metrics. */
  Metrics NONE = _ -> {};

  /** Publishes a cluster's metrics, of which at least one is not zero. Never blocks or throws. */
  void publish(ClusterMetrics metrics);
}
