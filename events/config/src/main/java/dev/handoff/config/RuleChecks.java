package dev.handoff.config;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Rule;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the comparisons of a location rule that would order numbers as text. Whatever does not
 * parse as a number is text, and as text, 48 is below {@code 5%}.
 */
record RuleChecks(ClusterSpec spec, Problems problems) {

  /** Matches a whole number as a probe publishes it. */
  private static final Pattern PUBLISHED_NUMBER = Pattern.compile("0|[1-9][0-9]*");

  /** Matches a number that quotes, a unit or a separator have turned into text. */
  private static final Pattern NUMBER_AS_TEXT = Pattern.compile("[-+]?[0-9.,]+ ?[%\\p{L}]*");

  /** Returns the conditions of a rule, without the {@code and} and {@code or} that join them. */
  static Stream<Rule> conditionsOf(Rule rule) {
    return switch (rule) {
      case Rule.All all -> all.rules().stream().flatMap(RuleChecks::conditionsOf);
      case Rule.Any any -> any.rules().stream().flatMap(RuleChecks::conditionsOf);
      case Rule.Defined _, Rule.NotDefined _, Rule.Compare _, Rule.Between _ -> Stream.of(rule);
    };
  }

  void check(Rule rule, Place place) {
    for (Rule condition : conditionsOf(rule).toList()) {
      if (condition instanceof Rule.Compare test && test.valueType() != Rule.Type.NUMBER) {
        checkComparison(test, place);
      }
    }
  }

  private void checkComparison(Rule.Compare test, Place place) {
    boolean isEquality = test.operator() == Rule.Operator.EQ || test.operator() == Rule.Operator.NE;
    String name = Problems.quote(test.attribute());
    String value = Problems.quote(test.value());
    if (isNumericProbe(test.attribute())) {
      // Pacemaker tests equality as text, which has the same result for a plain whole number.
      if (!isEquality || !PUBLISHED_NUMBER.matcher(test.value()).matches()) {
        problems.refuse(
            place,
            "probe %s publishes a number, but the rule compares it with the %s %s"
                .formatted(name, test.valueType() == Rule.Type.VERSION ? "version" : "text", value),
            "write the bare number, without a unit, separators or quotes");
      }
    } else if (!isEquality
        && test.valueType() == Rule.Type.STRING
        && NUMBER_AS_TEXT.matcher(test.value()).matches()) {
      problems.warn(
          place,
          "the rule compares %s with %s as text, in which 10 comes before 9; to compare numbers, write them without a unit, separators or quotes"
              .formatted(name, value));
    }
  }

  private boolean isNumericProbe(String attribute) {
    return spec.namedProbes()
        .filter(probe -> probe.name().equals(attribute))
        .anyMatch(
            probe -> !(probe instanceof Probe.Command) || Probe.Command.publishesExitCode(probe));
  }
}
