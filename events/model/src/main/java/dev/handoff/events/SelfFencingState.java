package dev.handoff.events;

/**
 * The state of a node that has fenced itself. It is reported until the node's contact with the
 * store has lasted for {@code heartbeat.timeout}. The node's beats may arrive meanwhile, although
 * it gets no reply in time.
 */
public enum SelfFencingState {
  /** The node starts nothing before it has stored a beat without this state. */
  CUT_OFF,
  /** The node gets replies in time again. */
  RECOVERING
}
