package dev.handoff.events;

/** What a node is to do with the exclusive services of one group. */
public enum Role {
  /** Run the services. This counts only together with the plan that the orders name. */
  ACTIVE,
  /** Stop the services. */
  BACKUP,
  /** Start nothing and stop nothing. This is also the role for a group without an order. */
  LEAVE
}
