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
 * The orders that this node follows. They are replaced as a whole, by what the store holds.
 *
 * <ul>
 *   <li>A group without an order is left as it is. A restarted beacon finds its services running:
 *       stopping them would make every upgrade an outage, and starting one could run it twice.
 *   <li>A start order counts only together with the plan that it names. Until the node has that
 *       plan, it goes on with a group that it was ordered to run, and leaves any other as it is.
 *   <li>A reboot voids the start orders, so the node is a backup until it has orders of its own
 *       boot.
 * </ul>
 */
public final class AcceptedOrders {
  private final String boot;
  private Map<String, Order> effectiveOrders = Map.of();

  /** Null: this beacon has read no orders yet, or its cluster is destroyed. */
  private @Nullable Orders newestOrders;

  /** When the stamp changed last. */
  private long changedAtNanos;

  private boolean hasEverReadOrders;

  public AcceptedOrders(String boot) {
    this.boot = boot;
  }

  /**
   * Returns whether a reply may predate the accepted orders. Replies can overtake each other, but
   * the reply to a beat that was sent after the last change cannot be stale.
   *
   * @param receivedOrders the orders in the reply; null if the store had none
   * @param sentAtNanos when its beat was sent
   */
  public boolean isStaleReply(@Nullable Orders receivedOrders, long sentAtNanos) {
    return sentAtNanos < changedAtNanos
        && (receivedOrders == null
            || newestOrders == null
            || !(receivedOrders.stamp().equals(newestOrders.stamp())
                || receivedOrders.stamp().isAfter(newestOrders.stamp())));
  }

  /**
   * Accepts orders from the store. Do not call it if {@link #isStaleReply} is true.
   *
   * @param currentPlanVersion version of the node's current plan
   * @return false if they are for another boot, and the node has orders of its own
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
   * Drops all orders, because the cluster is destroyed.
   *
   * @return whether there were any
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

  /** Records the version of the node's plan, which decides what a start order means. */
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
   * The former plan may have a service that runs under another name on another node by now. So the
   * node starts nothing that it was not already ordered to run.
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

  /** Returns the order that the node follows for a group; null: it has none. */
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

  /** Returns the stamp of the orders; null: the node has none for this boot. */
  public @Nullable Stamp stamp() {
    return newestOrders != null && newestOrders.boot().equals(boot) ? newestOrders.stamp() : null;
  }
}
