package dev.handoff.beacon.loop.service;

/** A group's target state on this node. */
public enum TargetState {
  /** Exclusive services are neither started nor stopped. */
  LEFT_ALONE,
  /** Backup. */
  DOWN,
  /** Active. */
  UP,
  /**
   * Down for safety, on self-fencing or shutdown. This also stops a failed service with {@code
   * on-fail: block}.
   */
  FORCED_DOWN
}
