package dev.handoff.events.rule;

import dev.handoff.events.spec.Rule;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Formats rules in the syntax that {@link RuleText} parses. */
final class RuleWriter {

  private RuleWriter() {}

  static String write(Rule rule) {
    return switch (rule) {
      case Rule.Defined test -> "defined " + formatAttribute(test.attribute());
      case Rule.NotDefined test -> "not defined " + formatAttribute(test.attribute());
      case Rule.Compare test ->
          formatAttribute(test.attribute())
              + " "
              + formatOperator(test.operator())
              + " "
              + formatValue(test);
      case Rule.Between test -> formatDateCondition(test);
      case Rule.All all -> joinRules(all.rules(), " and ", true);
      case Rule.Any any -> joinRules(any.rules(), " or ", false);
    };
  }

  /**
   * Formats the rules, and joins them with the separator. Nested expressions get parentheses,
   * except for an {@code and} within an {@code or}.
   */
  private static String joinRules(List<Rule> rules, String separator, boolean insideAnd) {
    return rules.stream()
        .map(rule -> needsParentheses(rule, insideAnd) ? "(" + write(rule) + ")" : write(rule))
        .collect(Collectors.joining(separator));
  }

  private static boolean needsParentheses(Rule rule, boolean insideAnd) {
    return rule instanceof Rule.Any || (insideAnd && rule instanceof Rule.All);
  }

  private static String formatAttribute(String name) {
    if (!RuleParser.ATTRIBUTE.matcher(name).matches()) {
      throw new IllegalArgumentException("no node attribute can be called '" + name + "'");
    }
    return RuleParser.isKeyword(name) ? "\"" + name + "\"" : name;
  }

  private static String formatOperator(Rule.Operator operator) {
    return switch (operator) {
      case LT -> "<";
      case LTE -> "<=";
      case EQ -> "=";
      case NE -> "!=";
      case GTE -> ">=";
      case GT -> ">";
    };
  }

  private static String formatValue(Rule.Compare comparison) {
    String value = comparison.value();
    boolean number = RuleParser.NUMBER.matcher(value).matches();
    return switch (comparison.valueType()) {
      case NUMBER -> requireValueOfType(number, value, "number");
      case VERSION -> {
        requireValueOfType(RuleParser.VERSION.matcher(value).matches(), value, "version");
        yield RuleParser.UNAMBIGUOUS_VERSION.matcher(value).matches() ? value : "version " + value;
      }
      case STRING -> number || !canBeUnquoted(value) ? quoteAndEscape(value) : value;
    };
  }

  private static String requireValueOfType(boolean matchesType, String value, String type) {
    if (!matchesType) {
      throw new IllegalArgumentException("'" + value + "' is not a " + type);
    }
    return value;
  }

  private static boolean canBeUnquoted(String value) {
    return !value.isEmpty()
        && value.chars().allMatch(c -> RuleLexer.isWordChar((char) c))
        && !RuleParser.isKeyword(value)
        && !RuleParser.UNAMBIGUOUS_VERSION.matcher(value).matches();
  }

  private static String quoteAndEscape(String value) {
    return "\"" + value.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }

  private static String formatDateCondition(Rule.Between range) {
    boolean noStart = range.from().equals(Instant.MIN);
    boolean noEnd = range.to().equals(Instant.MAX);
    if (noStart && !noEnd) {
      return "date < " + range.to();
    } else if (noEnd && !noStart) {
      return "date >= " + range.from();
    }
    return "date in_range " + range.from() + " to " + range.to();
  }
}
