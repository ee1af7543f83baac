package dev.handoff.pacemaker.keepalived;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands the words of a shell script as far as their values are written in the script. */
public final class ShellWords {
  private static final int MAX_LENGTH = 4_096;
  private static final Pattern PART =
      Pattern.compile(
          "\\\\(.)|[\"']|\\$\\{(\\w+)(?:\\[[@*]]|:?-([^}]*))?}|\\$([0-9@*]|\\w+)|.",
          Pattern.DOTALL);

  private ShellWords() {}

  /** Splits a command line into unquoted words. */
  public static List<String> split(String line) {
    return ShellLexer.statements(line).stream()
        .flatMap(s -> s.words().stream())
        .map(word -> expand(word, Map.of()))
        .toList();
  }

  /** Removes quotes and replaces known variables. Unknown values keep a {@code $}. */
  static String expand(String word, Map<String, String> variables) {
    if (word.length() > MAX_LENGTH || !substitution(word).isEmpty()) {
      return "$?";
    }
    StringBuilder result = new StringBuilder();
    String quote = "";
    Matcher part = PART.matcher(word);
    while (part.find() && result.length() <= MAX_LENGTH) {
      String text = part.group();
      String name = part.group(2) == null ? part.group(4) : part.group(2);
      if (text.equals(quote) || (quote.isEmpty() && text.matches("[\"']"))) {
        quote = quote.isEmpty() ? text : "";
      } else if (quote.equals("'")) {
        result.append(text);
      } else if (name != null) {
        result.append(
            variables.getOrDefault(name, Objects.requireNonNullElse(part.group(3), text)));
      } else {
        result.append(Objects.requireNonNullElse(part.group(1), text));
      }
    }
    return result.length() > MAX_LENGTH ? "$?" : result.toString();
  }

  /** Returns the commands inside {@code $(…)} or backticks; empty if there are none. */
  static String substitution(String word) {
    int start = word.indexOf("$(");
    if (start >= 0 && word.lastIndexOf(')') > start) {
      return word.substring(start + 2, word.lastIndexOf(')'));
    }
    return word.indexOf('`') < word.lastIndexOf('`')
        ? word.substring(word.indexOf('`') + 1, word.lastIndexOf('`'))
        : "";
  }
}
