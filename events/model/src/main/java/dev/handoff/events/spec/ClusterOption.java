package dev.handoff.events.spec;

/** The on/off options of a cluster. Each constant is named after the behaviour that it enables. */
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
  /** {@code stop-all-resources: true}: all managed resources are stopped. */
  STOP_ALL
}
