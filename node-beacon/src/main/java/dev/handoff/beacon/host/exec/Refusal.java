package dev.handoff.beacon.host.exec;

/** The reason why this machine does not run a program. */
public sealed interface Refusal {

  /** Returns the reason as a message for the operator. */
  String reason();

  /**
   * The program or its interpreter does not exist. It may exist by the time of a start, because it
   * may be on a file system that only the group's owner mounts.
   */
  record MissingProgram(String reason) implements Refusal {}

  /**
   * The allow list forbids the program, it is not executable, a user other than root may be able to
   * modify it, or a secret file that it needs cannot be used.
   */
  record Forbidden(String reason) implements Refusal {}
}
