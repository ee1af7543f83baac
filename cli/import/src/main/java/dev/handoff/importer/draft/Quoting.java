package dev.handoff.importer.draft;

import dev.handoff.events.text.Secrets;
import dev.handoff.ui.operator.Placeholders;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;

/** Formats configuration text for messages and YAML. */
public final class Quoting {

  private static final int MAX_LENGTH = 80;

  /**
   * The YAML writer used to test whether a scalar needs quotes. It is not thread-safe, so access is
   * synchronized.
   */
  private static final Yaml DEFAULT_YAML = new Yaml();

  private Quoting() {}

  /** Returns a setting's value for a message: shortened, and with its secrets masked. */
  public static String redactOrTruncate(String name, String value) {
    return truncate(Secrets.maskSetting(name, value));
  }

  /** Returns a text for the spec, with a placeholder in the place of each secret. */
  public static String withoutSecrets(String text) {
    return Secrets.replace(text, Placeholders.FILL_IN);
  }

  /** Returns the first 80 characters of a value, on one line and with its secrets masked. */
  public static String truncate(String value) {
    String line = toSingleLine(Secrets.mask(value));
    return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + "…";
  }

  /** Returns a YAML scalar, quoted if needed. */
  public static synchronized String toYamlScalar(String text) {
    // Always quote text that looks like a number or contains separators. SnakeYAML does not
    // recognise all YAML 1.2 numbers, and does not know that the scalar may be placed inside {…}.
    // Terraform, which also reads the spec, takes y and n for booleans.
    boolean mayBeUnquoted = !text.matches("[-+]?[.0-9].*|.*[ ,?\\[\\]{}].*|:.*|[yYnN]");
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
