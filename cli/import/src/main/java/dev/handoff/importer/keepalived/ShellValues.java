package dev.handoff.importer.keepalived;

import java.util.List;

/**
 * Marks what is not certain in a value. The marks are control characters, so they pass through
 * concatenation, arguments and {@code eval}. A value with a mark never decides a condition.
 */
final class ShellValues {
  /** Begins a part that is only known at run time. */
  static final String MISSING = "\0";

  /** The value is the only one in the script, but the environment may give another. */
  static final String ASSUMED = "\1";

  /** The word may stand for any number of words. */
  static final String SEVERAL = "\2";

  static final String UNKNOWN = MISSING + "?";
  static final String UNKNOWN_WORDS = UNKNOWN + SEVERAL;

  private ShellValues() {}

  static boolean known(String value) {
    return !value.contains(MISSING) && !value.contains(ASSUMED) && !value.contains(SEVERAL);
  }

  static String assumed(String value) {
    return known(value) ? value + ASSUMED : value;
  }

  /** Returns whether the number of these words is known. */
  static boolean counted(List<String> words) {
    return words.stream().noneMatch(word -> word.contains(SEVERAL));
  }

  /** Returns an element of an array; nothing if it is certainly not set. */
  static List<String> element(List<String> words, int index) {
    if (index >= words.size()) {
      return counted(words) ? List.of() : List.of(UNKNOWN);
    }
    return List.of(
        counted(words.subList(0, index)) ? words.get(index).replace(SEVERAL, ASSUMED) : UNKNOWN);
  }

  /** Removes the marks. An unknown part keeps a {@code $}. */
  static String shown(String value) {
    return value.replace(MISSING, "$").replace(ASSUMED, "").replace(SEVERAL, "");
  }

  static List<String> shown(List<String> values) {
    return values.stream().map(ShellValues::shown).toList();
  }
}
