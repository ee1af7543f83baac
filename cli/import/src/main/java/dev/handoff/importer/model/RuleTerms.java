package dev.handoff.importer.model;

import static dev.handoff.events.spec.Rule.Operator.GT;
import static dev.handoff.events.spec.Rule.Operator.GTE;
import static dev.handoff.events.spec.Rule.Operator.LT;
import static dev.handoff.events.spec.Rule.Operator.LTE;

import dev.handoff.events.spec.Rule;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/** Parses the tests in Pacemaker's rules and applies its defaults. */
public final class RuleTerms {

  private final int line;
  private final @Nullable ZoneId zone;

  /** Creates a parser for the tests on this line. */
  public RuleTerms(int line) {
    this(line, null);
  }

  /**
   * Creates a parser that reads dates without an offset in this zone. With null it refuses them.
   */
  public RuleTerms(int line, @Nullable ZoneId zone) {
    this.line = line;
    this.zone = zone;
  }

  /** Parses {@code defined} and {@code not_defined}; returns null for other operations. */
  public @Nullable Rule parsePresenceCondition(String operation, String attribute) {
    return switch (operation.toLowerCase(Locale.ROOT)) {
      case "defined" -> new Rule.Defined(attribute);
      case "not_defined" -> new Rule.NotDefined(attribute);
      default -> null;
    };
  }

  /**
   * Parses a comparison.
   *
   * @param type null means string for equality tests, otherwise number
   * @throws MalformedConfigurationException if the operation or the type is unknown
   * @throws UnsupportedFeatureException if the value is empty
   */
  public Rule parseComparison(
      String attribute, String operation, @Nullable String type, String value)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    Rule.Operator operator = parseOperator(operation);
    boolean equality = operator == Rule.Operator.EQ || operator == Rule.Operator.NE;
    String typeName =
        type == null ? (equality ? "string" : "number") : type.toLowerCase(Locale.ROOT);
    Rule.Type valueType =
        switch (typeName) {
          case "string" -> Rule.Type.STRING;
          case "number", "integer" ->
              // Pacemaker compares a value as text unless it begins with a number.
              value.matches("\\s*[+-]?\\.?[0-9].*") ? Rule.Type.NUMBER : Rule.Type.STRING;
          case "version" -> Rule.Type.VERSION;
          default ->
              throw new MalformedConfigurationException(
                  line, 0, "'" + type + "' is not a type of a rule");
        };
    if (value.isEmpty()) {
      throw new UnsupportedFeatureException(
          "a comparison of " + attribute + " with an empty value");
    }
    Matcher integerMatch = Values.INTEGER.matcher(value);
    return typeName.equals("integer") && integerMatch.matches()
        ? integerComparison(attribute, operator, Long.parseLong(integerMatch.group(1)))
        : new Rule.Compare(attribute, operator, value, valueType);
  }

  /** The type {@code integer} drops fractions, so each whole number stands for a range. */
  private static Rule integerComparison(String attribute, Rule.Operator operator, long value) {
    return switch (operator) {
      case LT ->
          value > 0
              ? numericComparison(attribute, LT, value)
              : numericComparison(attribute, LTE, value - 1);
      case GTE ->
          value > 0
              ? numericComparison(attribute, GTE, value)
              : numericComparison(attribute, GT, value - 1);
      case LTE -> integerComparison(attribute, LT, value + 1);
      case GT -> integerComparison(attribute, GTE, value + 1);
      case EQ ->
          new Rule.All(
              List.of(
                  integerComparison(attribute, GTE, value),
                  integerComparison(attribute, LTE, value)));
      case NE ->
          new Rule.Any(
              List.of(
                  new Rule.NotDefined(attribute),
                  integerComparison(attribute, LT, value),
                  integerComparison(attribute, GT, value)));
    };
  }

  private static Rule numericComparison(String attribute, Rule.Operator operator, long value) {
    return new Rule.Compare(attribute, operator, Long.toString(value), Rule.Type.NUMBER);
  }

  private Rule.Operator parseOperator(String operation) throws MalformedConfigurationException {
    for (Rule.Operator operator : Rule.Operator.values()) {
      if (operator.name().equalsIgnoreCase(operation)) {
        return operator;
      }
    }
    throw new MalformedConfigurationException(
        line, 0, "'" + operation + "' is not an operation of a rule");
  }

  /**
   * Parses a date test. Pacemaker counts whole seconds, and ranges are inclusive.
   *
   * @throws MalformedConfigurationException if the start or the end is not a date
   * @throws UnsupportedFeatureException if the operation is not a {@code gt}, {@code lt} or {@code
   *     in_range} with its date, or the time zone of a date is unknown
   */
  public Rule parseDateCondition(String operation, @Nullable String start, @Nullable String end)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    String lower = operation.toLowerCase(Locale.ROOT);
    Instant from = start == null || lower.equals("lt") ? Instant.MIN : parseInstant(start);
    Instant to = end == null || lower.equals("gt") ? Instant.MAX : parseInstant(end);
    if (lower.equals("gt") && !from.equals(Instant.MIN)) {
      return new Rule.Between(from.plusSeconds(1), Instant.MAX);
    } else if (lower.equals("lt") && !to.equals(Instant.MAX)) {
      return new Rule.Between(Instant.MIN, to);
    } else if (lower.equals("in_range") && !(start == null && end == null)) {
      return new Rule.Between(from, end == null ? to : to.plusSeconds(1));
    }
    throw new UnsupportedFeatureException("the date operation '" + operation + "'");
  }

  private Instant parseInstant(String text)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    String iso = text.strip().replaceFirst("^([^T ]+) +", "$1T").replace(" ", "");
    try {
      if (iso.matches("[^T]*T.*[Z+-].*")) {
        return OffsetDateTime.parse(normalizeUtcOffset(iso)).toInstant();
      }
      LocalDateTime local = LocalDateTime.parse(iso.contains("T") ? iso : iso + "T00:00");
      if (zone == null) {
        throw new UnsupportedFeatureException("a date without a time zone: " + text);
      }
      return local.atZone(zone).toInstant();
    } catch (DateTimeException e) {
      throw new MalformedConfigurationException(line, 0, "'" + text + "' is not a date");
    }
  }

  /** Pacemaker writes {@code +0900} as well as {@code +09:00}. */
  private static String normalizeUtcOffset(String timestamp) {
    return timestamp
        .replaceFirst("([+-]\\d{2})(\\d{2})$", "$1:$2")
        .replaceFirst("([+-]\\d{2})$", "$1:00");
  }

  /**
   * Combines the tests by {@code boolean-op}.
   *
   * @throws MalformedConfigurationException if there is no test
   */
  public Rule combineConditions(List<Rule> conditions, String booleanOp)
      throws MalformedConfigurationException {
    if (conditions.isEmpty()) {
      throw new MalformedConfigurationException(line, 0, "a rule without a test");
    }
    if (conditions.size() == 1) {
      return conditions.getFirst();
    }
    return booleanOp.equalsIgnoreCase("or") ? new Rule.Any(conditions) : new Rule.All(conditions);
  }
}
