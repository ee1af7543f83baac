package dev.handoff.lab.scenario;

/**
 * Result of a step.
 *
 * @param message the observed state
 */
record StepResult(boolean isMet, String message) {

  static StepResult met(String message) {
    return new StepResult(true, message);
  }

  static StepResult notMet(String message) {
    return new StepResult(false, message);
  }
}
