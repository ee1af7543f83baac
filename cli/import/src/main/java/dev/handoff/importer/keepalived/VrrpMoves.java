package dev.handoff.importer.keepalived;

import dev.handoff.importer.draft.NodeInterface;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Records which nodes move an address, and where to. A spec moves each address to the owner. That
 * is only the same if every node takes the address for itself.
 */
final class VrrpMoves {
  private record Move(
      String file, int line, Set<Directive> confs, Set<String> targets, Set<String> interfaces) {
    /** One id cannot stand for each of several nodes. */
    boolean hasFixedTarget() {
      return confs.size() > 1 && targets.size() == 1 && !targets.toString().contains("$");
    }
  }

  private final Map<String, Move> moves = new LinkedHashMap<>();

  /** Returns the machine or interface that a call names, or "". */
  static String target(ShellCommand call) {
    return call.value("--instance-id") + networkInterface(call) + call.value("--private-ip-id");
  }

  private static String networkInterface(ShellCommand call) {
    return call.value("--network-interface-id") + call.value("--vnic-id");
  }

  /**
   * Records a move.
   *
   * @param confs the configurations of the nodes that make it
   * @param target the id that the address goes to; empty if none is named
   */
  void add(String what, ShellCommand call, Set<Directive> confs, String target) {
    Move move = move(what, call.file(), call.line());
    move.confs().addAll(confs);
    if (!target.isEmpty()) {
      move.targets().add(target);
    }
    // An unknown id that no variable holds cannot be compared with another.
    if (!networkInterface(call).matches("|\\$\\?")) {
      move.interfaces().add(networkInterface(call));
    }
  }

  void add(String what, String file, int line, Set<Directive> confs) {
    move(what, file, line).confs().addAll(confs);
  }

  private Move move(String what, String file, int line) {
    return moves.computeIfAbsent(
        what, _ -> new Move(file, line, new HashSet<>(), new HashSet<>(), new HashSet<>()));
  }

  boolean hasFixedTarget(String what) {
    Move move = moves.get(what);
    return move != null && move.hasFixedTarget();
  }

  /** Reports the addresses that not all of these nodes take for themselves. */
  void report(Remarks remarks, int nodes, NodeInterface shared) {
    moves.forEach((what, move) -> {
      remarks.in(move.file());
      if (move.hasFixedTarget()) {
        remarks.leftOut(
            move.line(),
            what,
            "several nodes point it to "
                + Quoting.shortened(move.targets().iterator().next())
                + ": it belongs in the spec only if it must follow the owner");
      } else if (move.confs().size() < nodes) {
        remarks.leftOut(
            move.line(),
            what,
            "only some nodes take it; here every owner does: check that each node can have it");
      } else {
        shared.compare("id", what, move.interfaces(), move.line(), remarks);
      }
    });
  }
}
