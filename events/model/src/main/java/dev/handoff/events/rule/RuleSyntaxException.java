package dev.handoff.events.rule;

/** A syntax error in a rule, with its position. It never leaves this package. */
final class RuleSyntaxException extends Exception {

  private final int index;
  private final String wrong;
  private final String allowed;

  RuleSyntaxException(int index, String wrong, String allowed) {
    super(wrong + " at " + index);
    this.index = index;
    this.wrong = wrong;
    this.allowed = allowed;
  }

  int index() {
    return index;
  }

  String wrong() {
    return wrong;
  }

  String allowed() {
    return allowed;
  }
}
