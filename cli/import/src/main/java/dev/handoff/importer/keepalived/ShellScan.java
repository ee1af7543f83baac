package dev.handoff.importer.keepalived;

import dev.handoff.importer.keepalived.ShellText.Line;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the commands that are written in a notify command line and in the scripts that it names.
 *
 * <p>Nothing is run or evaluated. A command is listed once, whatever condition, loop or function
 * surrounds it. A variable is replaced only if a script gives it a single plain value.
 */
final class ShellScan {
  private static final int MAX_SCRIPTS = 32;
  private static final int MAX_VALUE_LENGTH = 4_096;
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)(\\w+)(\\+?)=(.*)");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

  /**
   * Matches the shell keywords that can precede a command or an assignment, such as {@code if} and
   * {@code export}.
   */
  private static final String LEADING_KEYWORDS =
      "if|then|elif|else|while|until|do|time|[!{]|export|local|readonly";

  /**
   * Matches the control-flow keywords that start a statement that runs no program, such as {@code
   * fi} and {@code exit}.
   */
  private static final String NON_COMMAND_KEYWORDS =
      "fi|done|esac|}|case|in|for|exit|return|break|continue";

  /**
   * Matches the wrapper programs, such as {@code sudo}, that run another command given in their
   * arguments.
   */
  private static final String WRAPPERS = "sudo|env|timeout|flock|nice|nohup|setsid|exec";

  /**
   * Matches the programs that the scan recognises in the arguments of a wrapper such as {@code
   * sudo}.
   */
  private static final String WRAPPED_PROGRAMS = "aws|oci|systemctl|service|ip|(ba|da)?sh|.+\\.sh";

  /**
   * Matches the start of a command whose program is an unresolved variable, including any global
   * options, as in {@code $AWS --region eu-west-1}.
   */
  private static final String VARIABLE_PROGRAM = "(?s)\\$\\S* (--\\S+ ([^-]\\S* )?)*";

  private static final String AWS_BEHIND_VARIABLE = VARIABLE_PROGRAM + "ec2 .*";
  private static final String OCI_BEHIND_VARIABLE =
      VARIABLE_PROGRAM
          + "(network (p(ublic|rivate)-ip|vnic|route-table|subnet)|compute instance) .*";

  /**
   * The maximum number of words that are examined to recognise a cloud CLI call through a variable,
   * as in {@code $AWS --region eu-west-1 ec2}.
   */
  private static final int MAX_CLI_PREFIX_WORDS = 12;

  private static final String HARMLESS_OUTPUT_PATH =
      "(?s)/dev/(null|std(out|err)|tty.*|console|kmsg|fd/.*)|.*(/log/|\\.log).*|.*(/lock/.*|\\.lock)";

  private final Directive origin;
  private final Source.Finder finder;
  private final List<ShellCommand> commands = new ArrayList<>();
  private final Set<String> scripts = new LinkedHashSet<>();
  private int openedScriptCount;

  /**
   * The variables and functions that a script defines, including those of the files that it
   * sources.
   */
  private record Scope(
      Map<String, String> values, Set<String> mutableVariables, Set<String> functions) {
    /**
     * Creates a script's scope, with {@code $1}, {@code $2} and so on set from its command line.
     * The first word is the script's name.
     */
    static Scope forInvocation(List<String> call) {
      Map<String, String> values = new HashMap<>();
      for (int i = 1; i < call.size(); i++) {
        values.put(Integer.toString(i), call.get(i));
      }
      return new Scope(values, new HashSet<>(), new HashSet<>());
    }
  }

  /** Scans a command line of a directive such as {@code notify_master}. */
  ShellScan(Directive origin, String commandLine, Source.Finder finder) {
    this.origin = origin;
    this.finder = finder;
    scanScriptText(origin.file(), origin.line(), commandLine, Scope.forInvocation(List.of()));
  }

  /** Returns the commands in the order of the text. */
  List<ShellCommand> commands() {
    return commands;
  }

  /** Returns the names of the files that were scanned. */
  Set<String> scripts() {
    return scripts;
  }

  private void scanScriptText(String file, int firstLine, String text, Scope scope) {
    ShellText parsed = new ShellText(text);
    Map<String, String> assigned = new HashMap<>(scope.values());
    parsed
        .lines()
        .forEach(line -> recordFunctionsAndVariables(stripLeadingKeywords(line), scope, assigned));
    for (Line line : parsed.lines()) {
      List<String> words = stripLeadingKeywords(line);
      while (!words.isEmpty() && tryRecordAssignment(words.getFirst(), scope)) {
        words = words.subList(1, words.size());
      }
      words = words.stream().map(word -> expandVariables(word, scope)).toList();
      boolean writes =
          line.outputs().stream()
              .anyMatch(output -> !expandVariables(output, scope).matches(HARMLESS_OUTPUT_PATH));
      int lineNumber = firstLine + line.number() - 1;
      if (isCommand(words)) {
        addCommandOrScanItsScript(
            new ShellCommand(file, lineNumber, unwrapCommand(words, scope), writes), scope);
      } else if (writes) {
        recordOutputRedirection(file, lineNumber);
      }
    }
    if (parsed.firstUnreadableLine() > 0) {
      int lineNumber = firstLine + parsed.firstUnreadableLine() - 1;
      commands.add(new ShellCommand(file, lineNumber, List.of(ShellCommand.UNREADABLE), false));
    }
  }

  /** Records that a whole block or script writes its output to a file. */
  private void recordOutputRedirection(String file, int line) {
    commands.add(new ShellCommand(file, line, List.of(">"), true));
  }

  /**
   * Records in the scope any function that a command defines, and any variable whose value changes
   * while the script runs. The scan does not substitute those variables.
   */
  private static void recordFunctionsAndVariables(
      List<String> words, Scope scope, Map<String, String> assignedValues) {
    for (String word : words) {
      Matcher assignment = ASSIGNMENT.matcher(word);
      if (assignment.matches()) {
        String before = assignedValues.put(assignment.group(1), assignment.group(3));
        if (!assignment.group(2).isEmpty()
            || (before != null && !before.equals(assignment.group(3)))) {
          scope.mutableVariables().add(assignment.group(1));
        }
      }
    }
    String first = words.isEmpty() ? "" : words.getFirst();
    if (first.matches("for|read|unset")) {
      scope.mutableVariables().addAll(words);
    }
    if (first.equals(ShellText.FUNCTION) && words.size() > 1) {
      scope.functions().add(words.get(1));
    }
    // Stop substituting $1, $2 and so on, because inside a function, or after 'shift' or 'set --',
    // they no longer refer to the script's original arguments.
    if (first.matches(ShellText.FUNCTION + "|shift")
        || (first.equals("set") && words.contains("--"))) {
      scope.values().keySet().removeIf(name -> name.matches("[0-9]+"));
    }
  }

  private static List<String> stripLeadingKeywords(Line line) {
    return line.words().stream().dropWhile(word -> word.matches(LEADING_KEYWORDS)).toList();
  }

  /**
   * Returns whether a word is a variable assignment. If so, also stores the value in the scope,
   * unless it is computed at run time, as with {@code $(…)}.
   */
  private static boolean tryRecordAssignment(String word, Scope scope) {
    Matcher assignment = ASSIGNMENT.matcher(word);
    if (!assignment.matches()) {
      return false;
    }
    String value = expandVariables(assignment.group(3), scope);
    if (!value.contains(ShellText.UNKNOWN)) {
      scope.values().put(assignment.group(1), value);
    }
    return true;
  }

  /**
   * Returns the word with each known variable replaced by its value. Unknown variables remain as
   * {@code $NAME}.
   */
  private static String expandVariables(String word, Scope scope) {
    StringBuilder result = new StringBuilder();
    Matcher variable = VARIABLE.matcher(word);
    while (variable.find() && result.length() <= MAX_VALUE_LENGTH) {
      String name = variable.group(1);
      String value = scope.mutableVariables().contains(name) ? null : scope.values().get(name);
      variable.appendReplacement(
          result, Matcher.quoteReplacement(value == null ? "$" + name : value));
    }
    return result.length() > MAX_VALUE_LENGTH
        ? ShellText.UNKNOWN
        : variable.appendTail(result).toString();
  }

  /**
   * Returns whether the words are a command rather than shell syntax. Words that end with {@code
   * ]]} are excluded, because splitting {@code [[ a && b ]]} at {@code &&} makes the second half
   * look like a command.
   */
  private static boolean isCommand(List<String> words) {
    return !words.isEmpty()
        && !words.getFirst().matches(NON_COMMAND_KEYWORDS + "|" + ShellText.FUNCTION)
        && !words.getLast().equals("]]");
  }

  /**
   * Returns the command that actually runs behind a wrapper, function or variable, as in {@code
   * sudo -u ha aws …}, {@code retry 3 aws …} or {@code $OCI …}.
   */
  private static List<String> unwrapCommand(List<String> commandWords, Scope scope) {
    List<String> words = new ArrayList<>(List.of(commandWords.getFirst().split(" ", -1)));
    words.addAll(commandWords.subList(1, commandWords.size()));
    String program = ShellCommand.baseName(words.getFirst());
    if (!program.matches(WRAPPERS + "|\\$.*|") && !scope.functions().contains(program)) {
      return words;
    }
    for (int i = 0; i < words.size(); i++) {
      List<String> call = words.subList(i, Math.min(words.size(), i + MAX_CLI_PREFIX_WORDS));
      String start = String.join(" ", call) + " ";
      if (start.matches(AWS_BEHIND_VARIABLE) || start.matches(OCI_BEHIND_VARIABLE)) {
        words.set(i, start.matches(AWS_BEHIND_VARIABLE) ? "aws" : "oci");
      }
      if (ShellCommand.baseName(words.get(i)).matches(WRAPPED_PROGRAMS)) {
        return words.subList(i, words.size());
      }
    }
    return words;
  }

  /**
   * Adds a command to the result. If the command runs a shell script that can be found, adds the
   * script's commands instead.
   */
  private void addCommandOrScanItsScript(ShellCommand command, Scope scope) {
    List<String> words = command.words();
    boolean isSourced = words.size() > 1 && words.getFirst().matches("source|\\.");
    boolean runsShell = words.size() > 1 && command.program().matches("(ba|da)?sh");
    List<String> call = isSourced || runsShell ? words.subList(1, words.size()) : words;
    boolean mayOpen = openedScriptCount < MAX_SCRIPTS;
    Source script =
        mayOpen ? findShellScript(call.getFirst(), command.file(), isSourced || runsShell) : null;
    boolean inline = mayOpen && runsShell && call.size() == 2 && call.getFirst().equals("-c");
    if (command.writesFile() && (inline || script != null)) {
      recordOutputRedirection(command.file(), command.line());
    }
    if (inline) {
      openedScriptCount++;
      scanScriptText(
          command.file(), command.line(), call.getLast(), Scope.forInvocation(List.of()));
    } else if (script != null) {
      openedScriptCount++;
      scripts.add(script.name());
      scanScriptText(
          script.name(), 1, script.text(), isSourced ? scope : Scope.forInvocation(call));
    } else if (command.program().equals("tee")) {
      boolean writes =
          words.stream().skip(1).anyMatch(word -> !word.matches("-.*|" + HARMLESS_OUTPUT_PATH));
      commands.add(
          new ShellCommand(command.file(), command.line(), words, writes || command.writesFile()));
    } else if (command.writesFile() || !scope.functions().contains(words.getFirst())) {
      commands.add(command);
    }
  }

  /**
   * Returns the shell script at a path, or null if none is found. Also returns null if the file
   * name contains a wildcard or a variable, because the name could then match several files.
   */
  private @Nullable Source findShellScript(
      String path, String callingFile, boolean allowBareFileName) {
    if ((!allowBareFileName && !path.contains("/"))
        || ShellCommand.baseName(path).matches("(?s).*[$*?\\[{].*")) {
      return null;
    }
    // For a relative path, look in the calling script's directory first, because a path such as
    // ./ids or $(dirname $0)/ids most likely refers to that directory.
    String sibling =
        callingFile.substring(0, callingFile.lastIndexOf('/') + 1) + ShellCommand.baseName(path);
    return Stream.of(path.startsWith("/") ? path : sibling, path)
        .flatMap(candidate -> finder.find(origin.file(), candidate).stream())
        .filter(source -> source.text().matches("(?s)(?!#!).*|#![^\\n]*sh\\b.*"))
        .findFirst()
        .orElse(null);
  }
}
