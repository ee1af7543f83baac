package dev.handoff.importer.keepalived;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the tokens of a shell script on demand, because the meaning of a character depends on the
 * place in the grammar.
 */
final class ShellLexer {
  private static final int MAX_DEPTH = 100;
  private static final String REDIRECTION = "[0-9]*(?:<<[<-]?|<[>&]|>[>&|]|[<>](?!\\())|&>>?";
  private static final Pattern REDIRECT = Pattern.compile(REDIRECTION);
  private static final Pattern OPERATOR =
      Pattern.compile(REDIRECTION + "|;;&?|;&|&&|\\|[|&]|[;&|()\n]");
  private static final Pattern TOKEN =
      Pattern.compile(OPERATOR.pattern() + "|[<>]\\(|[^ \t\n;&|()<>]*");
  private static final Pattern BLANK = Pattern.compile("[ \t]+|\\\\\n|#[^\n]*");

  /** The text is not valid, or uses syntax that is not supported. */
  static final class SyntaxError extends Exception {
    private static final long serialVersionUID = 1;

    SyntaxError(String message) {
      super(message);
    }
  }

  private final String file;
  private final String text;
  private int at;
  private int line;
  private int depth;

  ShellLexer(ShellNode.Place start, String text) {
    this.file = start.file();
    this.line = start.line();
    this.text = text.replace("\r", "");
  }

  /** Returns a lexer for a text within this one. It shares the limit of depth. */
  ShellLexer inner(ShellNode.Place start, String part) {
    ShellLexer inner = new ShellLexer(start, part);
    inner.depth = depth;
    return inner;
  }

  ShellNode.Place place() {
    return new ShellNode.Place(file, line);
  }

  /** Returns the next operator, or the text up to the next blank or operator; "" at the end. */
  String peek() {
    while (sees(BLANK)) {
      take(BLANK);
    }
    return match(TOKEN);
  }

  /** Consumes the next token if it is this operator or unquoted word. */
  boolean accept(String token) {
    return peek().equals(token) && skip(token);
  }

  void expect(String token) throws SyntaxError {
    if (!accept(token)) {
      throw error(token + " is expected");
    }
  }

  boolean atWord() {
    return !peek().isEmpty() && !sees(OPERATOR);
  }

  /** Consumes the operator of a redirection; returns "" if there is none. */
  String redirection() {
    return peek().isEmpty() ? "" : take(REDIRECT);
  }

  boolean atEnd() {
    return at == text.length();
  }

  /** Returns whether the next characters match. Blanks count. */
  boolean sees(Pattern pattern) {
    return !match(pattern).isEmpty();
  }

  /** Consumes the next characters if they match; returns "" otherwise. */
  String take(Pattern pattern) {
    String found = match(pattern);
    skip(found);
    return found;
  }

  /** Consumes the next characters if they are these. */
  boolean skip(String characters) {
    if (!text.startsWith(characters, at)) {
      return false;
    }
    at += characters.length();
    line += (int) characters.chars().filter(c -> c == '\n').count();
    return true;
  }

  private String match(Pattern pattern) {
    Matcher matcher = pattern.matcher(text).region(at, text.length());
    return matcher.lookingAt() ? matcher.group() : "";
  }

  void enter() throws SyntaxError {
    if (++depth > MAX_DEPTH) {
      throw error("the nesting is too deep");
    }
  }

  void leave() {
    depth--;
  }

  /** The message must not quote the script, which may contain secrets. */
  SyntaxError error(String message) {
    return new SyntaxError(message + (atEnd() ? " at the end" : " in line " + line));
  }
}
