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

/**
 * Converts the conditions of Pacemaker rules into {@link Rule} objects, applying Pacemaker's
 * defaults.
 */
public final class RuleTerms {

  private final int line;
  private final @Nullable ZoneId zone;

  /** Creates a parser whose error messages refer to the given line. */
  public RuleTerms(int line) {
    this(line, null);
  }

  /**
   * Creates a parser whose error messages refer to the given line.
   *
   * @param zone the time zone for dates without a UTC offset, or null to reject such dates
   */
  public RuleTerms(int line, @Nullable ZoneId zone) {
    this.line = line;
    this.zone = zone;
  }

  /**
   * Returns the rule for a {@code defined} or {@code not_defined} condition, or null for any other
   * operation.
   */
  public @Nullable Rule parsePresenceCondition(String operation, String attribute) {
    return switch (operation.toLowerCase(Locale.ROOT)) {
      case "defined" -> new Rule.Defined(attribute);
      case "not_defined" -> new Rule.NotDefined(attribute);
      default -> null;
    };
  }

  /**
   * Returns the rule that compares a node attribute with a value.
   *
   * @param type the type of the comparison, or null for the default, which is string for {@code eq}
   *     and {@code ne}, and number for the other operations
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
              // Compare as text if the value does not start with a number, as Pacemaker does.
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

  /**
   * Returns a numeric rule that is equivalent to a Pacemaker comparison of type {@code integer}.
   * Pacemaker drops the attribute's fraction, so, for example, "equals 2" becomes "at least 2 and
   * less than 3".
   */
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
   * Returns the rule for a date condition. As in Pacemaker, times are compared in whole seconds,
   * and a range includes both ends.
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

  /**
   * Returns the timestamp with its UTC offset in the form {@code +09:00}, because Pacemaker also
   * writes {@code +0900}.
   */
  private static String normalizeUtcOffset(String timestamp) {
    return timestamp
        .replaceFirst("([+-]\\d{2})(\\d{2})$", "$1:$2")
        .replaceFirst("([+-]\\d{2})$", "$1:00");
  }

  /**
   * Combines conditions into one rule, with OR if Pacemaker's {@code boolean-op} is "or", and
   * otherwise with AND.
   *
   * @throws MalformedConfigurationException if the list of conditions is empty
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
