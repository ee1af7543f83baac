package dev.handoff.importer.keepalived;

import dev.handoff.importer.draft.NodeInterface;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Records which nodes' scripts move each address, and to which target. Handoff always moves an
 * address to the owner, so the import is only equivalent if every node assigns the address to
 * itself.
 */
final class VrrpMoves {
  private record Move(
      String file,
      int line,
      Set<Directive> nodeConfigs,
      Set<String> targets,
      Set<String> interfaces) {
    /**
     * Returns whether several nodes point the address to the same literal ID. That ID cannot
     * identify each of those nodes, so the address does not follow the owner.
     */
    boolean hasFixedTarget() {
      return nodeConfigs.size() > 1 && targets.size() == 1 && !targets.toString().contains("$");
    }
  }

  private final Map<String, Move> moves = new LinkedHashMap<>();

  /**
   * Returns the ID of the instance, interface or private IP to which a cloud CLI command points an
   * address, or an empty string if the command names none.
   */
  static String targetIdOf(ShellCommand call) {
    return call.optionValue("--instance-id")
        + networkInterfaceIdOf(call)
        + call.optionValue("--private-ip-id");
  }

  private static String networkInterfaceIdOf(ShellCommand call) {
    return call.optionValue("--network-interface-id") + call.optionValue("--vnic-id");
  }

  /**
   * Records that a command moves an address.
   *
   * @param nodeConfigs the configurations of the nodes that run the command
   * @param target the ID to which the command points the address, or an empty string if the command
   *     names none
   */
  void recordMove(String address, ShellCommand call, Set<Directive> nodeConfigs, String target) {
    Move move = getOrCreateMove(address, call.file(), call.line());
    move.nodeConfigs().addAll(nodeConfigs);
    if (!target.isEmpty()) {
      move.targets().add(target);
    }
    // Record the interface only if it is a literal ID or a named variable. An ID that is computed
    // inline, as with $(…), cannot be compared with the interfaces of other addresses.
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

  /**
   * Reports each address that has a fixed target, that only some nodes assign to themselves, or
   * that uses a different interface than the other addresses.
   */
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
