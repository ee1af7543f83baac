package dev.handoff.config;

import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * An unknown key that is close to a key which its mapping lacks.
 *
 * @param place where the unknown key is
 */
record Typo(MappingNode mapping, Place place, String intendedKey) {

  /** Replaces the key in the parsed tree. All places stay as they are. */
  void applyCorrection() {
    mapping.getValue().replaceAll(this::correctKeyIfMisspelt);
  }

  private NodeTuple correctKeyIfMisspelt(NodeTuple entry) {
    if (entry.getKeyNode() instanceof ScalarNode key && Place.of(key).equals(place)) {
      return new NodeTuple(
          new ScalarNode(
              key.getTag(),
              intendedKey,
              key.getStartMark(),
              key.getEndMark(),
              key.getScalarStyle()),
          entry.getValueNode());
    }
    return entry;
  }
}
