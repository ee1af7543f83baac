package dev.handoff.config;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * A value at any depth of a YAML document, for the checks that concern all values alike.
 *
 * @param section the key of the enclosing mapping, or empty at the top level
 * @param key the value's own key. An element has the key of its list
 */
record YamlEntry(String section, String key, Node value) {

  private static final Set<String> COMMAND_KEYS =
      Set.of("command", "start", "stop", "monitor", "backup-check");

  /**
   * Returns all values, beginning with the root. An alias counts each time that it is used, so the
   * stream is endless if an alias is used within its own anchor.
   */
  static Stream<YamlEntry> walk(Node root) {
    Deque<YamlEntry> waiting = new ArrayDeque<>();
    return Stream.iterate(
        new YamlEntry("", "", root),
        Objects::nonNull,
        entry -> {
          waiting.addAll(entry.children());
          return waiting.poll();
        });
  }

  /** Returns the words of a command, or an empty list if this value is not a command. */
  List<ScalarNode> commandWords() {
    return value instanceof SequenceNode list && COMMAND_KEYS.contains(key)
        ? list.getValue().stream()
            .filter(ScalarNode.class::isInstance)
            .map(ScalarNode.class::cast)
            .toList()
        : List.of();
  }

  /** Returns whether this is a parameter of an agent or a variable of a process. */
  boolean isServiceSetting() {
    return section.equals("parameters") || section.equals("environment");
  }

  /** Returns whether this is a word of a command, which {@link #commandWords} has too. */
  boolean isCommandWord() {
    return value instanceof ScalarNode && COMMAND_KEYS.contains(key) && !isServiceSetting();
  }

  private List<YamlEntry> children() {
    return switch (value) {
      case SequenceNode list ->
          list.getValue().stream().map(element -> new YamlEntry(section, key, element)).toList();
      case MappingNode mapping ->
          mapping.getValue().stream()
              .map(tuple ->
                  new YamlEntry(
                      key,
                      tuple.getKeyNode() instanceof ScalarNode name ? name.getValue() : "",
                      tuple.getValueNode()))
              .toList();
      default -> List.of();
    };
  }
}
