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
 * The position of a spec's value in the YAML file, and the label that names the value in error
 * messages. Callers navigate from the root of the file to a value by its keys. A value that is not
 * in the file, such as a default or any value of a JSON spec, gets the position of the nearest
 * enclosing mapping.
 */
final class Origin {
  /** The origin of a spec or plan that was not read from a YAML file. */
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

  /**
   * Returns the origin of the value under a key of this mapping, with a label derived from the key.
   */
  Origin child(String key) {
    return child(key, (entries.containsKey(key) ? "'" + key + "'" : "the " + key) + " of " + label);
  }

  /**
   * Returns the origin of the value under a key of this mapping, with the given label for error
   * messages, such as {@code group 'a'}.
   */
  Origin child(String key, String newLabel) {
    NodeTuple entry = entries.get(key);
    return entry == null ? new Origin(null, place, newLabel) : of(entry.getValueNode(), newLabel);
  }

  /** Returns the origin of a key itself rather than its value, for errors in user-defined names. */
  Origin originOfKey(String key) {
    NodeTuple entry = entries.get(key);
    return entry == null
        ? new Origin(null, place, label)
        : of(entry.getKeyNode(), "a name in " + label);
  }

  /**
   * Returns the origin of an element of this list. A single value is treated as a list with one
   * element.
   */
  Origin element(int index, String newLabel) {
    return node instanceof SequenceNode list && index < list.getValue().size()
        ? of(list.getValue().get(index), newLabel)
        : new Origin(node, place, newLabel);
  }

  /**
   * Returns this origin if the value is in the file, and otherwise a copy with the given label. An
   * error about a value that is not in the file has no exact line, so the label alone must identify
   * the value.
   */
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

  /**
   * Returns the value's text from the file, or an empty string if the value is missing or is not a
   * scalar.
   */
  String scalarText() {
    return node instanceof ScalarNode scalar ? scalar.getValue() : "";
  }
}
