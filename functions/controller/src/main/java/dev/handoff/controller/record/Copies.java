package dev.handoff.controller.record;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The copies of a new group's exclusive services that already run on several nodes. The group's
 * first start would stop all but one copy. The group therefore waits until an operator consents, or
 * until only the copy on the node with the addresses is left.
 *
 * @param programs the exclusive services that are running, in the order of the spec
 * @param nodes the nodes that run any of these services, sorted by name
 * @param stopped the nodes whose copy has stopped during the wait, sorted by name
 * @param stays the node that would get the group, or null if no node is currently eligible
 */
public record Copies(
    List<String> programs, List<String> nodes, List<String> stopped, @Nullable String stays) {

  public Copies {
    programs = List.copyOf(programs);
    nodes = List.copyOf(nodes);
    stopped = List.copyOf(stopped);
  }

  /**
   * Returns a message that says where the programs run, and which copies would be stopped if the
   * operator consents. The message has no final period.
   */
  public String describe() {
    if (nodes.size() < 2) {
      return "%s stopped on %s, perhaps only for a restart; a start%s needs your agreement, and would keep the other copies STOPPED"
          .formatted(
              String.join(", ", programs),
              String.join(" and ", stopped),
              stays == null ? "" : " on " + stays);
    }
    List<String> nodesToStop = nodes.stream().filter(node -> !node.equals(stays)).toList();
    return "%s %s on %s; a start would %sSTOP %s on %s"
        .formatted(
            String.join(", ", programs),
            programs.size() == 1 ? "runs" : "run",
            String.join(" and ", nodes),
            nodesToStop.size() < nodes.size() ? "keep the copy on " + stays + ", and " : "",
            nodesToStop.size() == 1 ? "the one" : "those",
            String.join(" and ", nodesToStop));
  }
}
