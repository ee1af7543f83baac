package dev.handoff.commands.validate;

import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.scenario.ScenarioReader;
import dev.handoff.lab.scenario.ScenarioResult;
import dev.handoff.lab.scenario.SpecFile;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.Variables;
import dev.handoff.ui.operator.Placeholders;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a spec or a scenario without running anything. */
@Command(
    name = "validate",
    description = {
      "Check a cluster spec or a lab scenario for errors.",
      "The command reports each error with its line and column, and needs no cloud"
          + " account. It also refuses a spec that does not choose its protection from split brain,"
          + " omits the prefix of a private IP, stops a group that would keep serving, or holds a password. The exit code is 1 if the spec is valid but"
          + " still contains placeholders."
    },
    footer = "handoff validate cluster.yaml")
public final class ValidateCommand extends BaseCommand {

  @Parameters(paramLabel = "FILE", description = "The file to check.")
  private Path file = Path.of("");

  @Option(names = "--scenario", description = "Check the file as a lab scenario.")
  private boolean isScenario;

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description = "Replace {{NAME}} in the input with VALUE. Can be repeated.")
  private Map<String, String> variables = new HashMap<>();

  @Override
  public Integer call() {
    Variables substitutions = new Variables(variables);
    return isScenario
        ? printResult(ScenarioReader.read(file, substitutions))
        : printResult(SpecFile.read(file, substitutions));
  }

  private int printResult(ScenarioResult result) {
    return switch (result) {
      case ScenarioResult.Invalid invalid -> printErrors(invalid.toString());
      case ScenarioResult.Valid valid -> {
        valid.warnings().forEach(out()::println);
        out()
            .println(
                file
                    + ": a scenario of "
                    + formatCount(valid.scenario().steps().size(), "step", "steps")
                    + " for "
                    + summarizeSpec(valid.scenario().spec()));
        yield ExitCode.DONE;
      }
    };
  }

  private int printResult(SpecResult result) {
    return switch (result) {
      case SpecResult.Invalid invalid -> printErrors(invalid.toString());
      case SpecResult.Valid valid -> {
        valid.warnings().forEach(out()::println);
        List<String> placeholders = Placeholders.findIn(file, valid);
        if (!valid.openChoices().isEmpty()) {
          placeholders.forEach(err()::println);
          yield printErrors(valid.describeOpenChoices());
        }
        out().println(file + ": " + summarizeSpec(valid.spec()));
        placeholders.forEach(err()::println);
        yield placeholders.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
      }
    };
  }

  private int printErrors(String problems) {
    err().println(problems);
    return ExitCode.BAD_INPUT;
  }

  private static String summarizeSpec(ClusterSpec spec) {
    return "cluster %s with %s, %s, %s"
        .formatted(
            spec.cluster(),
            formatCount(spec.nodes().size(), "node", "nodes"),
            formatCount(spec.groups().size(), "group", "groups"),
            formatCount(spec.addresses().count(), "address", "addresses"));
  }

  private static String formatCount(long number, String singular, String plural) {
    return number + " " + (number == 1 ? singular : plural);
  }
}
