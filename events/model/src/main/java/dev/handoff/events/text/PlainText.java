package dev.handoff.events.text;

/**
 * Sanitises external text (from a node, a cloud or a file) for display and storage: one line of
 * limited length, without terminal control characters or invisible characters.
 */
public final class PlainText {

  private PlainText() {}

  /**
   * Returns the text on one line. Control characters, invisible characters and unpaired surrogates
   * are escaped, for example as {@code \\u001b}.
   *
   * @param maxLength the maximum length of the result. Longer text is truncated, and ends with an
   *     ellipsis
   */
  public static String line(String text, int maxLength) {
    if (text.length() <= maxLength && isPrintable(text)) {
      return text;
    }
    StringBuilder shown = new StringBuilder();
    for (int i = 0; i < text.length(); ) {
      int c = text.codePointAt(i);
      String next = isPrintable(c) ? Character.toString(c) : String.format("\\u%04x", c);
      i += Character.charCount(c);
      if (shown.length() + next.length() > (i < text.length() ? maxLength - 1 : maxLength)) {
        return shown.append('…').toString();
      }
      shown.append(next);
    }
    return shown.toString();
  }

  /**
   * Returns whether the text contains only printable characters. It uses a loop instead of a stream
   * for speed, because a simulation creates millions of heartbeats.
   */
  private static boolean isPrintable(String text) {
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      if (!isPrintable(text.codePointAt(i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isPrintable(int codePoint) {
    if (codePoint >= ' ' && codePoint <= '~') {
      return true;
    }
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          false;
      default -> true;
    };
  }
}
