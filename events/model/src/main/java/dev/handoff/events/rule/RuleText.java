package dev.handoff.events.rule;

import dev.handoff.events.spec.Rule;
import dev.handoff.events.text.PlainText;

/**
 * Parses and formats location rules. The syntax is close to that of {@code pcs constraint location
 * … rule}.
 *
 * <pre>{@code
 * rule       = all {"or" all}
 * all        = test {"and" test}
 * test       = "(" rule ")" | presence | comparison | date
 * presence   = ["not"] "defined" attribute | "not_defined" attribute
 * comparison = attribute operator [type] value
 * operator   = "<" | "<=" | "=" | "==" | "!=" | ">" | ">=" | "lt" | "lte" | "eq" | "ne" | "gt" | "gte"
 * type       = "number" | "integer" | "version" | "string"
 * date       = "date" ("<" | "<=" | ">" | ">=") instant | "date" "in_range" instant "to" instant
 * }</pre>
 *
 * <p>{@code and} binds tighter than {@code or}. A value without an explicit type is a number if it
 * is a bare decimal ({@code 1000}, {@code -1.5}), a version if it is bare and has two dots or more
 * ({@code 10.2.1}), and otherwise, or in quotes, a string. An instant has a date, a time and a
 * zone: {@code 2026-12-01T00:00:00Z}. A range includes its first instant and not its last. Keywords
 * and words with spaces are written in single or double quotes, where a backslash escapes the next
 * character.
 */
public final class RuleText {

  private static final int MAX_MESSAGE_LENGTH = 500;

  private RuleText() {}

  /** The result of parsing a rule. */
  public sealed interface Result {}

  /** The result for a text that was parsed successfully. */
  public record Read(Rule rule) implements Result {}

  /**
   * The result for a text that has a syntax error.
   *
   * @param index the position of the error, from zero to the text's length
   */
  public record Refused(int index, String problem, String hint) implements Result {
    public Refused {
      problem = PlainText.line(problem, MAX_MESSAGE_LENGTH);
      hint = PlainText.line(hint, MAX_MESSAGE_LENGTH);
    }
  }

  /**
   * Parses a rule, and returns either the rule or the syntax error. The result does not depend on
   * the machine's locale or time zone.
   */
  public static Result read(String text) {
    try {
      return new Read(new RuleParser(RuleLexer.tokenize(text)).parseRule());
    } catch (RuleSyntaxException e) {
      return new Refused(e.index(), e.problem(), e.hint());
    }
  }

  /**
   * Formats a rule as text that {@link #read} parses back into the same rule.
   *
   * @throws IllegalArgumentException if the syntax cannot express an attribute or value
   */
  public static String write(Rule rule) {
    return RuleWriter.write(rule);
  }
}
