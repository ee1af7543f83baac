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
      String file,
      int line,
      Set<Directive> nodeConfigs,
      Set<String> targets,
      Set<String> interfaces) {
    /** One id cannot stand for each of several nodes. */
    boolean hasFixedTarget() {
      return nodeConfigs.size() > 1 && targets.size() == 1 && !targets.toString().contains("$");
    }
  }

  private final Map<String, Move> moves = new LinkedHashMap<>();

  /** Returns the machine or interface that a call names, or "". */
  static String targetIdOf(ShellCommand call) {
    return call.optionValue("--instance-id")
        + networkInterfaceIdOf(call)
        + call.optionValue("--private-ip-id");
  }

  private static String networkInterfaceIdOf(ShellCommand call) {
    return call.optionValue("--network-interface-id") + call.optionValue("--vnic-id");
  }

  /**
   * Records a move.
   *
   * @param nodeConfigs the configurations of the nodes that make it
   * @param target the id that the address goes to; empty if none is named
   */
  void recordMove(String address, ShellCommand call, Set<Directive> nodeConfigs, String target) {
    Move move = getOrCreateMove(address, call.file(), call.line());
    move.nodeConfigs().addAll(nodeConfigs);
    if (!target.isEmpty()) {
      move.targets().add(target);
    }
    // An unknown id that no variable holds cannot be compared with another.
    if (!networkInterfaceIdOf(call).matches("|\\$\\?")) {
      move.interfaces().add(networkInterfaceIdOf(call));
    }
  }

  void recordMove(String address, String file, int line, Set<Directive> nodeConfigs) {
    getOrCreateMove(address, file, line).nodeConfigs().addAll(nodeConfigs);
  }

  private Move getOrCreateMove(String address, String file, int line) {
    return moves.computeIfAbsent(
        address, _ -> new Move(file, line, new HashSet<>(), new HashSet<>(), new HashSet<>()));
  }

  boolean hasFixedTarget(String address) {
    Move move = moves.get(address);
    return move != null && move.hasFixedTarget();
  }

  /** Reports the addresses that not all of these nodes take for themselves. */
  void reportInconsistentMoves(Remarks remarks, int nodeCount, NodeInterface nodeInterface) {
    moves.forEach((address, move) -> {
      remarks.setFile(move.file());
      if (move.hasFixedTarget()) {
        remarks.reportLeftOut(
            move.line(),
            address,
            "several nodes point it to "
                + Quoting.truncate(move.targets().iterator().next())
                + ": it belongs in the spec only if it must follow the owner");
      } else if (move.nodeConfigs().size() < nodeCount) {
        remarks.reportLeftOut(
            move.line(),
            address,
            "only some nodes take it; here every owner does: check that each node can have it");
      } else {
        nodeInterface.checkSameInterface("id", address, move.interfaces(), move.line(), remarks);
      }
    });
  }
}
