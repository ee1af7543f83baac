package dev.handoff.pacemaker.importer;

import java.util.Locale;
import java.util.regex.Pattern;

/** Formats configuration text for messages and YAML. */
final class Quoting {

  private static final int MAX_LENGTH = 80;
  private static final Pattern SECRET = Pattern.compile(".*(passw|secret|token|key).*");
  private static final Pattern PLAIN =
      Pattern.compile("[A-Za-z/][A-Za-z0-9_./@+-]*(:[A-Za-z0-9_./@+-]+)*");
  private static final Pattern YAML_KEYWORD =
      Pattern.compile("(?i)(y|n|yes|no|true|false|on|off|null)");

  private Quoting() {}

  /** Shortens a value to one line. Redacts secrets. */
  static String redacted(String name, String value) {
    if (SECRET.matcher(name.toLowerCase(Locale.ROOT)).matches()) {
      return "(not shown)";
    }
    return shortened(value);
  }

  static String shortened(String value) {
    String line = oneLine(value);
    return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + "…";
  }

  /** Returns a YAML scalar, quoted if needed. */
  static String yaml(String text) {
    boolean plain = PLAIN.matcher(text).matches() && !YAML_KEYWORD.matcher(text).matches();
    return plain ? text : quoted(text);
  }

  /** Adds double quotes and escapes all characters that are not plainly visible. */
  static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    text.codePoints()
        .forEach(c -> {
          switch (c) {
            case '"', '\\' -> quoted.append('\\').appendCodePoint(c);
            case '\n' -> quoted.append("\\n");
            case '\t' -> quoted.append("\\t");
            default -> {
              boolean visible = (c >= ' ' && c < 0x7f) || Character.isLetterOrDigit(c);
              if (visible) {
                quoted.appendCodePoint(c);
              } else if (c <= 0xffff) {
                quoted.append("\\u%04x".formatted(c));
              } else {
                quoted.append("\\U%08x".formatted(c));
              }
            }
          }
        });
    return quoted.append('"').toString();
  }

  /** Replaces characters that would end a YAML comment or control a terminal. */
  static String oneLine(String text) {
    return text.replaceAll("[\\p{C}\\u2028\\u2029]", " ");
  }
}
