package dev.handoff.beacon.loop.message;

/** Result of a monitor, start or stop. Details are human-readable. */
public sealed interface TaskResult {

  TaskResult OK = new Ok("");

  /** Returns the error; on success a warning or an empty string. */
  String detail();

  /**
   * The task succeeded.
   *
   * @param detail a warning, for example that the check cannot see a crash; empty: none
   */
  record Ok(String detail) implements TaskResult {}

  /**
   * The task ran and failed.
   *
   * @param removed another program removed the healthy service. It can be restored while its
   *     dependents keep running
   */
  record Failed(String detail, boolean removed) implements TaskResult {

    /** A failure of the service itself. */
    public Failed(String detail) {
      this(detail, false);
    }
  }

  /** The task could not run. This says nothing about the service. */
  record Unknown(String detail) implements TaskResult {}
}
