package dev.handoff.lab.scenario;

/**
 * What came of a step.
 *
 * @param words what was seen
 */
record StepResult(boolean isMet, String words) {

  static StepResult met(String words) {
    return new StepResult(true, words);
  }

  static StepResult notMet(String words) {
    return new StepResult(false, words);
  }
}
