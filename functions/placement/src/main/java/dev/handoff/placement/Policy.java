package dev.handoff.placement;

/**
 * The cluster-wide placement settings.
 *
 * @param symmetric a node may run anything by default; false: a resource runs only where a location
 *     constraint names the node, even with score 0
 * @param maintenance nothing is moved, started or stopped
 * @param stopAll everything that is managed is stopped (Pacemaker's {@code stop-all-resources})
 */
public record Policy(boolean symmetric, boolean maintenance, boolean stopAll, Quorum quorum) {

  /** Whether decisions may be carried out, and what happens otherwise. */
  public enum Quorum {
    /** The cluster has quorum, or its policy is to ignore the loss. */
    HELD,
    /** Lost, and everything stops. */
    LOST_STOP,
    /** Lost; running resources continue, and nothing starts. */
    LOST_FREEZE
  }
}
