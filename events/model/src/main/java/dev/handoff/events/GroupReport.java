package dev.handoff.events;

import dev.handoff.events.text.PlainText;

/**
 * A node's acknowledgement of the order for one group.
 *
 * @param epoch the epoch of the newest order that the node has applied, or zero if it has applied
 *     none
 */
public record GroupReport(String group, long epoch, Progress progress) {

  public GroupReport {
    group = PlainText.line(group, Beat.MAX_LENGTH);
  }

  /** The node's progress with the order. */
  public enum Progress {
    /** None of the group's exclusive services runs on the node. */
    BACKUP,
    STARTING,
    /** All services of the group that the node was ordered to run are running. */
    ACTIVE,
    /**
     * The node was ordered to run the group but has given up, because a service failed too often or
     * did not start.
     */
    FAILED,
    /**
     * The node was ordered to run the group, and keeps retrying a service that has failed too
     * often.
     */
    RETRYING,
    STOPPING,
    /** A service did not stop, even when forced. It may still be running. */
    STOP_FAILED,
    /**
     * The node's plan marks the group as unmanaged, and part of the group is running on the node.
     */
    UNMANAGED
  }
}
