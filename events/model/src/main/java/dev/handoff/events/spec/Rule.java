package dev.handoff.events.spec;

import java.time.Instant;
import java.util.List;

/**
 * A condition on a node, in Pacemaker's terms: attribute tests and dates, joined by {@code and} and
 * {@code or}. The controller evaluates rules, which are parsed from text such as {@code not defined
 * ping or ping < 1000}.
 */
public sealed interface Rule {

  record Defined(String attribute) implements Rule {}

  record NotDefined(String attribute) implements Rule {}

  /**
   * Compares a node attribute with a value. If the attribute is undefined, the result is false for
   * every operator except {@code NE}.
   */
  record Compare(String attribute, Operator operator, String value, Type valueType)
      implements Rule {}

  /**
   * A rule that is true while {@code from <= now < to}.
   *
   * @param from the start of the period, or {@link Instant#MIN} if it has no start
   * @param to the end of the period, or {@link Instant#MAX} if it has no end
   */
  record Between(Instant from, Instant to) implements Rule {}

  /** A rule that is true if all of its nested rules are true. The list must not be empty. */
  record All(List<Rule> rules) implements Rule {
    public All {
      rules = List.copyOf(rules);
      requireNotEmpty(rules);
    }
  }

  /** A rule that is true if any of its nested rules is true. The list must not be empty. */
  record Any(List<Rule> rules) implements Rule {
    public Any {
      rules = List.copyOf(rules);
      requireNotEmpty(rules);
    }
  }

  private static void requireNotEmpty(List<Rule> rules) {
    if (rules.isEmpty()) {
      throw new IllegalArgumentException("'and' and 'or' need at least one rule");
    }
  }

  /** The operator that compares an attribute with a value. */
  enum Operator {
    LT,
    LTE,
    EQ,
    NE,
    GTE,
    GT
  }

  /** The type as which the attribute and the value are parsed for a comparison. */
  enum Type {
    STRING,
    NUMBER,
    VERSION
  }
}
