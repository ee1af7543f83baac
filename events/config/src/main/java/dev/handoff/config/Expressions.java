package dev.handoff.config;

import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Validates the regular expressions in a spec. */
final class Expressions {

  /** The allowed values, for error messages. */
  static final String ALLOWED =
      "a Java regular expression of at most 1000 characters, for example (?i)</ " + "*html *>";

  private static final int MAX_LENGTH = 1000;

  private Expressions() {}

  /**
   * Returns an error message if the regular expression is too long or does not compile, or null if
   * it is valid. This catches the mistake before the expression reaches a node.
   */
  static @Nullable String validationError(String expression) {
    if (expression.length() > MAX_LENGTH) {
      return "a regular expression of " + expression.length() + " characters";
    }
    try {
      Pattern.compile(expression);
      return null;
    } catch (PatternSyntaxException e) {
      String where = e.getIndex() < 0 ? "" : " at character " + (e.getIndex() + 1);
      return Problems.quote(expression)
          + " is not a regular expression: "
          + Problems.quote(e.getDescription()).replace("'", "")
          + where;
    } catch (StackOverflowError e) {
      return Problems.quote(expression) + " is a regular expression that is nested too deeply";
    }
  }
}
