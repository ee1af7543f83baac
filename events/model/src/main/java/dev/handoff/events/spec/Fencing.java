package dev.handoff.events.spec;

/** Whether the controller powers an unreachable node off before it takes a group from it. */
public enum Fencing {
  NONE,
  STOP,
  /**
   * Terminates a pool member, which its Auto Scaling group then replaces. A node outside a pool is
   * only stopped.
   */
  TERMINATE
}
