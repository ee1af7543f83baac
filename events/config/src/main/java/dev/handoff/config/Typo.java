package dev.handoff.config;

import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * An unknown key that is close to a key which its mapping lacks.
 *
 * @param place where the unknown key is
 */
record Typo(MappingNode mapping, Place place, String meant) {

  /** Replaces the key in the parsed tree. All places stay as they are. */
  void correct() {
    mapping.getValue().replaceAll(this::corrected);
  }

  private NodeTuple corrected(NodeTuple entry) {
    if (entry.getKeyNode() instanceof ScalarNode key && Place.of(key).equals(place)) {
      return new NodeTuple(
          new ScalarNode(
              key.getTag(), meant, key.getStartMark(), key.getEndMark(), key.getScalarStyle()),
          entry.getValueNode());
    }
    return entry;
  }
}
