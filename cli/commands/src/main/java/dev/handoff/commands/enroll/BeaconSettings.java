package dev.handoff.commands.enroll;

import dev.handoff.beacon.config.ConfigReader;
import dev.handoff.beacon.config.ConfigResult;
import dev.handoff.config.Place;
import dev.handoff.config.Problems;
import dev.handoff.config.YamlText;
import dev.handoff.ui.InvalidInputException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * The extra settings that the user wants in each node's beacon.yaml. They are merged by top-level
 * key, in the same way as Terraform merges its variable {@code beacon_settings}.
 *
 * @param file the name of the user's settings file, for error messages
 */
record BeaconSettings(String file, String text) {

  /**
   * The only key that {@code handoff enroll} generates and that the user's settings may override.
   */
  private static final String STATE_DIRECTORY = "state-directory";

  /**
   * Merges the user's settings into the generated configuration, and returns the text of a valid
   * beacon.yaml.
   *
   * @param generatedYaml the YAML that {@code handoff enroll} has generated for the node
   * @throws InvalidInputException if the beacon would reject the result. The message gives the line
   *     and column in the user's file
   */
  String mergedInto(String generatedYaml) throws InvalidInputException {
    Problems problems = new Problems(file);
    List<NodeTuple> userEntries = parseUserEntries(problems);
    MappingNode merged = (MappingNode) new Yaml().compose(new StringReader(generatedYaml));
    List<NodeTuple> allEntries = new ArrayList<>(merged.getValue());
    if (userEntries.stream().anyMatch(BeaconSettings::isStateDirectory)) {
      allEntries.removeIf(BeaconSettings::isStateDirectory);
    }
    allEntries.addAll(userEntries);
    merged.setValue(allEntries);
    // Validate twice: first the YAML tree, because its errors have the line numbers of the user's
    // file, and then the serialized text, because the node will read that text.
    requireValid(ConfigReader.read(merged, problems));
    StringWriter written = new StringWriter();
    new Yaml().serialize(merged, written);
    requireValid(ConfigReader.read("beacon.yaml", written.toString()));
    return written.toString();
  }

  private List<NodeTuple> parseUserEntries(Problems problems) {
    // Treat a file that contains only comments as empty, because 'handoff init' may generate it
    // that way.
    if (text.lines().allMatch(line -> line.matches("(---)?\\s*(#.*)?"))) {
      return List.of();
    }
    Node root = new YamlText("mapping of settings", problems).parseTree(text);
    if (root instanceof MappingNode mapping) {
      return mapping.getValue();
    }
    if (root != null) {
      problems.add(Place.of(root), "this is not a mapping", "keys such as 'allow'");
    }
    return List.of();
  }

  private static boolean isStateDirectory(NodeTuple entry) {
    return entry.getKeyNode() instanceof ScalarNode key && key.getValue().equals(STATE_DIRECTORY);
  }

  private static void requireValid(ConfigResult result) throws InvalidInputException {
    if (result instanceof ConfigResult.Invalid invalid) {
      throw new InvalidInputException(invalid.problems().getFirst().toString());
    }
  }
}
