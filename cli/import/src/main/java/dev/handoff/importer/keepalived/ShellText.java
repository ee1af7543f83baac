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
  private static final Pattern FUNCTION_DEFINITION =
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
  private int position;
  private int line = 1;
  private int nesting;
  private int firstUnreadableLine;
  private @Nullable String hereDocumentEnd;

  ShellText(String text) {
    this.text = text;
    token = BLANK.matcher(text);
    parseCommandsUntil('\0');
    if (position < text.length()) {
      markRestUnreadable(line);
    }
  }

  /** Returns the words of a text that is one command without shell syntax; otherwise nothing. */
  static List<String> splitSimpleCommand(String text) {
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
  int firstUnreadableLine() {
    return firstUnreadableLine;
  }

  private void parseCommandsUntil(char terminator) {
    int startLine = line;
    if (++nesting > MAX_NESTING) {
      markRestUnreadable(startLine);
    }
    List<Line> pipeline = new ArrayList<>(List.of(newEmptyCommand()));
    while (position < text.length() && text.charAt(position) != terminator) {
      if (tryConsume(BLANK) || tryConsume(DESCRIPTOR) || tryConsume(ARITHMETIC)) {
        continue;
      }
      if (tryConsume(SEPARATOR)) {
        flushPipeline(pipeline);
        if (token.group().equals("\n")) {
          skipHereDocument();
        }
      } else if (tryConsume('|')) {
        pipeline.add(newEmptyCommand());
      } else if (tryConsume(')')) {
        pipeline.clear(); // What came before was a pattern of 'case', such as BACKUP|FAULT.
        pipeline.add(newEmptyCommand());
      } else if (tryConsume('(')) {
        parseCommandsUntil(')');
      } else {
        readWordOrRedirection(pipeline, terminator);
      }
    }
    if (terminator != '\0' && !tryConsume(terminator)) {
      markRestUnreadable(startLine);
    }
    if (firstUnreadableLine == 0) {
      flushPipeline(pipeline);
    }
    nesting--;
  }

  /** Reads a word or a redirection of the last command. */
  private void readWordOrRedirection(List<Line> pipeline, char terminator) {
    if (pipeline.getLast().words().isEmpty()) {
      pipeline.add(new Line(line, new ArrayList<>(), pipeline.removeLast().outputs()));
    }
    Line command = pipeline.getLast();
    if (tryConsume(FUNCTION_DEFINITION)) {
      lines.add(
          new Line(
              line, List.of(FUNCTION, token.group(token.group(1) == null ? 2 : 1)), List.of()));
      command.words().clear();
    } else if (tryConsume(ARRAY)) {
      command.words().add(token.group(1) + "=" + UNKNOWN);
    } else if (tryConsume(HERE_DOCUMENT)) {
      hereDocumentEnd = token.group(1);
    } else if (tryConsume(REDIRECTION)) {
      boolean output = token.group(1).startsWith(">");
      String target = readWord(terminator);
      if (output && !target.isEmpty()) {
        command.outputs().add(target);
      }
    } else {
      command.words().add(readWord(terminator));
    }
  }

  private String readWord(char terminator) {
    int startLine = line;
    StringBuilder word = new StringBuilder();
    boolean inDoubleQuotes = false;
    while (position < text.length()
        && (inDoubleQuotes || (" \t\r\n;&|()<>" + terminator).indexOf(text.charAt(position)) < 0)) {
      if (tryConsume('"')) {
        inDoubleQuotes = !inDoubleQuotes;
      } else if (!inDoubleQuotes && text.charAt(position) == '\'') {
        if (!tryConsume(SINGLE_QUOTED)) {
          markRestUnreadable(startLine);
        } else {
          word.append(token.group(1));
        }
      } else if (tryConsume(VARIABLE)) {
        word.append("${").append(token.group(token.group(1) == null ? 2 : 1)).append('}');
      } else if (tryConsume(ARITHMETIC) || tryConsume(EXPANSION) || tryReadCommandSubstitution()) {
        word.append(UNKNOWN);
      } else {
        word.append(readCharacter(inDoubleQuotes));
      }
    }
    if (inDoubleQuotes) {
      markRestUnreadable(startLine);
    }
    return word.toString();
  }

  private boolean tryReadCommandSubstitution() {
    boolean isDollarForm = text.startsWith("$(", position);
    if (!isDollarForm && text.charAt(position) != '`') {
      return false;
    }
    advanceTo(position + (isDollarForm ? 2 : 1));
    parseCommandsUntil(isDollarForm ? ')' : '`');
    return true;
  }

  /** Reads one character. Within double quotes, a backslash escapes only a few. */
  private String readCharacter(boolean inDoubleQuotes) {
    boolean escapes =
        text.charAt(position) == '\\'
            && position + 1 < text.length()
            && (!inDoubleQuotes || "\"\\$`\n".indexOf(text.charAt(position + 1)) >= 0);
    advanceTo(position + (escapes ? 2 : 1));
    char character = text.charAt(position - 1);
    return escapes && character == '\n' ? "" : String.valueOf(character);
  }

  private void skipHereDocument() {
    if (hereDocumentEnd != null) {
      Matcher terminator = Pattern.compile("(?m)^\\t*+" + hereDocumentEnd + "$").matcher(text);
      hereDocumentEnd = null;
      if (terminator.find(position)) {
        advanceTo(terminator.end());
      } else {
        markRestUnreadable(line - 1);
      }
    }
  }

  private Line newEmptyCommand() {
    return new Line(line, new ArrayList<>(), new ArrayList<>());
  }

  private void flushPipeline(List<Line> pipeline) {
    pipeline.stream()
        .filter(c -> !c.words().isEmpty() || !c.outputs().isEmpty())
        .forEach(lines::add);
    pipeline.clear();
    pipeline.add(newEmptyCommand());
  }

  private void markRestUnreadable(int fromLine) {
    firstUnreadableLine =
        firstUnreadableLine == 0 ? fromLine : Math.min(firstUnreadableLine, fromLine);
    position = text.length();
  }

  private boolean tryConsume(char expected) {
    boolean found = position < text.length() && text.charAt(position) == expected;
    if (found) {
      position++;
    }
    return found;
  }

  /** Reads on if the text continues with a pattern. {@link #token} then has its groups. */
  private boolean tryConsume(Pattern pattern) {
    boolean found = token.usePattern(pattern).region(position, text.length()).lookingAt();
    if (found) {
      advanceTo(token.end());
    }
    return found;
  }

  private void advanceTo(int index) {
    line += (int) text.substring(position, index).chars().filter(c -> c == '\n').count();
    position = index;
  }
}
