package dev.handoff.importer.keepalived;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Translates the election of a VRRP instance into location scores and stickiness, so that the group
 * leaves its owner whenever keepalived would have moved the address.
 *
 * <p>In keepalived, a backup takes over if the backup preempts and its priority is higher than the
 * owner's. In Handoff, a backup takes over if its score is higher than the owner's score plus the
 * stickiness. For a pair with the priorities 110 and 100, that gives these values:
 *
 * <pre>
 *   nopreempt on         scores     stickiness
 *   neither node         110, 100   0
 *   the backup           110, 100   0
 *   the preferred node   100, 100   10
 *   both nodes           110, 100   INFINITY
 * </pre>
 *
 * <p>Stickiness is the same for all nodes. So if only one node preempts, a failed weighted check
 * moves the group in both directions, where keepalived moves it in only one.
 *
 * @param roles the role of each node, of which there is at least one. They are sorted by falling
 *     priority.
 */
record VrrpElection(List<VrrpRole> roles) {

  static VrrpElection among(Collection<VrrpRole> roles) {
    return new VrrpElection(
        roles.stream().sorted(Comparator.comparingInt(role -> -role.priority())).toList());
  }

  VrrpRole preferred() {
    return roles.getFirst();
  }

  boolean anyNodePreempts() {
    return roles.stream().anyMatch(VrrpRole::preempts);
  }

  /**
   * Returns a node's location score. This is its priority, but at most that of the best node that
   * preempts, so that the group does not fail back to a node with {@code nopreempt}.
   */
  int scoreOf(VrrpRole role) {
    int limit =
        roles.stream()
            .filter(VrrpRole::preempts)
            .mapToInt(VrrpRole::priority)
            .max()
            .orElse(role.priority());
    return Math.min(role.priority(), limit);
  }

  /**
   * Returns the stickiness that replaces the lead of a preferred node with {@code nopreempt}, whose
   * lead counts only while it is the owner. Returns 0 for more than two nodes, because stickiness
   * would also prevent moves between the other nodes.
   */
  int leadAsStickiness() {
    return roles.size() == 2 ? preferred().priority() - scoreOf(preferred()) : 0;
  }

  /**
   * Returns the sum of weights that failed checks must exceed to take the group from the preferred
   * node.
   */
  int margin() {
    return roles.size() > 1 ? scoreOf(preferred()) + leadAsStickiness() - scoreOf(roles.get(1)) : 0;
  }
}
