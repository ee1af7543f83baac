package dev.handoff.config;

import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * A probably misspelt key in a YAML mapping: the key is unknown, and resembles a valid key that the
 * mapping lacks.
 *
 * @param place the position of the misspelt key
 */
record Typo(MappingNode mapping, Place place, String intendedKey) {

  /**
   * Replaces the misspelt key with the intended key in the YAML tree, keeping all file positions
   * unchanged.
   */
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
