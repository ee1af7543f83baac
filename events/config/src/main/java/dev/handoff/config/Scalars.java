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
 * <p>After reporting an error, every method returns a value that causes no further errors: empty
 * text, zero, or the first choice. Such a value never leaves the reader.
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

  /** Reads a string of a given form. A number or boolean must be quoted to count as one. */
  String text(Node node, String what, Formats form) {
    String value = scalarValue(node, what, form.allowed());
    if (value == null) {
      return "";
    }
    if (isPlain(node, NUMBER) || isPlain(node, BOOLEAN)) {
      String quotes = what + " is a number or boolean: " + value;
      problems.add(Place.of(node), quotes, "put it in quotes if it is meant as text");
      return "";
    }
    if (!form.matches(value)) {
      problems.add(Place.of(node), what + " cannot be " + Problems.quoted(value), form.allowed());
      return "";
    }
    return value;
  }

  /** A text that may look like a number: an argument, the value of a variable or an attribute. */
  String argument(Node node, String what) {
    String value = scalarValue(node, what, "text or a number");
    return value == null ? "" : value;
  }

  Duration duration(Node node, String what, Duration min, Duration max) {
    String value = scalarValue(node, what, Durations.ALLOWED);
    if (value == null) {
      return Duration.ZERO;
    }
    Duration duration = Durations.parse(value);
    if (duration == null) {
      boolean bare = INTEGER.matcher(value).matches();
      String wrong = bare ? what + " has no unit: " + value : what + notA("duration", value);
      problems.add(Place.of(node), wrong, Durations.ALLOWED);
      return Duration.ZERO;
    }
    if (duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
      problems.add(Place.of(node), what + " cannot be " + value, range(min, max));
      return Duration.ZERO;
    }
    return duration;
  }

  int integer(Node node, String what, int min, int max) {
    String range = range(min, max);
    String value = scalarValue(node, what, range);
    if (value == null) {
      return min;
    }
    if (!isPlain(node, INTEGER)) {
      problems.add(Place.of(node), what + notA("whole number", value), range);
      return min;
    }
    Long number = parsed(value);
    if (number == null || number < min || number > max) {
      problems.add(Place.of(node), what + " cannot be " + Problems.quoted(value), range);
      return min;
    }
    return number.intValue();
  }

  Score score(Node node, String what) {
    String range = range(Score.MINUS_INFINITY);
    String value = scalarValue(node, what, range);
    if (value == null) {
      return Score.ZERO;
    }
    Score score =
        switch (value) {
          case "INFINITY", "+INFINITY" -> Score.INFINITY;
          case "-INFINITY" -> Score.MINUS_INFINITY;
          default -> isPlain(node, INTEGER) ? finite(value) : null;
        };
    if (score == null) {
      problems.add(Place.of(node), what + " cannot be " + Problems.quoted(value), range);
      return Score.ZERO;
    }
    return score;
  }

  static String range(Duration min, Duration max) {
    return "from " + Durations.format(min) + " to " + Durations.format(max);
  }

  static String range(int min, int max) {
    return "a whole number from " + min + " to " + max;
  }

  static String range(Score min) {
    return min.isMinusInfinity()
        ? "a whole number from -1000000 to 1000000, INFINITY or -INFINITY"
        : "a whole number from " + min + " to 1000000 or INFINITY";
  }

  boolean bool(Node node, String what) {
    String value = scalarValue(node, what, "true or false");
    if (value != null && !isPlain(node, BOOLEAN)) {
      problems.add(Place.of(node), what + " cannot be " + Problems.quoted(value), "true or false");
    }
    return value != null && value.equalsIgnoreCase("true");
  }

  <E extends Enum<E>> E choice(Node node, String what, Class<E> type) {
    List<E> constants = Arrays.asList(type.getEnumConstants());
    List<String> names = constants.stream().map(Kebab::of).toList();
    String value = choice(node, what, names);
    return constants.get(value == null ? 0 : names.indexOf(value));
  }

  /** One of the words, or null after a problem. */
  @Nullable String choice(Node node, String what, Collection<String> choices) {
    String value = scalarValue(node, what, "one of " + String.join(", ", choices));
    if (value == null || choices.contains(value)) {
      return value;
    }
    problems.add(
        Place.of(node),
        what + " cannot be " + Problems.quoted(value),
        Suggestion.instead(value, choices));
    return null;
  }

  private @Nullable String scalarValue(Node node, String what, String allowed) {
    if (!(node instanceof ScalarNode scalar)) {
      problems.add(Place.of(node), what + " is " + shape(node), allowed);
      return null;
    }
    if (isNull(node)) {
      problems.add(Place.of(node), what + " is empty", allowed);
      return null;
    }
    if (!scalar.getTag().startsWith(Tag.PREFIX)) {
      String tag = what + " carries the tag " + Problems.quoted(scalar.getTag().getValue());
      problems.add(Place.of(node), tag, "a spec has no tags");
      return null;
    }
    return scalar.getValue();
  }

  /** Describes a node's type, to follow "is" or "has" in a message. */
  static String shape(Node node) {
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

  private static String notA(String kind, String value) {
    return " is not a " + kind + ": " + Problems.quoted(value);
  }

  private static boolean isPlain(Node node, Pattern pattern) {
    return node instanceof ScalarNode scalar
        && scalar.getScalarStyle() == ScalarStyle.PLAIN
        && pattern.matcher(scalar.getValue()).matches();
  }

  private static @Nullable Score finite(String digits) {
    Long number = parsed(digits);
    return number == null || Math.abs(number) > Score.INFINITY.value() ? null : Score.of(number);
  }

  private static @Nullable Long parsed(String digits) {
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException e) {
      return null; // too many digits for any allowed range
    }
  }
}
