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

/** Parses a step: a mapping with one key, from the action to its arguments. */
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
   * @param directory base of relative file names in operator commands
   */
  StepReader(SpecNames names, Path directory, Problems problems) {
    this.names = names;
    this.directory = directory;
    this.problems = problems;
  }

  /** Returns the step, or null if it is invalid. */
  @Nullable ScenarioStep read(Node node) {
    Fields step = Fields.of(node, "a step", problems);
    if (!step.readable()) {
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
          "unknown step " + Problems.quoted(entry.key()),
          Suggestion.instead(entry.key(), KINDS));
      return null;
    }
    return switch (entry.key()) {
      case "wait" ->
          new ScenarioStep.Wait(
              step.duration("wait", Duration.ZERO, Duration.ofMillis(1), MAX_DURATION));
      case "cloud" -> new ScenarioStep.Cloud(step.choice("cloud", CloudApi.Condition.NORMAL));
      case "run" -> run(step);
      case "say" -> new ScenarioStep.Say(step.text("say", Formats.ANY));
      case "status" -> new ScenarioStep.Status(step.text("status", Formats.ANY));
      case "explain" -> new ScenarioStep.Explain(names.group(step, "explain"));
      case "mail" -> new ScenarioStep.Mail(step.text("mail", Formats.ANY));
      default -> ofMapping(entry);
    };
  }

  private @Nullable ScenarioStep ofMapping(Fields.Entry entry) {
    Fields fields = Fields.of(entry.value(), "'" + entry.key() + "'", problems);
    if (!fields.readable()) {
      return null;
    }
    ScenarioStep step =
        switch (entry.key()) {
          case "expect" -> new ExpectationReader(names, problems).read(fields);
          case "kill" -> new ScenarioStep.Kill(names.node(fields), names.service(fields));
          case "hang" -> new ScenarioStep.Hang(names.node(fields), names.service(fields));
          case "resume" -> new ScenarioStep.Resume(names.node(fields), names.service(fields));
          case "heal" -> new ScenarioStep.Heal(names.node(fields), names.service(fields));
          case "fail" ->
              new ScenarioStep.Fail(
                  names.node(fields),
                  names.service(fields),
                  fields.integer("with", 503, LOWEST_STATUS, HIGHEST_STATUS));
          case "elect" ->
              new ScenarioStep.Elect(names.followingGroup(fields), names.nodeList(fields));
          case "stop-node" -> new ScenarioStep.StopNode(names.node(fields));
          case "shut-down-node" -> new ScenarioStep.ShutDownNode(names.node(fields));
          case "start-node" -> new ScenarioStep.StartNode(names.node(fields));
          case "replace-node" ->
              new ScenarioStep.ReplaceNode(
                  names.node(fields), fields.choice("image", Image.GOOD) == Image.BROKEN);
          case "spot-notice" -> new ScenarioStep.SpotNotice(names.node(fields));
          case "freeze-node" -> new ScenarioStep.FreezeNode(names.node(fields));
          case "thaw-node" -> new ScenarioStep.ThawNode(names.node(fields));
          case "cut" -> new ScenarioStep.Cut(names.node(fields), from(fields));
          case "delay" -> {
            fields.required("by");
            yield new ScenarioStep.Delay(
                names.node(fields),
                fields.duration("by", Duration.ZERO, Duration.ofMillis(1), MAX_DURATION));
          }
          case "jam" -> new ScenarioStep.Jam(names.node(fields));
          case "join" -> new ScenarioStep.Join(names.node(fields), from(fields));
          default -> throw new IllegalStateException("no reader for step " + entry.key());
        };
    fields.refuseUnknown();
    return step;
  }

  private LabLink from(Fields fields) {
    if (fields.required("from") == null) {
      return LabLink.STORE;
    }
    LabLink from = fields.choice("from", LabLink.STORE);
    if (from == LabLink.GATEWAY && !names.anyProbes()) {
      problems.add(
          fields.placeOf("from"),
          "cutting the gateway has no effect: the spec has no probes",
          "allowed: store, peers, clients");
    }
    return from;
  }

  private @Nullable ScenarioStep run(Fields step) {
    String line = step.text("run", Formats.ANY);
    Place place = step.placeOf("run");
    if (line.isEmpty()) {
      return null;
    }
    switch (OperatorLine.read(line)) {
      case OperatorLine.Result.ParseError no ->
          problems.add(place, "cannot run " + Problems.quoted(line), no.why());
      case OperatorLine.Result.Understood yes when yes.verb().isDryRun() ->
          problems.add(place, "cannot run " + Problems.quoted(line), "a command without --dry-run");
      case OperatorLine.Result.Understood yes when yes.verb().readyWithin().isPresent() ->
          problems.add(place, "cannot run " + Problems.quoted(line), "a command without --wait");
      case OperatorLine.Result.Understood yes -> {
        try {
          return new ScenarioStep.Run(line, yes.verb().command(directory));
        } catch (InvalidInputException e) {
          problems.add(
              place, "cannot run " + Problems.quoted(line), String.valueOf(e.getMessage()));
        }
      }
    }
    return null;
  }
}
