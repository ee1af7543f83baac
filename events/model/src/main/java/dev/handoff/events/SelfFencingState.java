package dev.handoff.events;

/**
 * The state of a node that has fenced itself. The node reports this state until it has been back in
 * contact with the store for {@code heartbeat.timeout}. The controller can see the state because
 * heartbeats may reach the store even when the replies do not reach the node in time.
 */
public enum SelfFencingState {
  /**
   * The node gets no timely replies from the store. It starts no service until it has stored a
   * heartbeat that no longer reports this state.
   */
  CUT_OFF,
  /** The node is getting timely replies from the store again. */
  RECOVERING
}
