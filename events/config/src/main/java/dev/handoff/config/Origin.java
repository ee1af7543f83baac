package dev.handoff.config;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Where a value of a spec is written, and what messages call it there. A path of keys leads from
 * the top of the file to each value. A value that is not written, such as a default or any value of
 * a JSON spec, has the place of the nearest mapping above it.
 */
final class Origin {
  /** The origin of everything that did not come from a file. */
  static final Origin NONE = new Origin(null, Place.START, "the spec");

  private final @Nullable Node node;
  private final Place place;
  private final String label;
  private final Map<String, NodeTuple> entries = new HashMap<>();

  private Origin(@Nullable Node node, Place place, String label) {
    this.node = node;
    this.place = place;
    this.label = label;
    if (node instanceof MappingNode mapping && node.getTag().equals(Tag.MAP)) {
      for (NodeTuple entry : mapping.getValue()) {
        if (entry.getKeyNode() instanceof ScalarNode key) {
          entries.putIfAbsent(key.getValue(), entry);
        }
      }
    }
  }

  static Origin of(Node node, String label) {
    return new Origin(node, Place.of(node), label);
  }

  /** Returns the origin of a key's value. */
  Origin child(String key) {
    return child(key, (entries.containsKey(key) ? "'" + key + "'" : "the " + key) + " of " + label);
  }

  /** Returns the origin of a key's value that has a name of its own, such as {@code group 'a'}. */
  Origin child(String key, String newLabel) {
    NodeTuple entry = entries.get(key);
    return entry == null ? new Origin(null, place, newLabel) : of(entry.getValueNode(), newLabel);
  }

  /** Returns the origin of a key that the user has chosen. */
  Origin originOfKey(String key) {
    NodeTuple entry = entries.get(key);
    return entry == null
        ? new Origin(null, place, label)
        : of(entry.getKeyNode(), "a name in " + label);
  }

  /** Returns the origin of a list's element. A single value may stand for a list of one. */
  Origin element(int index, String newLabel) {
    return node instanceof SequenceNode list && index < list.getValue().size()
        ? of(list.getValue().get(index), newLabel)
        : new Origin(node, place, newLabel);
  }

  /** Gives a value that is not written a name by which it can be found without a line. */
  Origin withFallbackLabel(String newLabel) {
    return isInFile() ? this : new Origin(null, place, newLabel);
  }

  boolean isInFile() {
    return node != null;
  }

  Place place() {
    return place;
  }

  String label() {
    return label;
  }

  /** Returns a single value as it is written; empty for anything else. */
  String scalarText() {
    return node instanceof ScalarNode scalar ? scalar.getValue() : "";
  }
}
