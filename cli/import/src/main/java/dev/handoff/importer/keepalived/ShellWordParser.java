package dev.handoff.importer.keepalived;

import dev.handoff.importer.keepalived.ShellLexer.SyntaxError;
import dev.handoff.importer.keepalived.ShellNode.Arithmetic;
import dev.handoff.importer.keepalived.ShellNode.Assignment;
import dev.handoff.importer.keepalived.ShellNode.Parameter;
import dev.handoff.importer.keepalived.ShellNode.Part;
import dev.handoff.importer.keepalived.ShellNode.Place;
import dev.handoff.importer.keepalived.ShellNode.Redirect;
import dev.handoff.importer.keepalived.ShellNode.Substitution;
import dev.handoff.importer.keepalived.ShellNode.Text;
import dev.handoff.importer.keepalived.ShellNode.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Parses words, assignments and redirections, with their quotes and substitutions. */
final class ShellWordParser {
  static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_]\\w*(\\[[^]\n]*])?\\+?=");
  static final Pattern BLANK = Pattern.compile("[ \t\n]");
  private static final Pattern WORD_END = Pattern.compile("[ \t\n;&|()]|[<>](?!\\()");
  private static final Pattern QUOTE = Pattern.compile("\"");
  private static final Pattern BRACE = Pattern.compile("}");
  private static final Pattern BRACKET = Pattern.compile("]");
  private static final Pattern PARENTHESIS = Pattern.compile("[()]");
  private static final Pattern NEVER = Pattern.compile("(?!)");
  private static final Pattern PLAIN = Pattern.compile("(?s)[\\w/.,:=-]+|.");
  private static final Pattern ANY = Pattern.compile("(?s).");
  private static final Pattern ESCAPED_IN_QUOTES = Pattern.compile("[$`\"\\\\]");
  private static final Pattern SINGLE_QUOTED = Pattern.compile("[^']*");
  private static final Pattern C_QUOTED = Pattern.compile("(?s)(?:[^'\\\\]++|\\\\.)*+");
  private static final Pattern BACKQUOTED = Pattern.compile("(?s)(?:[^`\\\\]++|\\\\.)*+");
  private static final Pattern EXTENDED_GLOB = Pattern.compile("[@?*+!]\\(");
  private static final Pattern SHORT_NAME = Pattern.compile("[A-Za-z_]\\w*|[0-9@*#?$!-]");
  private static final Pattern NAME = Pattern.compile("\\w+|[@*#?$!-]");
  private static final Pattern PREFIX = Pattern.compile("[#!](?=[\\w@*])");
  private static final Pattern OPERATOR = Pattern.compile(":?[-=+?]|##?|%%?|\\^\\^?|,,?|[:/@]");
  private static final Pattern DELIMITER =
      Pattern.compile("(?:'[^'\n]*'|\"[^\"\n]*\"|[^\\s;&|()<>'\"])++");
  private static final Pattern LINE = Pattern.compile("[^\n]*");
  private static final Text UNKNOWN = new Text(ShellValues.UNKNOWN, true);

  /** A here-document. Its parts are added when the line that announces it has ended. */
  private record Document(String delimiter, boolean indented, List<Part> parts) {}

  private final ShellLexer in;
  private final ShellParser commands;
  private final List<Document> documents = new ArrayList<>();

  ShellWordParser(ShellLexer in, ShellParser commands) {
    this.in = in;
    this.commands = commands;
  }

  Word word() throws SyntaxError {
    if (!in.atWord()) {
      throw in.error("a word is expected");
    }
    return until(WORD_END, false);
  }

  Assignment assignment() throws SyntaxError {
    String name = in.take(NAME);
    List<Word> values = new ArrayList<>();
    boolean keyed = in.skip("[");
    if (keyed) {
      values.add(closed(BRACKET, false));
    }
    boolean append = in.skip("+");
    in.skip("=");
    boolean array = in.skip("(");
    if (array) {
      for (newlines(); !in.accept(")"); newlines()) {
        keyed |= in.peek().startsWith("[");
        values.add(word());
      }
    } else {
      values.add(until(WORD_END, false));
    }
    if (keyed) {
      // Keys are not followed: no element is known after this.
      values.addFirst(Word.of(ShellValues.UNKNOWN_WORDS));
    }
    return new Assignment(name, append && !keyed, array || keyed, values);
  }

  /** Adds the redirections that follow. */
  void redirects(List<Redirect> found) throws SyntaxError {
    for (String operator = in.redirection(); !operator.isEmpty(); operator = in.redirection()) {
      if (operator.matches("[0-9]*<<-?") && in.atWord()) {
        List<Part> parts = new ArrayList<>();
        documents.add(new Document(in.take(DELIMITER), operator.endsWith("-"), parts));
        found.add(new Redirect(operator, new Word(parts)));
      } else {
        found.add(new Redirect(operator, word()));
      }
    }
  }

  /** Skips line ends, and reads the here-documents that follow them. */
  void newlines() throws SyntaxError {
    while (in.accept("\n")) {
      while (!documents.isEmpty()) {
        read(documents.removeFirst());
      }
    }
  }

  private void read(Document document) throws SyntaxError {
    String end = document.delimiter().replaceAll("['\"\\\\]", "");
    Place start = in.place();
    StringBuilder text = new StringBuilder();
    String line = in.take(LINE);
    while (!end.equals(document.indented() ? line.replaceFirst("^\t+", "") : line)) {
      if (!in.skip("\n")) {
        throw in.error("a here-document is still open");
      }
      text.append(line).append('\n');
      line = in.take(LINE);
    }
    in.skip("\n");
    if (end.equals(document.delimiter())) {
      ShellParser inner = new ShellParser(in.inner(start, text.toString()));
      document.parts().addAll(inner.words().until(NEVER, true).parts());
    }
  }

  /** Reads up to the first unquoted match of {@code end}, or to the end of the text. */
  Word until(Pattern end, boolean quoted) throws SyntaxError {
    in.enter();
    List<Part> parts = new ArrayList<>();
    StringBuilder plain = new StringBuilder();
    while (!in.atEnd() && !in.sees(end)) {
      List<Part> special = special(quoted, !end.equals(NEVER));
      if (special.isEmpty()) {
        plain.append(in.take(PLAIN));
      } else {
        flush(plain, quoted, parts);
        parts.addAll(special);
      }
    }
    flush(plain, quoted, parts);
    in.leave();
    return new Word(parts);
  }

  private static void flush(StringBuilder plain, boolean quoted, List<Part> parts) {
    if (!plain.isEmpty()) {
      parts.add(new Text(plain.toString(), quoted));
      plain.setLength(0);
    }
  }

  private Word closed(Pattern end, boolean quoted) throws SyntaxError {
    Word word = until(end, quoted);
    if (in.take(end).isEmpty()) {
      throw in.error("a quote or bracket is still open");
    }
    return word;
  }

  /** Reads an escape, a quotation or a substitution; returns nothing before a plain character. */
  private List<Part> special(boolean quoted, boolean doubleQuotes) throws SyntaxError {
    if (in.skip("\\\n")) {
      return List.of(new Text("", false));
    } else if (in.skip("\\")) {
      return List.of(new Text(quoted && !in.sees(ESCAPED_IN_QUOTES) ? "\\" : in.take(ANY), true));
    } else if (!quoted && in.skip("'")) {
      return List.of(new Text(raw(SINGLE_QUOTED, "'"), true));
    } else if (!quoted && in.skip("$'")) {
      String text = raw(C_QUOTED, "'").replace("\\n", "\n").replace("\\t", "\t");
      return List.of(text.contains("\\") ? UNKNOWN : new Text(text, true));
    } else if ((doubleQuotes && in.skip("\"")) || (!quoted && in.skip("$\""))) {
      List<Part> parts = closed(QUOTE, true).parts();
      return parts.isEmpty() ? Word.of("").parts() : parts;
    } else if (in.skip("`")) {
      Place start = in.place();
      String text =
          raw(BACKQUOTED, "`").replaceAll(quoted ? "\\\\([$`\\\\\"])" : "\\\\([$`\\\\])", "$1");
      return List.of(new Substitution(new ShellParser(in.inner(start, text)).script(), quoted));
    } else if (!quoted && (in.skip("<(") || in.skip(">("))) {
      return List.of(
          new Text("/dev/fd/", true), UNKNOWN, new Substitution(commands.listBefore(")"), true));
    } else if (!quoted && !in.take(EXTENDED_GLOB).isEmpty()) {
      return parenthesized();
    }
    return in.skip("$") ? List.of(dollar(quoted)) : List.of();
  }

  private String raw(Pattern content, String end) throws SyntaxError {
    String text = in.take(content);
    if (!in.skip(end)) {
      throw in.error("a quote is still open");
    }
    return text;
  }

  private Part dollar(boolean quoted) throws SyntaxError {
    if (in.skip("((")) {
      return arithmetic();
    } else if (in.skip("(")) {
      return new Substitution(commands.listBefore(")"), quoted);
    } else if (in.skip("[")) {
      return new Arithmetic(closed(BRACKET, true));
    } else if (!in.skip("{")) {
      String name = in.take(SHORT_NAME);
      return name.isEmpty() ? new Text("$", quoted) : new Parameter(name, quoted);
    }
    String prefix = in.take(PREFIX);
    String name = in.take(NAME);
    Word index = in.skip("[") ? closed(BRACKET, true) : Word.EMPTY;
    String operator = in.take(OPERATOR);
    if (name.isEmpty() || (operator.isEmpty() && !in.sees(BRACE))) {
      throw in.error("this form of ${…} is not known");
    }
    // A pattern stays a pattern within double quotes.
    Word operand = closed(BRACE, quoted && !operator.matches("[#%/]+"));
    return new Parameter(prefix, name, index, operator, operand, quoted);
  }

  /** Reads what follows {@code ((}. */
  Part arithmetic() throws SyntaxError {
    Word expression = new Word(parenthesized());
    if (!in.skip(")")) {
      throw in.error(")) is expected");
    }
    return new Arithmetic(expression);
  }

  /** Reads up to the matching parenthesis. The value of the result is not known. */
  private List<Part> parenthesized() throws SyntaxError {
    List<Part> parts = new ArrayList<>(List.of(UNKNOWN));
    for (int open = 1; open > 0; ) {
      parts.addAll(until(PARENTHESIS, true).parts());
      if (in.atEnd()) {
        throw in.error(") is expected");
      }
      open += in.take(PARENTHESIS).equals("(") ? 1 : -1;
    }
    return parts;
  }

  /** Reads the operand of {@code =~}, in which parentheses and {@code |} are no operators. */
  Word regularExpression() throws SyntaxError {
    List<Part> parts = new ArrayList<>();
    while (in.atWord() ? !in.peek().equals("]]") : in.peek().matches("[(|]")) {
      parts.addAll(in.skip("(") ? parenthesized() : in.skip("|") ? List.of() : word().parts());
    }
    return new Word(parts);
  }
}
