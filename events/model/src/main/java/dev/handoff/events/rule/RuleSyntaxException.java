package dev.handoff.events.rule;

/** A syntax error in a rule, with its position. It never leaves this package. */
final class RuleSyntaxException extends Exception {

  private final int index;
  private final String problem;
  private final String hint;

  RuleSyntaxException(int index, String problem, String hint) {
    super(problem + " at " + index);
    this.index = index;
    this.problem = problem;
    this.hint = hint;
  }

  int index() {
    return index;
  }

  String problem() {
    return problem;
  }

  String hint() {
    return hint;
  }
}
