package dev.handoff.events;

import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.link.LinkPeer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The controller's orders to one node, for all groups. The orders are always replaced as a whole,
 * and stay in the store after their cluster is deleted.
 *
 * @param cluster the name of the cluster that issued the orders
 * @param incarnation the id of the cluster record from which the orders were derived (see {@link
 *     Stamp})
 * @param revision the version of that cluster record
 * @param boot the id of the node's boot for which the orders are valid. A reboot invalidates any
 *     order to start a group
 * @param planVersion the version of the plan that the node should use. The node fetches the plan
 *     when this version changes
 * @param peers the other nodes, or null if there are none or the cluster does not use the peer link
 * @param busy whether the controller has unfinished work, in which case the node keeps invoking it
 *     with {@link Reminders}
 */
public record Orders(
    String cluster,
    String incarnation,
    long revision,
    String boot,
    String planVersion,
    List<Order> orders,
    @Nullable List<LinkPeer> peers,
    @OmittedIfFalse boolean busy) {

  public Orders {
    orders = List.copyOf(orders);
    peers = peers == null || peers.isEmpty() ? null : List.copyOf(peers);
  }

  /**
   * Returns the final orders of a destroyed cluster. They are valid regardless of the node's boot
   * id.
   */
  public static Orders forDestroyedCluster(String cluster, Stamp stamp) {
    return new Orders(
        cluster, stamp.incarnation(), stamp.revision(), "", Plan.RELEASED, List.of(), null, false);
  }

  /**
   * Returns whether these are the final orders of a destroyed cluster. The node then leaves its
   * services and addresses unchanged.
   */
  public boolean isClusterDestroyed() {
    return planVersion.equals(Plan.RELEASED);
  }

  public Stamp stamp() {
    return new Stamp(incarnation, revision);
  }

  public Optional<Order> findOrder(String group) {
    for (Order order : orders) {
      if (order.group().equals(group)) {
        return Optional.of(order);
      }
    }
    return Optional.empty();
  }

  /** Returns a copy with another revision. */
  public Orders withRevision(long newRevision) {
    return new Orders(cluster, incarnation, newRevision, boot, planVersion, orders, peers, busy);
  }

  /** Returns whether these orders equal the other orders, ignoring the revision. */
  public boolean equalsIgnoringRevision(Orders other) {
    return withRevision(other.revision).equals(other);
  }
}
