package dev.handoff.importer.crm;

import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Texts;
import java.util.ArrayList;
import java.util.List;

/** Splits the output of {@code crm configure show} into statements and words. */
final class CrmLexer {

  /**
   * A word of a statement, with its position in the input.
   *
   * @param text the word without its quotes
   * @param quoted whether the word started with a quote
   */
  record Word(String text, int line, int column, boolean quoted) {

    boolean isKeyword(String keyword) {
      return !quoted && text.equalsIgnoreCase(keyword);
    }

    MalformedConfigurationException syntaxError(String expected) {
      return new MalformedConfigurationException(
          line, column, "'" + Texts.truncate(text) + "' where " + expected + " is expected");
    }
  }

  private final String text;
  private final List<List<Word>> statements = new ArrayList<>();
  private List<Word> statement = new ArrayList<>();
  private int position;
  private int line = 1;
  private int lineStart;

  private CrmLexer(String text) {
    this.text = text;
  }

  /** Splits the text into non-empty statements, and returns each statement as a list of words. */
  static List<List<Word>> splitIntoStatements(String text) throws MalformedConfigurationException {
    CrmLexer lexer = new CrmLexer(text);
    while (lexer.position < text.length()) {
      lexer.scanNextToken();
    }
    lexer.finishStatement();
    return lexer.statements;
  }

  private void scanNextToken() throws MalformedConfigurationException {
    char c = text.charAt(position);
    if (c == '\n') {
      consumeNewline();
      finishStatement();
    } else if (c == '\\' && isAtEndOfLine(position + 1)) {
      while (position < text.length() && text.charAt(position) != '\n') {
        position++;
      }
      if (position == text.length()) {
        throw new MalformedConfigurationException(
            line, columnAt(position), "the text ends after a line continuation");
      }
      consumeNewline();
    } else if (Character.isWhitespace(c)) {
      position++;
    } else if (c == '#' && statement.isEmpty()) {
      while (position < text.length() && text.charAt(position) != '\n') {
        position++;
      }
    } else if (c == '<' && statement.size() == 1 && statement.getFirst().isKeyword("xml")) {
      readXmlStatementBody();
    } else {
      readWord();
    }
  }

  private boolean isAtEndOfLine(int index) {
    int i = index;
    while (i < text.length() && text.charAt(i) != '\n' && Character.isWhitespace(text.charAt(i))) {
      i++;
    }
    return i == text.length() || text.charAt(i) == '\n';
  }

  private void consumeNewline() {
    position++;
    line++;
    lineStart = position;
  }

  private void finishStatement() {
    if (!statement.isEmpty()) {
      statements.add(statement);
      statement = new ArrayList<>();
    }
  }

  private int columnAt(int index) {
    return index - lineStart + 1;
  }

  private void readWord() throws MalformedConfigurationException {
    int startColumn = columnAt(position);
    int startLine = line;
    boolean quoted = isQuote(text.charAt(position));
    StringBuilder content = new StringBuilder();
    while (position < text.length() && !Character.isWhitespace(text.charAt(position))) {
      char c = text.charAt(position);
      // Treat a quote as an opening quote only at the start of a word or after '='. Anywhere else,
      // a quote is a literal character.
      boolean mayOpenQuote = content.isEmpty() || text.charAt(position - 1) == '=';
      if (isQuote(c) && mayOpenQuote) {
        readQuotedText(c, content);
      } else {
        content.append(c);
        position++;
      }
    }
    statement.add(new Word(content.toString(), startLine, startColumn, quoted));
  }

  private static boolean isQuote(char c) {
    return c == '"' || c == '\'';
  }

  private void readQuotedText(char quote, StringBuilder content)
      throws MalformedConfigurationException {
    int openLine = line;
    int openColumn = columnAt(position);
    position++;
    while (position < text.length() && text.charAt(position) != quote) {
      char c = text.charAt(position);
      if (c == '\\' && position + 1 < text.length() && isEscapable(text.charAt(position + 1))) {
        content.append(text.charAt(position + 1));
        position += 2;
      } else {
        if (c == '\n') {
          line++;
          lineStart = position + 1;
        }
        content.append(c);
        position++;
      }
    }
    if (position >= text.length()) {
      throw new MalformedConfigurationException(openLine, openColumn, "unclosed quote");
    }
    position++;
  }

  private static boolean isEscapable(char c) {
    return isQuote(c) || c == '\\';
  }

  /** Reads the rest of an {@code xml} statement as one word, with its quotes and line breaks. */
  private void readXmlStatementBody() {
    int startLine = line;
    int startColumn = columnAt(position);
    StringBuilder content = new StringBuilder();
    boolean continued = true;
    while (continued) {
      int end = text.indexOf('\n', position);
      String part = text.substring(position, end < 0 ? text.length() : end);
      position += part.length();
      continued = end >= 0 && part.stripTrailing().endsWith("\\");
      content.append(continued ? part.substring(0, part.lastIndexOf('\\')) : part).append('\n');
      if (continued) {
        consumeNewline();
      }
    }
    statement.add(new Word(content.toString(), startLine, startColumn, true));
  }
}
