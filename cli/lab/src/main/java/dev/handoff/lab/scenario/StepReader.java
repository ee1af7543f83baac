package dev.handoff.lab.scenario;

import dev.handoff.config.Fields;
import dev.handoff.config.Formats;
import dev.handoff.config.Place;
import dev.handoff.config.Problems;
import dev.handoff.config.Suggestion;
import dev.handoff.lab.cloud.CloudApi;
import dev.handoff.lab.net.LabLink;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.operator.OperatorLine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Parses one step of a scenario. A step is a YAML mapping with a single key: the key is the kind of
 * step, and the value holds its arguments.
 */
final class StepReader {

  static final Duration MAX_DURATION = Duration.ofHours(1);

  private static final List<String> KINDS =
      List.of(
          "kill",
          "hang",
          "resume",
          "fail",
          "heal",
          "elect",
          "stop-node",
          "shut-down-node",
          "start-node",
          "replace-node",
          "spot-notice",
          "freeze-node",
          "thaw-node",
          "cut",
          "delay",
          "jam",
          "join",
          "cloud",
          "run",
          "wait",
          "say",
          "status",
          "explain",
          "mail",
          "expect");

  private static final int LOWEST_STATUS = 100;
  private static final int HIGHEST_STATUS = 599;

  private enum Image {
    GOOD,
    BROKEN
  }

  private final SpecNames names;
  private final Path directory;
  private final Problems problems;

  /**
   * Creates a reader for one scenario.
   *
   * @param directory the directory against which relative file names in operator commands are
   *     resolved
   */
  StepReader(SpecNames names, Path directory, Problems problems) {
    this.names = names;
    this.directory = directory;
    this.problems = problems;
  }

  /**
   * Returns the step, or null if none can be built. A returned step may still be invalid, so the
   * caller must check the reported problems.
   */
  @Nullable ScenarioStep read(Node node) {
    Fields step = Fields.of(node, "a step", problems);
    if (!step.isReadable()) {
      return null;
    }
    if (step.entries().size() != 1) {
      problems.add(
          step.place(),
          "a step has " + step.entries().size() + " keys",
          "one of: " + String.join(", ", KINDS));
      return null;
    }
    Fields.Entry entry = step.entries().iterator().next();
    if (!KINDS.contains(entry.key())) {
      problems.add(
          entry.place(),
          "unknown step " + Problems.quote(entry.key()),
          Suggestion.describeAlternatives(entry.key(), KINDS));
      return null;
    }
    return switch (entry.key()) {
      case "wait" ->
          new ScenarioStep.Wait(
              step.readDuration("wait", Duration.ZERO, Duration.ofMillis(1), MAX_DURATION));
      case "cloud" -> new ScenarioStep.Cloud(step.readEnum("cloud", CloudApi.Condition.NORMAL));
      case "run" -> readRunStep(step);
      case "say" -> new ScenarioStep.Say(step.readText("say", Formats.ANY));
      case "status" -> new ScenarioStep.Status(step.readText("status", Formats.ANY));
      case "explain" -> new ScenarioStep.Explain(names.readGroup(step, "explain"));
      case "mail" -> new ScenarioStep.Mail(step.readText("mail", Formats.ANY));
      default -> readStepWithFields(entry);
    };
  }

  private @Nullable ScenarioStep readStepWithFields(Fields.Entry entry) {
    Fields fields = Fields.of(entry.value(), "'" + entry.key() + "'", problems);
    if (!fields.isReadable()) {
      return null;
    }
    ScenarioStep step =
        switch (entry.key()) {
          case "expect" -> new ExpectationReader(names, problems).read(fields);
          case "kill" -> new ScenarioStep.Kill(names.readNode(fields), names.readService(fields));
          case "hang" -> new ScenarioStep.Hang(names.readNode(fields), names.readService(fields));
          case "resume" ->
              new ScenarioStep.Resume(names.readNode(fields), names.readService(fields));
          case "heal" -> new ScenarioStep.Heal(names.readNode(fields), names.readService(fields));
          case "fail" ->
              new ScenarioStep.Fail(
                  names.readNode(fields),
                  names.readService(fields),
                  fields.readInteger("with", 503, LOWEST_STATUS, HIGHEST_STATUS));
          case "elect" ->
              new ScenarioStep.Elect(
                  names.readGroupWithFollows(fields), names.readNodeList(fields));
          case "stop-node" -> new ScenarioStep.StopNode(names.readNode(fields));
          case "shut-down-node" -> new ScenarioStep.ShutDownNode(names.readNode(fields));
          case "start-node" -> new ScenarioStep.StartNode(names.readNode(fields));
          case "replace-node" ->
              new ScenarioStep.ReplaceNode(
                  names.readNode(fields), fields.readEnum("image", Image.GOOD) == Image.BROKEN);
          case "spot-notice" -> new ScenarioStep.SpotNotice(names.readNode(fields));
          case "freeze-node" -> new ScenarioStep.FreezeNode(names.readNode(fields));
          case "thaw-node" -> new ScenarioStep.ThawNode(names.readNode(fields));
          case "cut" -> new ScenarioStep.Cut(names.readNode(fields), readLink(fields));
          case "delay" -> {
            fields.requiredValue("by");
            yield new ScenarioStep.Delay(
                names.readNode(fields),
                fields.readDuration("by", Duration.ZERO, Duration.ofMillis(1), MAX_DURATION));
          }
          case "jam" -> new ScenarioStep.Jam(names.readNode(fields));
          case "join" -> new ScenarioStep.Join(names.readNode(fields), readLink(fields));
          default -> throw new IllegalStateException("no reader for step " + entry.key());
        };
    fields.reportUnknownKeys();
    return step;
  }

  private LabLink readLink(Fields fields) {
    if (fields.requiredValue("from") == null) {
      return LabLink.STORE;
    }
    LabLink link = fields.readEnum("from", LabLink.STORE);
    if (link == LabLink.GATEWAY && !names.hasProbes()) {
      problems.add(
          fields.placeOf("from"),
          "cutting the gateway has no effect: the spec has no probes",
          "allowed: store, peers, clients");
    }
    return link;
  }

  private @Nullable ScenarioStep readRunStep(Fields step) {
    String line = step.readText("run", Formats.ANY);
    Place place = step.placeOf("run");
    if (line.isEmpty()) {
      return null;
    }
    switch (OperatorLine.parse(line)) {
      case OperatorLine.Result.ParseError error ->
          problems.add(place, "cannot run " + Problems.quote(line), error.message());
      case OperatorLine.Result.Parsed parsed when parsed.verb().isDryRun() ->
          problems.add(place, "cannot run " + Problems.quote(line), "a command without --dry-run");
      case OperatorLine.Result.Parsed parsed when parsed.verb().readinessTimeout().isPresent() ->
          problems.add(place, "cannot run " + Problems.quote(line), "a command without --wait");
      case OperatorLine.Result.Parsed parsed -> {
        try {
          return new ScenarioStep.Run(line, parsed.verb().command(directory));
        } catch (InvalidInputException e) {
          problems.add(place, "cannot run " + Problems.quote(line), String.valueOf(e.getMessage()));
        }
      }
    }
    return null;
  }
}
