package dev.handoff.importer.draft;

import java.util.Locale;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;

/** Formats configuration text for messages and YAML. */
public final class Quoting {

  private static final int MAX_LENGTH = 80;
  private static final Pattern SECRET = Pattern.compile(".*(passw|secret|token|key).*");

  /**
   * The YAML writer used to test whether a scalar needs quotes. It is not thread-safe, so access is
   * synchronized.
   */
  private static final Yaml DEFAULT_YAML = new Yaml();

  private Quoting() {}

  /**
   * Returns a setting's value shortened for a message, or "(not shown)" if the setting's name
   * suggests a secret.
   */
  public static String redactOrTruncate(String name, String value) {
    return isSecret(name) ? "(not shown)" : truncate(value);
  }

  static boolean isSecret(String name) {
    return SECRET.matcher(name.toLowerCase(Locale.ROOT)).matches();
  }

  /** Returns the first 80 characters of a value, on one line. */
  public static String truncate(String value) {
    String line = toSingleLine(value);
    return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + "…";
  }

  /** Returns a YAML scalar, quoted if needed. */
  public static synchronized String toYamlScalar(String text) {
    // Always quote text that looks like a number or contains separators. SnakeYAML does not
    // recognise all YAML 1.2 numbers, and does not know that the scalar may be placed inside {…}.
    boolean mayBeUnquoted = !text.matches("[-+]?[.0-9].*|.*[ ,?\\[\\]{}].*|:.*");
    return mayBeUnquoted && DEFAULT_YAML.dump(text).strip().equals(text)
        ? text
        : toQuotedYamlScalar(text);
  }

  /** Returns a YAML scalar in double quotes, on one line. */
  public static String toQuotedYamlScalar(String text) {

    DumperOptions options = new DumperOptions();
    options.setDefaultScalarStyle(ScalarStyle.DOUBLE_QUOTED);
    options.setSplitLines(false);
    options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
    options.setAllowUnicode(toSingleLine(text).equals(text));
    return new Yaml(options).dump(text).strip();
  }

  /** Replaces characters that would end a YAML comment or control a terminal. */
  public static String toSingleLine(String text) {
    return text.replaceAll("[\\p{C}\\u2028\\u2029]", " ");
  }
}
