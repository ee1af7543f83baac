package dev.handoff.controller.record;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The copies that a new group's first start would reduce to one. The group waits until somebody
 * agrees to that, or only one is left.
 *
 * @param programs the exclusive services that run, in the order of the spec
 * @param nodes the nodes that run any of them, at least two, sorted by name
 * @param stays the node that would get the group; null: no node may have it now
 */
public record Copies(List<String> programs, List<String> nodes, @Nullable String stays) {

  public Copies {
    programs = List.copyOf(programs);
    nodes = List.copyOf(nodes);
  }

  /** Returns where the programs run, and what an agreement would stop, without a full stop. */
  public String describe() {
    List<String> stopped = nodes.stream().filter(node -> !node.equals(stays)).toList();
    return "%s %s on %s; a start would %sSTOP %s on %s"
        .formatted(
            String.join(", ", programs),
            programs.size() == 1 ? "runs" : "run",
            String.join(" and ", nodes),
            stopped.size() < nodes.size() ? "keep the copy on " + stays + ", and " : "",
            stopped.size() == 1 ? "the one" : "those",
            String.join(" and ", stopped));
  }
}
