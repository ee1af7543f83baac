package dev.handoff.commands.example;

import dev.handoff.lab.scenario.Scenario;
import dev.handoff.lab.scenario.ScenarioStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Formats a scenario run as an operator's session: actions, queries and output. */
final class Transcript {

  private static final List<String> HEADER =
      List.of(
          "# What an operator sees while scenario.yaml is played; the tests compare it with each play.",
          "# What differs from play to play is written as <time>, <port> and <id>.",
          "# Lines with # are done to the machines, lines with $ are typed.");

  private static final Map<Pattern, String> VARYING =
      Map.of(
          Pattern.compile("127\\.0\\.0\\.1:\\d+"),
          "127.0.0.1:<port>",
          Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d(:\\d\\d(\\.\\d+)?)?Z"),
          "<time>",
          Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d UTC"),
          "<time>",
          Pattern.compile("[0-9.]+ (ms|s|min|h) left"),
          "<time> left",
          Pattern.compile("(alert: +)\\S+-\\d+-[0-9a-z]+"),
          "$1<id>",
          Pattern.compile("\\(\\S+-\\d+-[0-9a-z]{8,}\\)"),
          "(<id>)",
          Pattern.compile("[0-9]+ (s|min|h|d) ago"),
          "<time> ago",
          Pattern.compile(
              "(expires in|ends in|- in|no heartbeat from \\S+ for) [0-9.]+ (ms|s|min|h)"),
          "$1 <time>",
          // Either may notice first: the parent process knows the exit status, a monitor does not.
          Pattern.compile(": not running$"),
          ": killed by SIGKILL",
          // A mail may be written while the node still cleans up after the failure.
          Pattern.compile("(?:not known whether served|state unknown): (\\S+) is stopping on"),
          "not served: $1 has failed on");

  private Transcript() {}

  /**
   * Returns the session as lines.
   *
   * @param shown each step's output, by index
   */
  static List<String> of(Scenario scenario, Map<Integer, List<String>> shown) {
    List<String> lines = new ArrayList<>(HEADER);
    boolean inDeeds = false;
    for (Scenario.NumberedStep placed : scenario.steps()) {
      switch (placed.step()) {
        case ScenarioStep.Expect _, ScenarioStep.Wait _, ScenarioStep.Say _ -> {}
        case ScenarioStep.Action action -> {
          if (!inDeeds) {
            lines.add("");
          }
          inDeeds = true;
          lines.add(
              action instanceof ScenarioStep.Run run
                  ? "$ handoff " + run.line()
                  : "# " + action.describe());
        }
        case ScenarioStep.Show show -> {
          inDeeds = false;
          lines.add("");
          lines.addAll(prompt(show));
          shown.getOrDefault(placed.index(), List.of()).stream()
              // Whether two failures have the same detail depends on who noticed them first.
              .filter(line -> !line.contains(" fails in the same way on "))
              .map(Transcript::withoutVarying)
              .forEach(lines::add);
        }
      }
    }
    return lines;
  }

  private static List<String> prompt(ScenarioStep.Show show) {
    return switch (show) {
      case ScenarioStep.Status status -> List.of("# " + status.title(), "$ handoff status");
      case ScenarioStep.Explain explain -> List.of("$ handoff explain " + explain.group());
      case ScenarioStep.Mail mail -> List.of("# " + mail.describe());
    };
  }

  /** Replaces values that vary between runs with placeholders. */
  static String withoutVarying(String line) {
    String plain = line;
    for (Map.Entry<Pattern, String> varying : VARYING.entrySet()) {
      plain = varying.getKey().matcher(plain).replaceAll(varying.getValue());
    }
    return plain.stripTrailing();
  }
}
