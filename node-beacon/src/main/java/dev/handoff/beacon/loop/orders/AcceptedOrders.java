package dev.handoff.beacon.loop.orders;

import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Role;
import dev.handoff.events.Stamp;
import dev.handoff.events.text.Kebab;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The controller's orders that this node currently follows. New orders from the store replace them
 * as a whole.
 *
 * <ul>
 *   <li>A group without an order is left unchanged. A restarted beacon has no orders at first. If
 *       it stopped the services, every upgrade would cause an outage. If it started a service, the
 *       service could run on two nodes.
 *   <li>A start order applies only once the node has the plan that the order names. Until then, the
 *       node keeps running the groups that it was already ordered to run, and starts no other
 *       group.
 *   <li>A reboot invalidates the start orders, so the node is a backup until it gets orders for its
 *       current boot.
 * </ul>
 */
public final class AcceptedOrders {
  private final String boot;
  private Map<String, Order> effectiveOrders = Map.of();

  /**
   * The orders that were accepted last, or null if this beacon has read none yet or its cluster was
   * destroyed.
   */
  private @Nullable Orders newestOrders;

  /**
   * The time at which this node last accepted a different revision of the orders, or dropped them.
   */
  private long changedAtNanos;

  private boolean hasEverReadOrders;

  public AcceptedOrders(String boot) {
    this.boot = boot;
  }

  /**
   * Returns whether a heartbeat's reply may be older than the accepted orders. Replies can arrive
   * out of order, but a reply cannot be stale if its heartbeat was sent after the orders last
   * changed.
   *
   * @param receivedOrders the orders in the reply, or null if the store had none
   * @param sentAtNanos the send time of the heartbeat
   */
  public boolean isStaleReply(@Nullable Orders receivedOrders, long sentAtNanos) {
    return sentAtNanos < changedAtNanos
        && (receivedOrders == null
            || newestOrders == null
            || !(receivedOrders.stamp().equals(newestOrders.stamp())
                || receivedOrders.stamp().isAfter(newestOrders.stamp())));
  }

  /**
   * Accepts orders from the store. Do not call this method if {@link #isStaleReply} is true.
   *
   * @param currentPlanVersion the version of the node's current plan
   * @return false if the orders were ignored, because they are for another boot and the node
   *     already has orders for its current boot
   */
  public boolean accept(Orders orders, String currentPlanVersion, long nowNanos, Outbox out) {
    if (!orders.boot().equals(boot)) {
      if (stamp() != null) {
        return false;
      }
      if (!hasEverReadOrders) {
        out.log("orders of boot " + orders.boot() + " are void: backup until new orders arrive");
      }
    }
    if (newestOrders == null || !newestOrders.stamp().equals(orders.stamp())) {
      changedAtNanos = nowNanos;
    }
    hasEverReadOrders = true;
    newestOrders = orders;
    applyPlanVersion(currentPlanVersion, out);
    return true;
  }

  /**
   * Drops all orders, because the cluster was destroyed or no longer has this node.
   *
   * @return whether the node had any orders
   */
  public boolean dropAll(long nowNanos, Outbox out) {
    if (newestOrders == null) {
      return false;
    }
    out.warn("the controller has forgotten this node: everything stays as it is");
    newestOrders = null;
    effectiveOrders = Map.of();
    changedAtNanos = nowNanos;
    return true;
  }

  /**
   * Recomputes the orders that the node follows for the given version of its plan. A start order
   * takes full effect only if it names that version.
   */
  public void applyPlanVersion(String planVersion, Outbox out) {
    if (newestOrders == null) {
      return;
    }
    Map<String, Order> next = new LinkedHashMap<>();
    for (Order order : newestOrders.orders()) {
      if (!newestOrders.boot().equals(boot)) {
        Role role = order.role() == Role.LEAVE ? Role.LEAVE : Role.BACKUP;
        next.put(order.group(), Order.forWholeGroup(order.group(), 0, role, Map.of()));
      } else {
        boolean lacksPlan =
            order.role() == Role.ACTIVE && !newestOrders.planVersion().equals(planVersion);
        Order effectiveOrder = lacksPlan ? restrictUntilPlanArrives(order) : order;
        logOrderIfChanged(effectiveOrder, out);
        next.put(order.group(), effectiveOrder);
      }
    }
    effectiveOrders = next;
  }

  /**
   * Returns the order to follow while the node lacks the plan that a start order names. The result
   * starts nothing that the node was not already ordered to run, because a service of the outdated
   * plan may by now run on another node under a new name.
   */
  private Order restrictUntilPlanArrives(Order startOrder) {
    Order previousOrder = effectiveOrders.get(startOrder.group());
    if (previousOrder == null || previousOrder.role() != Role.ACTIVE) {
      return Order.forWholeGroup(
          startOrder.group(), startOrder.epoch(), Role.LEAVE, startOrder.forgiven());
    }
    List<String> stopped =
        Stream.concat(previousOrder.stopped().stream(), startOrder.stopped().stream())
            .distinct()
            .toList();
    return new Order(
        startOrder.group(),
        startOrder.epoch(),
        Role.ACTIVE,
        startOrder.forgiven(),
        stopped,
        false,
        null);
  }

  private void logOrderIfChanged(Order order, Outbox out) {
    Order previousOrder = effectiveOrders.get(order.group());
    if (previousOrder == null || !describeOrder(previousOrder).equals(describeOrder(order))) {
      out.log(describeOrder(order));
    }
  }

  private static String describeOrder(Order order) {
    String role = order.role() == Role.LEAVE ? "left as it is" : Kebab.of(order.role());
    String without =
        order.stopped().isEmpty() ? "" : ", without " + String.join(", ", order.stopped());
    return order.group() + ": " + role + ", epoch " + order.epoch() + without;
  }

  /** Returns whether this beacon has ever read orders. */
  public boolean hasEverReadOrders() {
    return hasEverReadOrders;
  }

  /** Returns the order that the node follows for a group, or null if the group has no order. */
  public @Nullable Order orderFor(String group) {
    return effectiveOrders.get(group);
  }

  /** Returns whether the controller has unfinished work, such as an address that is moving. */
  public boolean isControllerBusy() {
    return newestOrders != null && newestOrders.busy();
  }

  public Stream<Order> all() {
    return effectiveOrders.values().stream();
  }

  /**
   * Returns the stamp that identifies the revision of the orders, or null if the node has no orders
   * for its current boot.
   */
  public @Nullable Stamp stamp() {
    return newestOrders != null && newestOrders.boot().equals(boot) ? newestOrders.stamp() : null;
  }
}
