package dev.handoff.config;

import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Regular expressions that a spec may hold. */
final class Expressions {

  /** The allowed values, for error messages. */
  static final String ALLOWED =
      "a Java regular expression of at most 1000 characters, for example (?i)</ " + "*html *>";

  private static final int MAX_LENGTH = 1000;

  private Expressions() {}

  /** Validates an expression before it reaches a node. Returns the error, or null. */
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
