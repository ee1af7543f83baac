package dev.handoff.lab.scenario;

import dev.handoff.config.Fields;
import dev.handoff.config.Formats;
import dev.handoff.config.Place;
import dev.handoff.config.Problems;
import dev.handoff.config.SpecProblem;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.config.YamlText;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.Variables;
import dev.handoff.ui.operator.SpecAcceptance;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/** Reads a scenario and its spec, and collects all their problems. */
public final class ScenarioReader {

  private final Path file;
  private final Variables variables;
  private final Problems problems;
  private final List<SpecProblem> problemsOfSpec = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private @Nullable String specText;

  private ScenarioReader(Path file, Variables variables) {
    this.file = file;
    this.variables = variables;
    this.problems = new Problems(file.toString());
  }

  /**
   * Reads a scenario file. The path of the scenario's spec is resolved against the file's
   * directory.
   */
  public static ScenarioResult read(Path file, Variables variables) {
    return new ScenarioReader(file, variables).readScenarioFile();
  }

  private ScenarioResult readScenarioFile() {
    YamlText yaml = new YamlText("scenario", problems);
    String text = yaml.readFile(file);
    Node root = text == null ? null : yaml.parseTree(variables.substitute(text, problems));
    Scenario scenario = root == null ? null : parseScenario(root);
    List<SpecProblem> mistakes =
        Stream.of(problems.sortedErrors(), problems.sortedRefusals(), problemsOfSpec)
            .flatMap(List::stream)
            .distinct()
            .toList();
    return scenario != null && mistakes.isEmpty()
        ? new ScenarioResult.Valid(scenario, specText, warnings)
        : new ScenarioResult.Invalid(mistakes);
  }

  private @Nullable Scenario parseScenario(Node root) {
    Fields fields = Fields.of(root, "the scenario", problems);
    Node specNode = fields.requiredValue("spec");
    ClusterSpec spec = specNode == null ? null : readSpec(fields, specNode);
    List<Node> stepNodes = fields.readRequiredList("steps", "- wait: 3s");
    List<String> poweredOffNodes =
        fields.has("off") ? fields.readTextList("off", Formats.NODE_NAME, "[node-b]") : List.of();
    fields.reportUnknownKeys();
    if (spec == null) {
      return null;
    }
    SpecNames names = new SpecNames(spec, problems);
    poweredOffNodes.forEach(node -> names.checkNode(fields.placeOf("off"), node));
    StepReader reader = new StepReader(names, scenarioDirectory(), problems);
    List<Scenario.NumberedStep> steps = new ArrayList<>();
    for (Node node : stepNodes) {
      ScenarioStep step = reader.read(node);
      if (step != null) {
        steps.add(new Scenario.NumberedStep(steps.size() + 1, file + ":" + Place.of(node), step));
      }
    }
    return new Scenario(file.toString(), spec, Set.copyOf(poweredOffNodes), steps);
  }

  private @Nullable ClusterSpec readSpec(Fields fields, Node node) {
    SpecResult result =
        node instanceof MappingNode
            ? SpecAcceptance.check(file.toString(), SpecReader.read(node, problems))
            : SpecFile.read(specPath(fields), variables);
    return switch (result) {
      case SpecResult.Valid valid -> {
        warnings.addAll(valid.warnings());
        specText = valid.text();
        yield valid.spec();
      }
      case SpecResult.Invalid invalid -> {
        if (!(node instanceof MappingNode) || problems.hasNoErrors()) {
          problemsOfSpec.addAll(invalid.problems());
        }
        yield null;
      }
    };
  }

  private Path specPath(Fields fields) {
    return scenarioDirectory().resolve(fields.readText("spec", Formats.ANY));
  }

  private Path scenarioDirectory() {
    Path parent = file.getParent();
    return parent == null ? Path.of("") : parent;
  }
}
