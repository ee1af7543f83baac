package dev.handoff.importer.crm;

import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Texts;
import java.util.ArrayList;
import java.util.List;

/** Splits the output of {@code crm configure show} into statements and words. */
final class CrmLexer {

  /** An unquoted word and its position; {@code quoted} if it began with a quote. */
  record Word(String text, int line, int column, boolean quoted) {

    boolean is(String other) {
      return !quoted && text.equalsIgnoreCase(other);
    }

    MalformedConfigurationException unexpected(String expected) {
      return new MalformedConfigurationException(
          line, column, "'" + Texts.shortened(text) + "' where " + expected + " is expected");
    }
  }

  private final String text;
  private final List<List<Word>> statements = new ArrayList<>();
  private List<Word> statement = new ArrayList<>();
  private int at;
  private int line = 1;
  private int lineStart;

  private CrmLexer(String text) {
    this.text = text;
  }

  /** Returns the non-empty statements of a text. */
  static List<List<Word>> statements(String text) throws MalformedConfigurationException {
    CrmLexer lexer = new CrmLexer(text);
    while (lexer.at < text.length()) {
      lexer.next();
    }
    lexer.end();
    return lexer.statements;
  }

  private void next() throws MalformedConfigurationException {
    char c = text.charAt(at);
    if (c == '\n') {
      newLine();
      end();
    } else if (c == '\\' && isAtEndOfLine(at + 1)) {
      while (at < text.length() && text.charAt(at) != '\n') {
        at++;
      }
      if (at == text.length()) {
        throw new MalformedConfigurationException(
            line, column(at), "the text ends after a line continuation");
      }
      newLine();
    } else if (Character.isWhitespace(c)) {
      at++;
    } else if (c == '#' && statement.isEmpty()) {
      while (at < text.length() && text.charAt(at) != '\n') {
        at++;
      }
    } else if (c == '<' && statement.size() == 1 && statement.getFirst().is("xml")) {
      xml();
    } else {
      word();
    }
  }

  private boolean isAtEndOfLine(int index) {
    int i = index;
    while (i < text.length() && text.charAt(i) != '\n' && Character.isWhitespace(text.charAt(i))) {
      i++;
    }
    return i == text.length() || text.charAt(i) == '\n';
  }

  private void newLine() {
    at++;
    line++;
    lineStart = at;
  }

  private void end() {
    if (!statement.isEmpty()) {
      statements.add(statement);
      statement = new ArrayList<>();
    }
  }

  private int column(int index) {
    return index - lineStart + 1;
  }

  private void word() throws MalformedConfigurationException {
    int startColumn = column(at);
    int startLine = line;
    boolean quoted = isQuote(text.charAt(at));
    StringBuilder content = new StringBuilder();
    while (at < text.length() && !Character.isWhitespace(text.charAt(at))) {
      char c = text.charAt(at);
      // A quote opens only at the start of a word or value. Elsewhere it is literal.
      boolean opens = content.isEmpty() || text.charAt(at - 1) == '=';
      if (isQuote(c) && opens) {
        quotation(c, content);
      } else {
        content.append(c);
        at++;
      }
    }
    statement.add(new Word(content.toString(), startLine, startColumn, quoted));
  }

  private static boolean isQuote(char c) {
    return c == '"' || c == '\'';
  }

  private void quotation(char quote, StringBuilder content) throws MalformedConfigurationException {
    int openLine = line;
    int openColumn = column(at);
    at++;
    while (at < text.length() && text.charAt(at) != quote) {
      char c = text.charAt(at);
      if (c == '\\' && at + 1 < text.length() && isEscapable(text.charAt(at + 1))) {
        content.append(text.charAt(at + 1));
        at += 2;
      } else {
        if (c == '\n') {
          line++;
          lineStart = at + 1;
        }
        content.append(c);
        at++;
      }
    }
    if (at >= text.length()) {
      throw new MalformedConfigurationException(openLine, openColumn, "unclosed quote");
    }
    at++;
  }

  private static boolean isEscapable(char c) {
    return isQuote(c) || c == '\\';
  }

  /** Reads the rest of an {@code xml} statement as one word, with its quotes and line breaks. */
  private void xml() {
    int startLine = line;
    int startColumn = column(at);
    StringBuilder content = new StringBuilder();
    boolean continued = true;
    while (continued) {
      int end = text.indexOf('\n', at);
      String part = text.substring(at, end < 0 ? text.length() : end);
      at += part.length();
      continued = end >= 0 && part.stripTrailing().endsWith("\\");
      content.append(continued ? part.substring(0, part.lastIndexOf('\\')) : part).append('\n');
      if (continued) {
        newLine();
      }
    }
    statement.add(new Word(content.toString(), startLine, startColumn, true));
  }
}
