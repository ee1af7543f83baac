package dev.handoff.events;

import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.spec.NodeSpec;
import java.util.List;
import java.util.Map;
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
 * @param busy true: the controller has unfinished work, and the node sends {@link Reminders}; null:
 *     it has none
 * @param nodes the nodes of the spec, without the attributes that it declares. Only the controller
 *     reads them, to find the nodes that a restored record does not know; null: not given
 */
public record Orders(
    String boot,
    long revision,
    String planVersion,
    List<Order> orders,
    @Nullable List<LinkPeer> peers,
    @Nullable Boolean busy,
    @Nullable List<NodeSpec> nodes) {

  public Orders {
    orders = List.copyOf(orders);
    peers = peers == null || peers.isEmpty() ? null : List.copyOf(peers);
    busy = Boolean.TRUE.equals(busy) ? busy : null;
    nodes = nodes == null || nodes.isEmpty() ? null : List.copyOf(nodes);
  }

  /** Creates orders without peers. */
  public Orders(String boot, long revision, String planVersion, List<Order> orders) {
    this(boot, revision, planVersion, orders, null, null, null);
  }

  /** Creates orders that are not busy. */
  public Orders(
      String boot,
      long revision,
      String planVersion,
      List<Order> orders,
      @Nullable List<LinkPeer> peers) {
    this(boot, revision, planVersion, orders, peers, null, null);
  }

  /** Returns a copy with these peers. */
  public Orders withPeers(List<LinkPeer> others) {
    return new Orders(boot, revision, planVersion, orders, others, busy, nodes);
  }

  /** Returns a copy that says whether the controller has unfinished work. */
  public Orders withBusy(boolean unfinished) {
    return new Orders(boot, revision, planVersion, orders, peers, unfinished, nodes);
  }

  /** Returns a copy that names these nodes. */
  public Orders withNodes(List<NodeSpec> all) {
    List<NodeSpec> bare =
        all.stream()
            .map(n ->
                n.isMember()
                    ? n
                    : new NodeSpec(n.name(), n.instance(), n.networkInterface(), Map.of()))
            .toList();
    return new Orders(boot, revision, planVersion, orders, peers, busy, bare);
  }

  /** Whether the controller has unfinished work. */
  public boolean isBusy() {
    return busy != null;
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
    return new Orders(boot, other, planVersion, orders, peers, busy, nodes);
  }

  /** Whether both are equal apart from the revision. */
  public boolean sameAs(Orders other) {
    return boot.equals(other.boot)
        && planVersion.equals(other.planVersion)
        && orders.equals(other.orders)
        && Objects.equals(peers, other.peers)
        && Objects.equals(nodes, other.nodes)
        && isBusy() == other.isBusy();
  }
}
