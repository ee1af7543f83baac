package dev.handoff.config;

import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Finds the file position of a character in a YAML scalar's value. The file's text differs from the
 * value by quotes, escapes and folded line breaks. Folding changes only whitespace, so this class
 * counts the non-whitespace characters, treating each escape sequence as one character.
 */
final class ScalarPlace {

  private final int[] source;
  private int cursor;

  private ScalarPlace(String source, int start) {
    this.source = source.codePoints().toArray();
    this.cursor = start;
  }

  /**
   * Returns the line and column in the file of one character of a scalar's value.
   *
   * @param index the character's index in the value, or the value's length for the position after
   *     its end
   * @param source the whole YAML text from which the node was parsed
   */
  static Place of(ScalarNode node, int index, String source) {
    String value = node.getValue();
    long nonWhitespaceBefore = countNonWhitespace(value.substring(0, index));
    boolean targetIsNonWhitespace =
        index < value.length() && !Character.isWhitespace(value.charAt(index));
    ScalarPlace scanner = new ScalarPlace(source, node.getStartMark().getIndex());
    scanner.skipToValueStart(node);
    for (long i = 0; i < nonWhitespaceBefore; i++) {
      scanner.skipWhitespace(node);
      scanner.cursor += scanner.encodedLengthAtCursor(node);
    }
    if (targetIsNonWhitespace) {
      scanner.skipWhitespace(node);
    }
    return scanner.lineAndColumnAtCursor(node);
  }

  private static long countNonWhitespace(String text) {
    return text.codePoints().filter(c -> !Character.isWhitespace(c)).count();
  }

  /** Moves the cursor past the scalar's YAML anchor, tag, and opening quote or block header. */
  private void skipToValueStart(ScalarNode node) {
    while (peekCodePoint(0) == '&' || peekCodePoint(0) == '!') {
      while (cursor < source.length && !Character.isWhitespace(source[cursor])) {
        cursor++;
      }
      while (cursor < source.length && Character.isWhitespace(source[cursor])) {
        cursor++;
      }
    }
    switch (node.getScalarStyle()) {
      case SINGLE_QUOTED, DOUBLE_QUOTED -> cursor++;
      case LITERAL, FOLDED -> {
        while (cursor < source.length && source[cursor] != '\n') {
          cursor++;
        }
      }
      case PLAIN, JSON_SCALAR_STYLE -> {}
    }
  }

  private void skipWhitespace(ScalarNode node) {
    boolean blank = true;
    while (cursor < source.length && blank) {
      int length = encodedLengthAtCursor(node);
      blank = Character.isWhitespace(decodeCharAtCursor(node));
      cursor += blank ? length : 0;
    }
  }

  /**
   * Returns how many characters in the file encode the character at the cursor. The result is more
   * than 1 for an escape sequence.
   */
  private int encodedLengthAtCursor(ScalarNode node) {
    return switch (node.getScalarStyle()) {
      case SINGLE_QUOTED -> peekCodePoint(0) == '\'' && peekCodePoint(1) == '\'' ? 2 : 1;
      case DOUBLE_QUOTED -> peekCodePoint(0) == '\\' ? 2 + hexDigitCount(peekCodePoint(1)) : 1;
      case PLAIN, LITERAL, FOLDED, JSON_SCALAR_STYLE -> 1;
    };
  }

  /**
   * Returns the character at the cursor, decoded far enough to test it for whitespace. A
   * hexadecimal escape yields its code point, another whitespace escape yields a space, and any
   * other escape yields a backslash.
   */
  private int decodeCharAtCursor(ScalarNode node) {
    boolean escaped = encodedLengthAtCursor(node) > 1 && peekCodePoint(0) == '\\';
    if (!escaped) {
      return peekCodePoint(0);
    }
    int digits = hexDigitCount(peekCodePoint(1));
    if (digits > 0) {
      StringBuilder hex = new StringBuilder();
      for (int i = 0; i < digits; i++) {
        hex.appendCodePoint(peekCodePoint(2 + i));
      }
      return Integer.parseInt(hex.toString(), 16);
    }
    return " tnrvf\n\r\t".indexOf(peekCodePoint(1)) >= 0 ? ' ' : '\\';
  }

  private static int hexDigitCount(int escapeLetter) {
    return switch (escapeLetter) {
      case 'x' -> 2;
      case 'u' -> 4;
      case 'U' -> 8;
      default -> 0;
    };
  }

  private int peekCodePoint(int offset) {
    return cursor + offset < source.length ? source[cursor + offset] : 0;
  }

  private Place lineAndColumnAtCursor(ScalarNode node) {
    Place start = Place.of(node);
    int line = start.line();
    int column = start.column();
    for (int i = node.getStartMark().getIndex(); i < Math.min(cursor, source.length); i++) {
      line += source[i] == '\n' ? 1 : 0;
      column = source[i] == '\n' ? 1 : column + 1;
    }
    return new Place(line, column);
  }
}
