package dev.handoff.importer.keepalived;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits shell text into commands and their words. Handles quotes, comments and separators, but not
 * the shell's grammar: {@code if} and {@code done} are ordinary words.
 *
 * <p>Quotes are removed from each word. A variable is kept as {@code ${NAME}}, and any other
 * expansion is replaced by {@link #UNKNOWN}. The commands inside {@code $(…)} are listed like all
 * other commands.
 */
final class ShellText {
  /** The placeholder for a value that is known only when the script runs. */
  static final String UNKNOWN = "$?";

  /**
   * The keyword that marks a function definition in the result. For example, {@code name()} is
   * listed as the two words {@code function name}.
   */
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
   * One command of the script, before variables are substituted.
   *
   * @param number the 1-based number of the line on which the command starts
   * @param outputs the files to which the command redirects its output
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

  /**
   * Returns the words of a single simple command, or an empty list if the text needs a shell, for
   * example because it contains a pipe or a variable.
   */
  static List<String> splitSimpleCommand(String text) {
    // Remove quoted strings before looking for shell syntax, because their content is literal. Keep
    // double-quoted strings that contain $ or a backtick, because the shell expands those.
    String unquoted = text.replaceAll("'[^']*+'|\"[^\"$`]*+\"", "");
    List<Line> lines = new ShellText(text).lines();
    return unquoted.matches("(?s).*[|&;<>$`()].*|\\w+=.*") || lines.size() != 1
        ? List.of()
        : lines.getFirst().words();
  }

  /**
   * Returns the parsed commands, ordered by where they end in the text. A command inside {@code
   * $(…)} therefore precedes the enclosing command.
   */
  List<Line> lines() {
    return lines;
  }

  /**
   * Returns the number of the line with an unclosed quote or bracket, or 0 if the whole text was
   * parsed.
   */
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
        // Discard the words before an unmatched ')', because they are a 'case' pattern such as
        // BACKUP|FAULT, and not commands.
        pipeline.clear();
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

  /** Reads the next word or redirection, and adds it to the last command of the pipeline. */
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

  /**
   * Reads one character, resolving a backslash escape. Inside double quotes, a backslash escapes
   * only a double quote, backslash, dollar sign, backtick or newline.
   */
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

  /**
   * Advances past the pattern if it matches at the current position, and returns whether it
   * matched. {@link #token} then holds the captured groups.
   */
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
