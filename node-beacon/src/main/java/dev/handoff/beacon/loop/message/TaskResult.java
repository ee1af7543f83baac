package dev.handoff.beacon.loop.message;

import dev.handoff.events.text.Durations;
import java.time.Duration;

/** Result of a monitor, start or stop. Details are human-readable. */
public sealed interface TaskResult {

  TaskResult OK = new Ok("");

  /**
   * The result of a check while the service is being restarted deliberately outside Handoff. It
   * applies until the check passes again.
   */
  TaskResult RESTARTING = new Unknown("is being restarted outside the cluster");

  /** Returns the error message. If the task succeeded, returns a warning or an empty string. */
  String detail();

  /** Returns the failure of a check that has not ended within its monitor's timeout. */
  static TaskResult timedOut(Duration timeout) {
    return Failed.of("no answer within its timeout of " + Durations.format(timeout));
  }

  /**
   * The task succeeded.
   *
   * @param detail a warning, for example that the check cannot detect a crash, or an empty string
   *     if there is no warning
   */
  record Ok(String detail) implements TaskResult {}

  /** The task ran and failed. */
  record Failed(String detail, Recovery recovery) implements TaskResult {
    /** Returns a failure with the default recovery, which is a restart. */
    public static Failed of(String detail) {
      return new Failed(detail, Recovery.RESTART);
    }
  }

  /** How a service is brought back after a failed check. */
  enum Recovery {
    /** The beacon stops the service and starts it again. */
    RESTART,
    /**
     * The beacon restores an address that another program removed. The services that depend on the
     * address keep running.
     */
    RESTORE,
    /**
     * The beacon waits for the service to come up without stopping it first, because a supervisor
     * such as systemd is already starting it.
     */
    AWAIT_START
  }

  /** The task could not run, so the state of the service is unknown. */
  record Unknown(String detail) implements TaskResult {}
}
