package dev.handoff.events.spec;

/** The options of a cluster, each named after what it turns on. */
public enum ClusterOption {
  /**
   * {@code start-failure-is-fatal: false}: a failed start is a failure like any other, and only the
   * migration-threshold makes the group leave. By default a failed start bans the node.
   */
  START_FAILURES_COUNT_ONE,
  /**
   * {@code when-all-fail: retry}: failures move a group, but never keep it stopped. A node retries
   * a failed service until it is ordered to stop.
   */
  KEEP_TRYING,
  /** {@code stop-all-resources: true}: everything that is managed is stopped. */
  STOP_ALL
}
