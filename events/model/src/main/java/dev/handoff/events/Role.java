package dev.handoff.events;

/** The action that an order requires from a node for the exclusive services of one group. */
public enum Role {
  /** Run the services. The node obeys only once it has the plan version that the orders specify. */
  ACTIVE,
  /** Stop the services. */
  BACKUP,
  /** Start nothing and stop nothing. This is also the role for a group without an order. */
  LEAVE
}
