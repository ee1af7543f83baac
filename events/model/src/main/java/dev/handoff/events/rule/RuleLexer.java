package dev.handoff.events.rule;

import java.util.ArrayList;
import java.util.List;

/** Splits the text of a location rule into tokens. */
final class RuleLexer {

  /** The type of a token. */
  enum Kind {
    WORD,
    QUOTED,
    OPERATOR,
    OPEN,
    CLOSE,
    END
  }

  /** A token, with its unquoted text and its start index in the rule. */
  record Token(Kind kind, String text, int index) {

    boolean isWord(String word) {
      return kind == Kind.WORD && text.equals(word);
    }

    /** Returns the error message for this token in an unexpected position. */
    String describeUnexpected() {
      return kind == Kind.END ? "the rule ends here" : "'" + text + "' is unexpected here";
    }
  }

  static final int MAX_LENGTH = 1000;
  private static final String OPERATOR_CHARS = "<>=!";

  private final String text;
  private final List<Token> tokens = new ArrayList<>();
  private int position;

  private RuleLexer(String text) {
    this.text = text;
  }

  /** Splits the text into tokens. The last token is always {@link Kind#END}. */
  static List<Token> tokenize(String text) throws RuleSyntaxException {
    if (text.length() > MAX_LENGTH) {
      String problem = "a rule of " + text.length() + " characters";
      throw new RuleSyntaxException(MAX_LENGTH, problem, "at most " + MAX_LENGTH);
    }
    RuleLexer lexer = new RuleLexer(text);
    while (lexer.skipWhitespace()) {
      lexer.readToken();
    }
    lexer.addToken(Kind.END, "", lexer.position);
    return lexer.tokens;
  }

  /** Skips whitespace, and returns whether any text remains. */
  private boolean skipWhitespace() {
    while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
      position++;
    }
    return position < text.length();
  }

  private void readToken() throws RuleSyntaxException {
    char c = text.charAt(position);
    if (c == '(' || c == ')') {
      addToken(c == '(' ? Kind.OPEN : Kind.CLOSE, String.valueOf(c), position++);
    } else if (c == '"' || c == '\'') {
      readQuotedToken(c);
    } else if (OPERATOR_CHARS.indexOf(c) >= 0) {
      int start = position;
      while (position < text.length() && OPERATOR_CHARS.indexOf(text.charAt(position)) >= 0) {
        position++;
      }
      addToken(Kind.OPERATOR, text.substring(start, position), start);
    } else {
      int start = position;
      while (position < text.length() && isWordChar(text.charAt(position))) {
        position++;
      }
      addToken(Kind.WORD, text.substring(start, position), start);
    }
  }

  private void readQuotedToken(char quote) throws RuleSyntaxException {
    int start = position++;
    StringBuilder content = new StringBuilder();
    while (position < text.length() && text.charAt(position) != quote) {
      if (text.charAt(position) == '\\' && position + 1 < text.length()) {
        position++;
      }
      content.append(text.charAt(position++));
    }
    if (position == text.length()) {
      throw new RuleSyntaxException(
          start, "a quote that is not closed", "the same quote at both ends");
    }
    position++;
    addToken(Kind.QUOTED, content.toString(), start);
  }

  static boolean isWordChar(char c) {
    return !Character.isWhitespace(c) && "()\"'".indexOf(c) < 0 && OPERATOR_CHARS.indexOf(c) < 0;
  }

  private void addToken(Kind kind, String content, int index) {
    tokens.add(new Token(kind, content, index));
  }
}
