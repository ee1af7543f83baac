package dev.handoff.events;

/** A node's role for one group. */
public enum Role {
  ACTIVE,
  STANDBY
}
