package dev.handoff.events;

import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.link.LinkPeer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All orders for one node. They are replaced as a whole, and outlast their cluster.
 *
 * @param cluster the name of the cluster that has issued them
 * @param incarnation see {@link Stamp}
 * @param revision see {@link Stamp}
 * @param boot the boot of the node that these orders are for. A reboot voids their start orders
 * @param planVersion the plan that the node should hold; it fetches a plan when this changes
 * @param peers the other nodes; null: the cluster does not use the peer link
 * @param busy whether the controller has unfinished work, so that the node sends {@link Reminders}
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

  /** Returns the last orders of a cluster that is destroyed. They count for every boot. */
  public static Orders forDestroyedCluster(String cluster, Stamp stamp) {
    return new Orders(
        cluster, stamp.incarnation(), stamp.revision(), "", Plan.RELEASED, List.of(), null, false);
  }

  /** Whether the cluster is destroyed. The node then leaves everything as it is. */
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

  /** Whether both are equal apart from the revision. */
  public boolean equalsIgnoringRevision(Orders other) {
    return withRevision(other.revision).equals(other);
  }
}
