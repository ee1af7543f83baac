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
 * The user's further keys for each node's beacon.yaml. They are merged as a mapping, as Terraform
 * merges its variable.
 *
 * @param file the name that errors give
 */
record BeaconSettings(String file, String text) {

  /** The one key that {@code enroll} writes and the user may replace. */
  private static final String STATE_DIRECTORY = "state-directory";

  /**
   * Returns the text of a beacon.yaml that the beacon accepts.
   *
   * @param generatedYaml the keys that {@code enroll} gives the node
   * @throws InvalidInputException with the line and column in the user's file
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
    // The tree still knows the lines of the user's file, and the text is what the node will read.
    requireValid(ConfigReader.read(merged, problems));
    StringWriter written = new StringWriter();
    new Yaml().serialize(merged, written);
    requireValid(ConfigReader.read("beacon.yaml", written.toString()));
    return written.toString();
  }

  private List<NodeTuple> parseUserEntries(Problems problems) {
    // The file that 'handoff init' writes may have nothing but comments.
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
