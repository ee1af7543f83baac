package dev.handoff.config;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A character that nobody types into a configuration on purpose. It is what a web page or a word
 * processor makes of a quote, a hyphen or a space, or it is no text at all.
 *
 * @param offset the character's index in the text of its file
 */
public record PastedCharacter(int codePoint, int offset) {

  /** The character that stands for bytes which could not be decoded. */
  static final int UNDECODABLE = 0xFFFD;

  /** The characters that are no text: control codes, halves of a character and bad bytes. */
  static final String UNREADABLE = "[\\p{Cc}\\p{Cs}\\uFFFD-\\uFFFF&&[^\\t\\n\\r\\u0085]]";

  private static final String QUOTES = "[\\p{Pi}\\p{Pf}‚„\\uFF02\\uFF07]";
  private static final String DASHES = "[\\u2010-\\u2015\\u2212\\uFF0D]";

  /**
   * Matches a joiner, an apostrophe or a full-width mark within words of a script that uses it,
   * such as Persian, Ukrainian or Chinese.
   */
  private static final String PART_OF_WRITING =
      "(?<=\\P{ASCII})[\\u200C\\u200D’\\u3000\\uFF0C\\uFF1A][\\P{ASCII}&&[\\p{L}\\p{M}\\p{So}]]";

  private static final Pattern PASTED =
      Pattern.compile(
          "(?=[^ -~\\n])(?!%s)[\\p{Cf}\\p{Z}\\u0085\\uFF0C\\uFF1A%s%s%s]"
              .formatted(PART_OF_WRITING, QUOTES, DASHES, UNREADABLE));

  /** Returns these characters of a text in their order, those in comments included. */
  public static Stream<PastedCharacter> findIn(String text) {
    return PASTED
        .matcher(text)
        .results()
        .map(found -> new PastedCharacter(text.codePointAt(found.start()), found.start()));
  }

  /** Returns whether the character is no text, so that no value can be meant to contain it. */
  public boolean isUnreadable() {
    return isOneOf(UNREADABLE);
  }

  /** Names the character, for a message that gives its place. */
  public String describe() {
    if (codePoint == UNDECODABLE) {
      return "this is not UTF-8 text";
    }
    String name = Objects.requireNonNullElse(Character.getName(codePoint), "no character");
    return (isUnreadable() ? "U+%04X (%s) is not text" : "U+%04X (%s) usually comes from pasting")
        .formatted(codePoint, name);
  }

  /** Says what to do about the character. */
  public String advise() {
    if (isUnreadable()) {
      return "save the file as text in UTF-8";
    }
    if (isOneOf(QUOTES)) {
      return "type straight quotes";
    }
    if (isOneOf(DASHES)) {
      return "type '-' or '--'";
    }
    if (isOneOf("\\p{Zs}")) {
      return "type a plain space, or delete it";
    }
    return isOneOf("\\p{P}") ? "type this part again" : "delete this invisible character";
  }

  private boolean isOneOf(String characters) {
    return Character.toString(codePoint).matches(characters);
  }
}
