package dev.handoff.importer.keepalived;

import dev.handoff.importer.keepalived.ShellNode.Place;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects the traced commands, and what they print. */
final class ShellOutput {
  private static final int MAX_LENGTH = 8_192;
  private static final String LOG =
      "(?s)/dev/(null|std(out|err)|tty.*|console|kmsg|fd/.*)|.*(/log/|\\.log).*|.*(/lock/.*|\\.lock)";

  /** Where output goes, and how many doubts there were when that was decided. */
  private record Target(StringBuilder text, boolean file, int doubts) {}

  private final ShellFlow flow;
  private final List<ShellCommand> commands = new ArrayList<>();
  private final Set<List<Object>> seen = new HashSet<>();
  private Target target = new Target(new StringBuilder(), false, 0);
  private int writers;

  ShellOutput(ShellFlow flow) {
    this.flow = flow;
  }

  List<ShellCommand> commands() {
    return commands;
  }

  /** Returns whether writing to this path is more than logging. */
  static boolean matters(String path) {
    return !path.matches(LOG);
  }

  /** Records a command that the trace does not follow any further. */
  void add(Place at, List<String> words) {
    List<String> shown = ShellValues.shown(words);
    String program = ShellCommand.program(shown.getFirst());
    boolean writes =
        target.file()
            || (program.equals("tee")
                && shown.stream().skip(1).anyMatch(word -> !word.startsWith("-") && matters(word)));
    writers += target.file() ? 1 : 0;
    // A repetition that may not happen, such as a retry, does not make a command conditional.
    if (seen.add(List.of(at, shown, writes)) || flow.doubts() == 0) {
      commands.add(
          new ShellCommand(at.file(), at.line(), shown, flow.doubts() > 0, writes, flow.choices()));
    }
    print(printed(program, words.subList(1, words.size())));
    flow.state().status =
        program.matches("true|false|:|echo") ? Truth.of(!program.equals("false")) : Truth.UNKNOWN;
  }

  /** Knows the commands with which scripts find their own folder. */
  private String printed(String program, List<String> arguments) {
    List<String> operands = arguments.stream().filter(word -> !word.matches("--|-[fpPv]")).toList();
    String path = operands.size() == 1 ? operands.getFirst() : "";
    String mark = ShellValues.known(path) ? "" : ShellValues.ASSUMED;
    boolean named = path.matches("(?s).+/[^/]+");
    return switch (program) {
      case "true", "false", ":", "cd", "test", "logger", "sleep" -> "";
      case "pwd" -> flow.state().value("PWD") + "\n";
      case "echo" ->
          String.join(" ", arguments).matches("(?s)-[neE].*|.*\\\\.*")
              ? ShellValues.UNKNOWN
              : String.join(" ", arguments) + "\n";
      case "dirname" ->
          named ? path.substring(0, path.lastIndexOf('/')) + mark + "\n" : ShellValues.UNKNOWN;
      case "basename" -> named ? ShellCommand.program(path) + mark + "\n" : ShellValues.UNKNOWN;
      case "which", "command", "type" ->
          path.matches("\\w+") ? ShellValues.assumed("/usr/bin/" + path) : ShellValues.UNKNOWN;
      case "readlink", "realpath" -> named ? ShellValues.assumed(path) + "\n" : ShellValues.UNKNOWN;
      default -> ShellValues.UNKNOWN;
    };
  }

  private void print(String text) {
    if (target.text().length() <= MAX_LENGTH && !text.isEmpty()) {
      target.text().append(flow.doubts() > target.doubts() ? ShellValues.UNKNOWN : text);
    }
  }

  /** Runs a body and returns what it prints, without the last line ends. */
  String capture(Runnable body) {
    StringBuilder text = new StringBuilder();
    with(new Target(text, false, flow.doubts()), body);
    while (!text.isEmpty() && text.charAt(text.length() - 1) == '\n') {
      text.setLength(text.length() - 1);
    }
    return text.length() > MAX_LENGTH / 2 ? ShellValues.UNKNOWN : text.toString();
  }

  /**
   * Runs a body with redirections.
   *
   * @param standard whether they include the standard output
   * @param file whether one of them writes to a file that matters
   */
  void redirect(Place at, boolean standard, boolean file, Runnable body) {
    Target redirected =
        standard
            ? new Target(new StringBuilder(), file, 0)
            : new Target(target.text(), file || target.file(), target.doubts());
    int before = writers;
    with(redirected, body);
    if (file && writers == before) {
      commands.add(
          new ShellCommand(
              at.file(), at.line(), List.of(">"), flow.doubts() > 0, true, flow.choices()));
    }
  }

  private void with(Target inner, Runnable body) {
    Target outer = target;
    target = inner;
    body.run();
    target = outer;
  }
}
