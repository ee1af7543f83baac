package dev.handoff.controller.eligibility;

/**
 * One reason why a node may not have a group.
 *
 * @param reason a phrase that follows the node's name, such as "httpd cannot start there: ..."
 */
public record Obstacle(Kind kind, String reason) {

  /** Where an obstacle comes from. */
  public enum Kind {
    /** The spec or an operator keeps the group off the node, however healthy that is. */
    INTENDED,
    /** The group has failed there. A cleanup, a reboot or the failure-timeout ends that. */
    FAILED,
    /** The node cannot use its plan, so it follows no new order to start. */
    NO_PLAN,
    /** The node reports that a service could not start there, or is down although it should run. */
    NOT_READY
  }

  /**
   * Returns whether only the node's beat shows the obstacle. Placement scores the other kinds from
   * the record.
   */
  public boolean comesFromHeartbeat() {
    return kind == Kind.NO_PLAN || kind == Kind.NOT_READY;
  }

  /** Returns whether a short wait will not end the obstacle. */
  public boolean isLasting() {
    return kind != Kind.NOT_READY;
  }
}
