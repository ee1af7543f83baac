package dev.handoff.placement;

/**
 * The cluster-wide placement settings.
 *
 * @param symmetric whether every node may run every resource by default. If false, a resource may
 *     run only on the nodes that its location constraints name, for which a score of 0 is enough
 * @param maintenance whether the cluster is in maintenance, so that nothing is moved, started or
 *     stopped
 * @param stopAll whether all managed resources are to be stopped (Pacemaker's {@code
 *     stop-all-resources})
 */
public record Policy(boolean symmetric, boolean maintenance, boolean stopAll, Quorum quorum) {

  /** Whether the cluster has quorum and, if not, what happens to its resources. */
  public enum Quorum {
    /** The cluster has quorum, or its policy is to ignore the loss. */
    HELD,
    /** The cluster has lost quorum, and stops its resources. */
    LOST_STOP,
    /**
     * The cluster has lost quorum. Running resources keep running, but stopped resources do not
     * start.
     */
    LOST_FREEZE
  }
}
