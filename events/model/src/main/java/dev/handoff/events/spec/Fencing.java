package dev.handoff.events.spec;

/** Whether the controller powers an unreachable node off before it takes a group from it. */
public enum Fencing {
  NONE,
  STOP,
  /** Terminates a member of a pool, which its group then replaces. A declared node is stopped. */
  TERMINATE
}
