package dev.handoff.tools.acceptance;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The outcome of a check.
 *
 * @param detail the observation, or the manual step to take
 */
public record CheckResult(AcceptanceCheck check, Outcome outcome, String detail) {

  /** The possible outcomes. */
  public enum Outcome {
    PASSED,
    FAILED,
    /** Skipped. The detail gives the reason. */
    NOT_CHECKED,
    /** Needs a manual check. */
    FOR_A_PERSON
  }

  /** Summarizes {@code handoff doctor}. A warning is not a failure. */
  public static CheckResult ofDoctor(List<dev.handoff.commands.doctor.Check> found) {
    String failures =
        found.stream()
            .filter(check -> check.outcome() == dev.handoff.commands.doctor.Check.Outcome.FAIL)
            .map(check -> check.area() + ": " + check.found())
            .collect(Collectors.joining("; "));
    return failures.isEmpty()
        ? new CheckResult(
            AcceptanceCheck.DOCTOR, Outcome.PASSED, found.size() + " checks without a failure")
        : failed(AcceptanceCheck.DOCTOR, failures);
  }

  static CheckResult failed(AcceptanceCheck check, String detail) {
    return new CheckResult(check, Outcome.FAILED, detail);
  }
}
