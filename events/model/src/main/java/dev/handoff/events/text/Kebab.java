package dev.handoff.events.text;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Converts names to kebab case, such as {@code owner-changed}, for JSON and other machine-readable
 * output.
 */
public final class Kebab {

  private static final Pattern WORD_START = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");

  private Kebab() {}

  /**
   * Returns the name in kebab case. For example, {@code OwnerChanged} and {@code OWNER_CHANGED}
   * both become {@code owner-changed}.
   */
  public static String of(String name) {
    String spaced = WORD_START.matcher(name).replaceAll("-").replace('_', '-');
    return spaced.toLowerCase(Locale.ROOT);
  }

  public static String of(Enum<?> constant) {
    return constant.name().replace('_', '-').toLowerCase(Locale.ROOT);
  }

  public static String of(Class<?> variant) {
    return of(variant.getSimpleName());
  }
}
