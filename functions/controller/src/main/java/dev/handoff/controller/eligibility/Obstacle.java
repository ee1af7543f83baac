package dev.handoff.controller.eligibility;

/**
 * One reason why a node may not run a group.
 *
 * @param reason a phrase that follows the node's name, such as "httpd cannot start there: ..."
 */
public record Obstacle(Kind kind, String reason) {

  /** The category of an obstacle's cause. */
  public enum Kind {
    /**
     * The node is excluded on purpose, regardless of its health: the spec forbids it, or it is
     * banned, on standby or shutting down.
     */
    INTENDED,
    /**
     * The group has failed on the node. The obstacle lasts until {@code handoff cleanup}, a reboot,
     * or the end of the {@code failure-timeout}.
     */
    FAILED,
    /**
     * The node has refused its plan (its part of the spec), so it cannot carry out a new start
     * order.
     */
    NO_PLAN,
    /**
     * The node cannot take over at the moment. For example, it reports that a service could not
     * start, or that a service with {@code runs: everywhere} is down.
     */
    NOT_READY
  }

  /**
   * Returns whether the obstacle is derived from the node's heartbeat, and so has to be passed to
   * placement as a ban. Placement already accounts for the other kinds of obstacle in its scores.
   */
  public boolean comesFromHeartbeat() {
    return kind == Kind.NO_PLAN || kind == Kind.NOT_READY;
  }

  /**
   * Returns whether the obstacle is long-lasting, which means that it is not expected to clear by
   * itself after a short wait.
   */
  public boolean isLasting() {
    return kind != Kind.NOT_READY;
  }
}
