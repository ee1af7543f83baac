package dev.handoff.beacon.loop.service;

/** A group's target state on this node. */
public enum TargetState {
  /** Exclusive services are neither started nor stopped. */
  LEFT_ALONE,
  /** The node is a backup for the group, so the group's exclusive services must be stopped. */
  DOWN,
  /** The node is the group's owner, so the group's services must run. */
  UP,
  /**
   * The group must stop regardless of its order, for example because of self-fencing or a shutdown.
   * This also stops a failed service with {@code on-fail: block}.
   */
  FORCED_DOWN
}
