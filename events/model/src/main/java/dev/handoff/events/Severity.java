package dev.handoff.events;

/** How urgent an alert is. */
public enum Severity {
  /** No action is needed: an incident has ended, or the change was requested. */
  INFO,
  /** The controller handles the problem. A person should check within the day. */
  WARNING,
  /**
   * A person must act now. Of all alerts about an outage of one group, only {@code group-down} is
   * critical.
   */
  CRITICAL
}
