package dev.handoff.importer.keepalived;

import dev.handoff.ui.operator.Placeholders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parameters of a keepalived.conf, which {@code $NAME=VALUE} defines. They are expanded as by
 * keepalived 2.2 and 2.3: a value is stored without its comment, and the parameters inside it are
 * replaced when it is used, not when it is defined.
 */
final class Parameters {
  /** Matches a definition. keepalived allows no blank before the equals sign. */
  static final Pattern DEFINITION = Pattern.compile("\\$([A-Za-z_]\\w*+)=(.*)");

  /**
   * Matches {@code ${NAME}} and {@code $NAME}. Only a blank, a comma, a closing parenthesis or the
   * end of the line may follow the second form, so {@code $NAME/24} is not a use.
   */
  private static final Pattern USE =
      Pattern.compile("\\$\\{(\\w++)(?:(?<=\\{_RANDOM)[ 0-9]++)?}|\\$(\\w++)(?=[ \\t,)]|$)");

  private static final Pattern NAME = Pattern.compile("\\$(\\w++)");

  /** Matches the text before a comment. Only double quotes and a backslash protect a '#' or '!'. */
  private static final Pattern BEFORE_COMMENT =
      Pattern.compile("(?:\\\\.?|\"(?:\\\\.?|[^\"\\\\])*+\"?|[^#!\"\\\\])*+");

  private final Map<String, String> values = new HashMap<>();

  /** Why a parameter is not expanded, by its name. */
  private final Map<String, String> obstacles = new HashMap<>();

  Parameters() {
    for (String name : List.of("_PWD", "_INSTANCE", "_RANDOM", "_HASH", "_BANG")) {
      defineUnexpanded(name, Placeholders.FILL_IN, "a predefined parameter");
    }
  }

  /** Returns a line without its comment and without blanks at its ends. */
  static String withoutComment(String line) {
    Matcher code = BEFORE_COMMENT.matcher(line);
    return code.lookingAt() ? code.group().strip() : "";
  }

  /** Returns whether a line of a definition ends with a backslash, before or after its comment. */
  static boolean isContinued(String line) {
    return line.endsWith("\\") || withoutComment(line).endsWith("\\");
  }

  boolean isDefined(String name) {
    return values.containsKey(name);
  }

  /** Returns the defined names that follow a dollar sign in a line, outside its comment. */
  List<String> findDefinedNamesIn(String line) {
    return NAME.matcher(withoutComment(line))
        .results()
        .map(name -> name.group(1))
        .filter(this::isDefined)
        .distinct()
        .toList();
  }

  /** Defines or redefines a parameter from the text after its equals sign. */
  void define(String name, String text) {
    String value = withoutComment(text);
    if (isContinued(text)) {
      defineUnexpanded(name, "", "a value of several lines");
    } else if (value.contains("\\#") || value.contains("\\!")) {
      // keepalived removes comments several times, so the backslash does not always protect these.
      defineUnexpanded(name, Placeholders.FILL_IN, "a value with an escaped '#' or '!'");
    } else {
      values.put(name, value);
      obstacles.remove(name);
    }
  }

  private void defineUnexpanded(String name, String placeholder, String obstacle) {
    values.put(name, placeholder);
    obstacles.put(name, obstacle);
  }

  /**
   * Returns the line with each parameter replaced once, or the same line if it uses none. A value
   * can contain further parameters, so repeat the call until the line stays the same.
   *
   * @param reportUnexpanded receives the name and the advice for each parameter that is not
   *     expanded. It becomes {@code FILL-IN}, or is dropped if it has several lines.
   */
  String expandOnce(String line, BiConsumer<String, String> reportUnexpanded) {
    String code = withoutComment(line);
    String expanded =
        USE.matcher(code)
            .replaceAll(use -> Matcher.quoteReplacement(replacementOf(use, reportUnexpanded)));
    return expanded.equals(code) ? line : expanded;
  }

  private String replacementOf(MatchResult use, BiConsumer<String, String> reportUnexpanded) {
    String name = use.group(use.group(1) == null ? 2 : 1);
    if (obstacles.containsKey(name)) {
      reportUnexpanded.accept(
          name, obstacles.get(name) + " is not expanded: write it out here and import again");
    }
    return values.getOrDefault(name, use.group());
  }
}
