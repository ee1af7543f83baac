package dev.handoff.importer.keepalived;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits shell text into commands and their words. It knows quotes, comments and separators, but no
 * grammar: {@code if} and {@code done} are words like any other.
 *
 * <p>A word loses its quotes. A variable stays in it as {@code ${NAME}}, and any other expansion
 * becomes {@link #UNKNOWN}. The commands inside {@code $(…)} are listed like all others.
 */
final class ShellText {
  /** Stands for a value that exists only when the script runs. */
  static final String UNKNOWN = "$?";

  /** The first word of a command that stands for {@code name()}. The name follows it. */
  static final String FUNCTION = "function";

  private static final int MAX_NESTING = 16;
  private static final Pattern BLANK = Pattern.compile("[ \\t\\r]++|\\\\\\n|#[^\\n]*+");
  private static final Pattern SEPARATOR = Pattern.compile("&&|\\|\\||&(?!>)|[;\\n]");
  private static final Pattern DEFINITION =
      Pattern.compile("(?:function[ \\t]++)?([\\w-]++)[ \\t]*+\\(\\)|function[ \\t]++([\\w-]++)");
  private static final Pattern ARRAY = Pattern.compile("(\\w++)\\+?=\\([^()]*+\\)");
  private static final Pattern ARITHMETIC = Pattern.compile("\\$?\\(\\([^()]*+\\)\\)");
  private static final Pattern HERE_DOCUMENT =
      Pattern.compile("<<-?[ \\t]*+['\"\\\\]?(\\w++)\\S*+");
  private static final Pattern DESCRIPTOR = Pattern.compile("[0-9]*+[<>]&[0-9-]++");
  private static final Pattern REDIRECTION = Pattern.compile("[0-9&]?(>[>&|]?|<++)[ \\t]*+");
  private static final Pattern VARIABLE = Pattern.compile("\\$([0-9]|\\w++)|\\$\\{(\\w++)}");
  private static final Pattern EXPANSION = Pattern.compile("\\$[{@*#?!$-]");
  private static final Pattern SINGLE_QUOTED = Pattern.compile("'([^']*+)'");

  /**
   * A command as it is written.
   *
   * @param number the line where it begins, counted from one
   * @param outputs the files that it redirects its output to
   */
  record Line(int number, List<String> words, List<String> outputs) {}

  private final String text;
  private final Matcher token;
  private final List<Line> lines = new ArrayList<>();
  private int at;
  private int line = 1;
  private int nesting;
  private int unreadableFrom;
  private @Nullable String hereDocumentEnd;

  ShellText(String text) {
    this.text = text;
    token = BLANK.matcher(text);
    commands('\0');
    if (at < text.length()) {
      giveUp(line);
    }
  }

  /** Returns the words of a text that is one command without shell syntax; otherwise nothing. */
  static List<String> plainWords(String text) {
    // Quoted syntax is only text, except for expansions in double quotes.
    String unquoted = text.replaceAll("'[^']*+'|\"[^\"$`]*+\"", "");
    List<Line> lines = new ShellText(text).lines();
    return unquoted.matches("(?s).*[|&;<>$`()].*|\\w+=.*") || lines.size() != 1
        ? List.of()
        : lines.getFirst().words();
  }

  /** Returns the commands in the order in which they end. */
  List<Line> lines() {
    return lines;
  }

  /** Returns the line where a quote or bracket opens and never closes; 0 if there is none. */
  int unreadableFrom() {
    return unreadableFrom;
  }

  private void commands(char end) {
    int opened = line;
    if (++nesting > MAX_NESTING) {
      giveUp(opened);
    }
    List<Line> pipeline = new ArrayList<>(List.of(emptyLine()));
    while (at < text.length() && text.charAt(at) != end) {
      if (take(BLANK) || take(DESCRIPTOR) || take(ARITHMETIC)) {
        continue;
      }
      if (take(SEPARATOR)) {
        finish(pipeline);
        if (token.group().equals("\n")) {
          skipHereDocument();
        }
      } else if (take('|')) {
        pipeline.add(emptyLine());
      } else if (take(')')) {
        pipeline.clear(); // What came before was a pattern of 'case', such as BACKUP|FAULT.
        pipeline.add(emptyLine());
      } else if (take('(')) {
        commands(')');
      } else {
        part(pipeline, end);
      }
    }
    if (end != '\0' && !take(end)) {
      giveUp(opened);
    }
    if (unreadableFrom == 0) {
      finish(pipeline);
    }
    nesting--;
  }

  /** Reads a word or a redirection of the last command. */
  private void part(List<Line> pipeline, char end) {
    if (pipeline.getLast().words().isEmpty()) {
      pipeline.add(new Line(line, new ArrayList<>(), pipeline.removeLast().outputs()));
    }
    Line command = pipeline.getLast();
    if (take(DEFINITION)) {
      lines.add(
          new Line(
              line, List.of(FUNCTION, token.group(token.group(1) == null ? 2 : 1)), List.of()));
      command.words().clear();
    } else if (take(ARRAY)) {
      command.words().add(token.group(1) + "=" + UNKNOWN);
    } else if (take(HERE_DOCUMENT)) {
      hereDocumentEnd = token.group(1);
    } else if (take(REDIRECTION)) {
      boolean output = token.group(1).startsWith(">");
      String target = word(end);
      if (output && !target.isEmpty()) {
        command.outputs().add(target);
      }
    } else {
      command.words().add(word(end));
    }
  }

  private String word(char end) {
    int opened = line;
    StringBuilder word = new StringBuilder();
    boolean quoted = false;
    while (at < text.length()
        && (quoted || (" \t\r\n;&|()<>" + end).indexOf(text.charAt(at)) < 0)) {
      if (take('"')) {
        quoted = !quoted;
      } else if (!quoted && text.charAt(at) == '\'') {
        if (!take(SINGLE_QUOTED)) {
          giveUp(opened);
        } else {
          word.append(token.group(1));
        }
      } else if (take(VARIABLE)) {
        word.append("${").append(token.group(token.group(1) == null ? 2 : 1)).append('}');
      } else if (take(ARITHMETIC) || take(EXPANSION) || substitution()) {
        word.append(UNKNOWN);
      } else {
        word.append(character(quoted));
      }
    }
    if (quoted) {
      giveUp(opened);
    }
    return word.toString();
  }

  private boolean substitution() {
    boolean modern = text.startsWith("$(", at);
    if (!modern && text.charAt(at) != '`') {
      return false;
    }
    advanceTo(at + (modern ? 2 : 1));
    commands(modern ? ')' : '`');
    return true;
  }

  /** Reads one character. Within double quotes, a backslash escapes only a few. */
  private String character(boolean quoted) {
    boolean escapes =
        text.charAt(at) == '\\'
            && at + 1 < text.length()
            && (!quoted || "\"\\$`\n".indexOf(text.charAt(at + 1)) >= 0);
    advanceTo(at + (escapes ? 2 : 1));
    char read = text.charAt(at - 1);
    return escapes && read == '\n' ? "" : String.valueOf(read);
  }

  private void skipHereDocument() {
    if (hereDocumentEnd != null) {
      Matcher end = Pattern.compile("(?m)^\\t*+" + hereDocumentEnd + "$").matcher(text);
      hereDocumentEnd = null;
      if (end.find(at)) {
        advanceTo(end.end());
      } else {
        giveUp(line - 1);
      }
    }
  }

  private Line emptyLine() {
    return new Line(line, new ArrayList<>(), new ArrayList<>());
  }

  private void finish(List<Line> pipeline) {
    pipeline.stream()
        .filter(c -> !c.words().isEmpty() || !c.outputs().isEmpty())
        .forEach(lines::add);
    pipeline.clear();
    pipeline.add(emptyLine());
  }

  private void giveUp(int from) {
    unreadableFrom = unreadableFrom == 0 ? from : Math.min(unreadableFrom, from);
    at = text.length();
  }

  private boolean take(char expected) {
    boolean found = at < text.length() && text.charAt(at) == expected;
    if (found) {
      at++;
    }
    return found;
  }

  /** Reads on if the text continues with a pattern. {@link #token} then has its groups. */
  private boolean take(Pattern pattern) {
    boolean found = token.usePattern(pattern).region(at, text.length()).lookingAt();
    if (found) {
      advanceTo(token.end());
    }
    return found;
  }

  private void advanceTo(int index) {
    line += (int) text.substring(at, index).chars().filter(c -> c == '\n').count();
    at = index;
  }
}
