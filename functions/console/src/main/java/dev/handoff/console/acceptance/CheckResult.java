package dev.handoff.console.acceptance;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The outcome of a check.
 *
 * @param detail what was seen, or what a person has to do
 */
public record CheckResult(AcceptanceCheck check, Outcome outcome, String detail) {

  /** What a check can come to. */
  public enum Outcome {
    PASSED,
    FAILED,
    /** It passed, on stand-ins for the cloud. */
    SIMULATED,
    /** It was not made; the detail says why. */
    NOT_CHECKED,
    /** Only a person can see it. */
    FOR_A_PERSON
  }

  /** The outcome of {@code handoff doctor}; a warning is not a failure. */
  public static CheckResult ofDoctor(List<dev.handoff.console.doctor.Check> found) {
    String failures =
        found.stream()
            .filter(check -> check.outcome() == dev.handoff.console.doctor.Check.Outcome.FAIL)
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
