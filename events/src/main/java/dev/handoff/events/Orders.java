package dev.handoff.events;

import dev.handoff.events.link.LinkPeer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All orders for one node. They are replaced as a whole.
 *
 * @param boot the boot of the node that these orders are for. A reboot voids them: the node returns
 *     as standby until it gets new orders
 * @param revision the version of the cluster record that they derive from. It only grows, so a late
 *     write of a dead function cannot undo a newer one. After a restore it is higher than the
 *     version. In a recreated cluster it may be lower than in the former one
 * @param planVersion the plan that the node should hold; it fetches a plan when this changes
 * @param peers the other nodes; null: the cluster does not use the peer link
 */
public record Orders(
    String boot,
    long revision,
    String planVersion,
    List<Order> orders,
    @Nullable List<LinkPeer> peers) {

  public Orders {
    orders = List.copyOf(orders);
    peers = peers == null || peers.isEmpty() ? null : List.copyOf(peers);
  }

  /** Creates orders without peers. */
  public Orders(String boot, long revision, String planVersion, List<Order> orders) {
    this(boot, revision, planVersion, orders, null);
  }

  /** Returns a copy with these peers. */
  public Orders withPeers(List<LinkPeer> others) {
    return new Orders(boot, revision, planVersion, orders, others);
  }

  public Optional<Order> of(String group) {
    for (Order order : orders) {
      if (order.group().equals(group)) {
        return Optional.of(order);
      }
    }
    return Optional.empty();
  }

  /** Returns a copy with another revision. */
  public Orders revised(long other) {
    return new Orders(boot, other, planVersion, orders, peers);
  }

  /** Whether both are equal apart from the revision. */
  public boolean sameAs(Orders other) {
    return boot.equals(other.boot)
        && planVersion.equals(other.planVersion)
        && orders.equals(other.orders)
        && Objects.equals(peers, other.peers);
  }
}
