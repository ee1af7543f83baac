package dev.handoff.pacemaker.keepalived;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Splits a shell script into simple commands. Words keep their quotes and substitutions. */
final class ShellLexer {
  /**
   * A simple command. The word {@code )} ends a label of {@code case}; {@code ;;}, {@code &&} and
   * {@code ||} stand alone.
   */
  record Statement(int line, List<String> words) {}

  private final String text;
  private final List<Statement> statements = new ArrayList<>();
  private final List<String> words = new ArrayList<>();
  private final StringBuilder word = new StringBuilder();

  /** The characters that close the open quotes and substitutions. */
  private final Deque<Character> closers = new ArrayDeque<>();

  private int at;
  private int line = 1;
  private int firstLine = 1;

  private ShellLexer(String text) {
    this.text = text.replace("\r", "") + "\n";
  }

  static List<Statement> statements(String text) {
    ShellLexer lexer = new ShellLexer(text);
    while (lexer.at < lexer.text.length()) {
      lexer.next();
    }
    lexer.endStatement();
    return lexer.statements;
  }

  private void next() {
    if (words.isEmpty() && word.isEmpty()) {
      firstLine = line;
    }
    char c = text.charAt(at++);
    char closer = closers.isEmpty() ? ' ' : closers.element();
    if (c == '\\' && closer != '\'') {
      c = text.charAt(at++);
      word.append(c == '\n' ? "" : "\\" + c);
    } else if (!closers.isEmpty() && c == closer) {
      word.append(closers.pop());
    } else if (closer != '\'' && (c == '"' || c == '`' || (c == '\'' && closer != '"'))) {
      closers.push(c);
      word.append(c);
    } else if (closer != '\'' && c == '(' && (closer != '"' || text.startsWith("$(", at - 2))) {
      closers.push(')');
      word.append(c);
    } else if (closers.isEmpty()) {
      unquoted(c);
    } else {
      word.append(c);
    }
    line += c == '\n' ? 1 : 0;
  }

  private void unquoted(char c) {
    boolean redirection = c == '&' && (text.startsWith(">", at) || text.startsWith(">", at - 2));
    if (c == '#' && word.isEmpty()) {
      at = text.indexOf('\n', at);
    } else if (c == ')') {
      endWord();
      words.add(")");
      endStatement();
    } else if (";&|".indexOf(c) >= 0 && text.charAt(at) == c) {
      at++;
      endStatement();
      words.add("" + c + c);
      endStatement();
    } else if (c == '\n' || c == ';' || (c == '&' && !redirection)) {
      endStatement();
    } else if (c == '|') {
      endWord();
      words.add("|");
    } else if (Character.isWhitespace(c)) {
      endWord();
    } else {
      word.append(c);
    }
  }

  private void endWord() {
    if (!word.isEmpty()) {
      words.add(word.toString());
      word.setLength(0);
    }
  }

  private void endStatement() {
    endWord();
    if (!words.isEmpty()) {
      statements.add(new Statement(firstLine, List.copyOf(words)));
      words.clear();
    }
  }
}
