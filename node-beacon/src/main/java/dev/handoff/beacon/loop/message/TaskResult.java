package dev.handoff.beacon.loop.message;

import dev.handoff.events.text.Durations;
import java.time.Duration;

/** Result of a monitor, start or stop. Details are human-readable. */
public sealed interface TaskResult {

  TaskResult OK = new Ok("");

  /** The result of a check that has not passed yet since a deliberate restart from outside. */
  TaskResult RESTARTING = new Unknown("is being restarted outside the cluster");

  /** Returns the error; on success a warning or an empty string. */
  String detail();

  /** Returns the failure of a check that has not ended within its monitor's timeout. */
  static TaskResult timedOut(Duration timeout) {
    return Failed.needingRestart("no answer within its timeout of " + Durations.format(timeout));
  }

  /**
   * The task succeeded.
   *
   * @param detail a warning, for example that the check cannot see a crash; empty: none
   */
  record Ok(String detail) implements TaskResult {}

  /** The task ran and failed. */
  record Failed(String detail, Recovery recovery) implements TaskResult {
    /** Returns a failure from which the service recovers by a restart. */
    public static Failed needingRestart(String detail) {
      return new Failed(detail, Recovery.RESTART);
    }
  }

  /** How a service is brought back after a failed check. */
  enum Recovery {
    /** It is stopped and started. */
    RESTART,
    /** Another program removed it, so it is restored while its dependents keep running. */
    RESTORE,
    /** Its supervisor is already starting it, so it is not stopped first. */
    AWAIT_START
  }

  /** The task could not run. This says nothing about the service. */
  record Unknown(String detail) implements TaskResult {}
}
