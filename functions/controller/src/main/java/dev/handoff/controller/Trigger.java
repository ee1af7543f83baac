package dev.handoff.controller;

/** What started an evaluation. A trigger carries no other information. */
public enum Trigger {
  /** The schedule: also asks the cloud where the addresses are. */
  SCHEDULE,
  /** An urgent beat, or a report of missed beats. */
  BEAT,
  /** An operator's command has just been stored. */
  OPERATOR
}
