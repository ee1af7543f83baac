package dev.handoff.events;

import dev.handoff.events.text.PlainText;

/**
 * A node's acknowledgement of the order for one group.
 *
 * @param epoch of the newest order that the node has applied; zero before the first
 */
public record GroupReport(String group, long epoch, Progress progress) {

  public GroupReport {
    group = PlainText.line(group, Beat.MAX_LENGTH);
  }

  /** The node's progress with the order. */
  public enum Progress {
    /** Nothing of the group's exclusive services runs here. */
    BACKUP,
    STARTING,
    /** Everything runs. */
    ACTIVE,
    /** Ordered to be active, and given up: a service failed too often or did not start. */
    FAILED,
    /** Ordered to be active. A service has failed too often, but the node keeps trying. */
    RETRYING,
    STOPPING,
    /** A service did not stop, even when forced. It may still be running. */
    STOP_FAILED,
    /** The node's plan marks the group as unmanaged, and some of it is up here. */
    UNMANAGED
  }
}
