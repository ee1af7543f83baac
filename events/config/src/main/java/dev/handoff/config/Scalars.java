package dev.handoff.config;

import dev.handoff.events.spec.Score;
import dev.handoff.events.text.Durations;
import dev.handoff.events.text.Kebab;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Converts YAML scalars to the spec's values. The type of a plain scalar (string, number, boolean,
 * null) follows the core schema of YAML 1.2, as in editors: {@code on}, {@code no} and {@code 1:30}
 * are strings.
 *
 * <p>After reporting an error, a method returns a placeholder, such as empty text, zero or the
 * first choice, so that reading can continue. Placeholders reach the validators but never a valid
 * result, because a file with errors is rejected.
 */
final class Scalars {

  private static final Pattern NULL = Pattern.compile("~|null|Null|NULL|");
  private static final Pattern BOOLEAN = Pattern.compile("true|True|TRUE|false|False|FALSE");
  private static final Pattern INTEGER = Pattern.compile("[-+]?[0-9]+");
  private static final Pattern NUMBER =
      Pattern.compile(
          "[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?"
              + "|0o[0-7]+|0x[0-9a-fA-F]+|[-+]?(\\.inf|\\.Inf|\\.INF)|\\.nan|\\.NaN|\\.NAN");

  private final Problems problems;

  Scalars(Problems problems) {
    this.problems = problems;
  }

  static boolean isNull(Node node) {
    return node instanceof ScalarNode s && s.isPlain() && NULL.matcher(s.getValue()).matches();
  }

  /** Reads a string of the given format. An unquoted number or boolean is reported as an error. */
  String readText(Node node, String label, Formats format) {
    String value = readScalarValue(node, label, format.describeAllowedValues());
    if (value == null) {
      return "";
    }
    if (isUnquotedAndMatches(node, NUMBER) || isUnquotedAndMatches(node, BOOLEAN)) {
      String message = label + " is a number or boolean: " + value;
      problems.add(Place.of(node), message, "put it in quotes if it is meant as text");
      return "";
    }
    if (!format.matches(value)) {
      problems.add(
          Place.of(node),
          label + " cannot be " + Problems.quote(value),
          format.describeAllowedValues());
      return "";
    }
    return value;
  }

  /**
   * Reads any scalar as a string, even an unquoted number. This suits command arguments and the
   * values of variables and attributes.
   */
  String readScalarText(Node node, String label) {
    String value = readScalarValue(node, label, "text or a number");
    return value == null ? "" : value;
  }

  Duration readDuration(Node node, String label, Duration min, Duration max) {
    String value = readScalarValue(node, label, Durations.ALLOWED);
    if (value == null) {
      return Duration.ZERO;
    }
    Duration duration = Durations.parse(value);
    if (duration == null) {
      boolean lacksUnit = INTEGER.matcher(value).matches();
      String message =
          lacksUnit
              ? label + " has no unit: " + value
              : label + describeTypeMismatch("duration", value);
      problems.add(Place.of(node), message, Durations.ALLOWED);
      return Duration.ZERO;
    }
    if (duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
      problems.add(Place.of(node), label + " cannot be " + value, describeRange(min, max));
      return Duration.ZERO;
    }
    return duration;
  }

  int readInteger(Node node, String label, int min, int max) {
    String range = describeRange(min, max);
    String value = readScalarValue(node, label, range);
    if (value == null) {
      return min;
    }
    if (!isUnquotedAndMatches(node, INTEGER)) {
      String message = label + describeTypeMismatch("whole number", value);
      problems.add(Place.of(node), message + blameQuotes(node, INTEGER), range);
      return min;
    }
    Long number = parseLongOrNull(value);
    if (number == null || number < min || number > max) {
      problems.add(Place.of(node), label + " cannot be " + Problems.quote(value), range);
      return min;
    }
    return number.intValue();
  }

  Score readScore(Node node, String label) {
    String range = describeRange(Score.MINUS_INFINITY);
    String value = readScalarValue(node, label, range);
    if (value == null) {
      return Score.ZERO;
    }
    Score score =
        switch (value) {
          case "INFINITY", "+INFINITY" -> Score.INFINITY;
          case "-INFINITY" -> Score.MINUS_INFINITY;
          default -> isUnquotedAndMatches(node, INTEGER) ? parseNumericScore(value) : null;
        };
    if (score == null) {
      String message = label + " cannot be " + Problems.quote(value);
      problems.add(Place.of(node), message + blameQuotes(node, INTEGER), range);
      return Score.ZERO;
    }
    return score;
  }

  static String describeRange(Duration min, Duration max) {
    return "from " + Durations.format(min) + " to " + Durations.format(max);
  }

  static String describeRange(int min, int max) {
    return "a whole number from " + min + " to " + max;
  }

  static String describeRange(Score min) {
    return min.isMinusInfinity()
        ? "a whole number from -1000000 to 1000000, INFINITY or -INFINITY"
        : "a whole number from " + min + " to 1000000 or INFINITY";
  }

  boolean readBoolean(Node node, String label) {
    String value = readScalarValue(node, label, "true or false");
    if (value != null && !isUnquotedAndMatches(node, BOOLEAN)) {
      String message = label + " cannot be " + Problems.quote(value);
      problems.add(Place.of(node), message + blameQuotes(node, BOOLEAN), "true or false");
    }
    return value != null && value.equalsIgnoreCase("true");
  }

  <E extends Enum<E>> E readEnum(Node node, String label, Class<E> type) {
    List<E> constants = Arrays.asList(type.getEnumConstants());
    List<String> names = constants.stream().map(Kebab::of).toList();
    String value = readOneOf(node, label, names);
    return constants.get(value == null ? 0 : names.indexOf(value));
  }

  /**
   * Reads a value that must be one of the given choices. For any other value, reports a problem and
   * returns null.
   */
  @Nullable String readOneOf(Node node, String label, Collection<String> choices) {
    String value = readScalarValue(node, label, "one of " + String.join(", ", choices));
    if (value == null || choices.contains(value)) {
      return value;
    }
    problems.add(
        Place.of(node),
        label + " cannot be " + Problems.quote(value),
        Suggestion.describeAlternatives(value, choices));
    return null;
  }

  @Nullable String readScalarValue(Node node, String label, String hint) {
    if (!(node instanceof ScalarNode scalar)) {
      problems.add(Place.of(node), label + " is " + describeNodeType(node), hint);
      return null;
    }
    if (isNull(node)) {
      problems.add(Place.of(node), label + " is empty", hint);
      return null;
    }
    if (!scalar.getTag().startsWith(Tag.PREFIX)) {
      String message = label + " carries the tag " + Problems.quote(scalar.getTag().getValue());
      problems.add(Place.of(node), message, "a spec has no tags");
      return null;
    }
    return scalar.getValue();
  }

  /** Describes the type of a YAML node for an error message, for example "a list". */
  static String describeNodeType(Node node) {
    if (isNull(node)) {
      return "empty";
    }
    return switch (node.getNodeId()) {
      case scalar -> "a single value";
      case sequence -> node.getTag().equals(Tag.SEQ) ? "a list" : "a tagged list";
      case mapping -> node.getTag().equals(Tag.MAP) ? "a mapping" : "a tagged mapping";
      case anchor -> "an alias";
    };
  }

  private static String describeTypeMismatch(String expectedType, String value) {
    return " is not a " + expectedType + ": " + Problems.quote(value);
  }

  /** Returns an addition to a message if the value would have its type without its quotes. */
  private static String blameQuotes(Node node, Pattern type) {
    return node instanceof ScalarNode scalar
            && !scalar.isPlain()
            && type.matcher(scalar.getValue()).matches()
        ? " (the quotes make it text: remove them)"
        : "";
  }

  private static boolean isUnquotedAndMatches(Node node, Pattern pattern) {
    return node instanceof ScalarNode scalar
        && scalar.getScalarStyle() == ScalarStyle.PLAIN
        && pattern.matcher(scalar.getValue()).matches();
  }

  private static @Nullable Score parseNumericScore(String digits) {
    Long number = parseLongOrNull(digits);
    return number == null || Math.abs(number) > Score.INFINITY.value() ? null : Score.of(number);
  }

  private static @Nullable Long parseLongOrNull(String digits) {
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException e) {
      // Treat an overflow as invalid, because the number is outside every allowed range.
      return null;
    }
  }
}
