package dev.handoff.commands.init;

import dev.handoff.config.Formats;
import dev.handoff.ui.InvalidInputException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses values of the form {@code NAME[=INSTANCE]}. */
final class NodeArguments {

  private NodeArguments() {}

  /**
   * Returns the instance for each node name, in the order of the arguments. The instance is an
   * empty string if the argument has only a name.
   */
  static Map<String, String> parse(List<String> values) throws InvalidInputException {
    Map<String, String> nodes = new LinkedHashMap<>();
    for (String value : values) {
      String[] parts = value.strip().split("=", 2);
      String name = Prompter.requireValid(parts[0], Formats.NODE_NAME);
      if (nodes.put(name, parts.length == 2 ? parts[1] : "") != null) {
        throw new InvalidInputException("node " + name + " is given twice");
      }
    }
    return nodes;
  }
}
