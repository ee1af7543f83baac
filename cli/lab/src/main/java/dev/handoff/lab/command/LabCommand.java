package dev.handoff.lab.command;

import dev.handoff.config.SpecResult;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Schedule;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.lab.scenario.FailoverScenario;
import dev.handoff.lab.scenario.JsonReporter;
import dev.handoff.lab.scenario.LabReporter;
import dev.handoff.lab.scenario.LabTarget;
import dev.handoff.lab.scenario.Scenario;
import dev.handoff.lab.scenario.ScenarioPlayer;
import dev.handoff.lab.scenario.ScenarioReader;
import dev.handoff.lab.scenario.ScenarioResult;
import dev.handoff.lab.scenario.ScenarioTarget;
import dev.handoff.lab.scenario.SpecFile;
import dev.handoff.lab.scenario.StoryReporter;
import dev.handoff.lab.scenario.TextReporter;
import dev.handoff.lab.screen.LineMode;
import dev.handoff.lab.screen.TerminalScreen;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.Variables;
import dev.handoff.ui.operator.OperatorVerbs.DurationWithUnit;
import dev.handoff.ui.text.AnsiColors;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code handoff lab}, which runs a cluster on this machine. */
@Command(
    name = "lab",
    description = {
      "Run a cluster on this machine, without a cloud account.",
      "The lab runs real beacons (the node agents) and real services against a simulated"
          + " cloud. With --scenario, the lab runs the steps in a scenario file and checks the"
          + " results.",
      "Without a scenario, the lab is interactive and you cause the failures yourself."
          + " Type 'help' at the prompt to see how. In this mode, the default rate limit is 60"
          + " moves per minute."
    },
    footer = "handoff lab --dashboard 8421")
public class LabCommand extends BaseCommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "SPEC",
      description =
          "The cluster spec to run. If you pass a dash (-), the lab reads the spec from"
              + " standard input and demonstrates one failover. Default: the quickstart cluster.")
  private @Nullable Path specFile;

  @Option(names = "--scenario", paramLabel = "FILE", description = "The scenario to run.")
  private @Nullable Path scenarioFile;

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description = "Replace {{NAME}} in the input with VALUE. Can be repeated.")
  private Map<String, String> variables = new HashMap<>();

  @Option(
      names = "--schedule",
      paramLabel = "DURATION",
      defaultValue = "1m",
      converter = DurationWithUnit.class,
      description =
          "The interval between scheduled runs of the controller. Default:" + " ${DEFAULT-VALUE}.")
  private Duration schedule = Schedule.INTERVAL;

  @Option(
      names = "--dashboard",
      paramLabel = "PORT",
      description = "Serve the dashboard on this port of 127.0.0.1. Use 0 for any free port.")
  private @Nullable Integer dashboardPort;

  @Option(
      names = "--verbose",
      description = "Print every step and event, even if the scenario has its own narration.")
  private boolean verbose;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  /**
   * Returns the external cloud to run against, or null to use the embedded cloud. The test tools
   * override this method.
   */
  protected @Nullable ExternalCloud externalCloud(ClusterSpec spec) {
    return null;
  }

  @Override
  public Integer call() throws IOException {
    if (scenarioFile != null && specFile != null) {
      throw usageError("use either SPEC or --scenario: a scenario names its own spec");
    }
    Variables substitutions = new Variables(variables);
    return scenarioFile != null ? runScenario(scenarioFile, substitutions) : runSpec(substitutions);
  }

  private int runScenario(Path file, Variables substitutions) throws IOException {
    return switch (ScenarioReader.read(file, substitutions)) {
      case ScenarioResult.Invalid invalid -> reportInvalidInput(invalid.toString());
      case ScenarioResult.Valid valid ->
          runScenario(
              OperatorCommand.Apply.ofFile(valid.scenario().spec(), valid.specText()),
              valid.scenario().poweredOffNodes(),
              valid.warnings(),
              valid.scenario().hasNarration() && !verbose && !json
                  ? new StoryReporter(out()::println, AnsiColors.ofEnvironment())
                  : newReporter(),
              _ -> valid.scenario());
    };
  }

  private int runScenario(
      OperatorCommand.Apply initialApply,
      Set<String> poweredOffNodes,
      List<String> warnings,
      LabReporter reporter,
      Function<ScenarioTarget, Scenario> scenario)
      throws IOException {
    try (LabSession session =
        LabSession.start(
            initialApply, buildSessionSettings(initialApply.spec(), poweredOffNodes), reporter)) {
      reporter.onLabStart(
          session.lab().spec(), session.lab().urls(), collectStartupNotes(session, warnings));
      boolean ok =
          new ScenarioPlayer(new LabTarget(session.lab()), reporter, new SystemTime())
              .run(scenario.apply(new LabTarget(session.lab())));
      return ok ? ExitCode.DONE : ExitCode.FAILED;
    }
  }

  private LabSession.Settings buildSessionSettings(ClusterSpec spec, Set<String> poweredOffNodes) {
    if (dashboardPort != null && (dashboardPort < 0 || dashboardPort > 65_535)) {
      throw usageError("a port is a number from 0 to 65535");
    }
    return new LabSession.Settings(poweredOffNodes, schedule, externalCloud(spec), dashboardPort);
  }

  private static List<String> collectStartupNotes(LabSession session, List<String> warnings) {
    List<String> notes = new ArrayList<>(warnings);
    notes.addAll(session.notes());
    return notes;
  }

  private LabReporter newReporter() {
    return json
        ? new JsonReporter(out()::println, err()::println)
        : new TextReporter(out()::println, AnsiColors.ofEnvironment());
  }

  private int runSpec(Variables substitutions) throws IOException {
    Path file = specFile == null ? quickstartSpecPath() : specFile;
    boolean piped = file.toString().equals("-");
    return switch (piped
        ? SpecFile.read(System.in, substitutions)
        : SpecFile.read(file, substitutions)) {
      case SpecResult.Invalid invalid -> reportInvalidInput(invalid.toString());
      case SpecResult.Valid valid when piped ->
          runScenario(
              OperatorCommand.Apply.ofFile(valid.spec(), valid.text()),
              Set.of(),
              valid.warnings(),
              newReporter(),
              target -> FailoverScenario.createWhenActive(valid.spec(), target, new SystemTime()));
      case SpecResult.Valid valid -> {
        var initialApply =
            OperatorCommand.Apply.ofFile(withInteractiveMoveLimit(valid), valid.text());
        if (!json && AnsiColors.isTerminal()) {
          runOnTerminal(initialApply);
        } else {
          runLineMode(initialApply);
        }
        yield ExitCode.DONE;
      }
    };
  }

  /**
   * Returns the spec with a higher move limit, which also lets groups fail back immediately. An
   * interactive user would exceed the default limit within minutes. If the file sets {@code
   * limits}, the spec is returned unchanged, even if those limits equal the defaults.
   */
  private static ClusterSpec withInteractiveMoveLimit(SpecResult.Valid valid) {
    ClusterSpec spec = valid.spec();
    boolean fileSetsLimits =
        Objects.requireNonNullElse(valid.text(), "")
            .lines()
            .anyMatch(line -> line.startsWith("limits:"));
    return !fileSetsLimits && spec.limits().equals(Limits.DEFAULT)
        ? spec.withLimits(new Limits(60, Duration.ofMinutes(1), Duration.ZERO))
        : spec;
  }

  private void runOnTerminal(OperatorCommand.Apply initialApply) throws IOException {
    AnsiColors colors = AnsiColors.ofEnvironment();
    try (TerminalScreen screen = TerminalScreen.open(colors)) {
      TextReporter textReporter = new TextReporter(screen.linePrinter(), colors);
      try (LabSession session =
          LabSession.start(
              initialApply, buildSessionSettings(initialApply.spec(), Set.of()), textReporter)) {
        textReporter.onLabStart(session.lab().spec(), session.lab().urls(), session.notes());
        screen.run(session.lab(), session.client());
      }
    }
  }

  private void runLineMode(OperatorCommand.Apply initialApply) throws IOException {
    LabReporter reporter = newReporter();
    try (LabSession session =
        LabSession.start(
            initialApply, buildSessionSettings(initialApply.spec(), Set.of()), reporter)) {
      reporter.onLabStart(session.lab().spec(), session.lab().urls(), session.notes());
      LineMode.run(
          session.lab(),
          session.client(),
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)),
          json ? err()::println : out()::println);
    }
  }

  private static Path quickstartSpecPath() {
    return Path.of(
        System.getProperty("handoff.home", ""), "infra", "examples", "quickstart", "cluster.yaml");
  }

  private int reportInvalidInput(String problems) {
    err().println(problems);
    return ExitCode.BAD_INPUT;
  }
}
