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
  private Map<String, Order> inForce = Map.of();

  /** Null: this beacon has read no orders yet, or its cluster is destroyed. */
  private @Nullable Orders newest;

  /** When the stamp changed last. */
  private long changedAtNanos;

  private boolean known;

  public AcceptedOrders(String boot) {
    this.boot = boot;
  }

  /**
   * Returns whether a reply may predate the accepted orders. Replies can overtake each other, but
   * the reply to a beat that was sent after the last change cannot be stale.
   *
   * @param found the orders in the reply; null if the store had none
   * @param sentAtNanos when its beat was sent
   */
  public boolean isStaleReply(@Nullable Orders found, long sentAtNanos) {
    return sentAtNanos < changedAtNanos
        && (found == null
            || newest == null
            || !(found.stamp().equals(newest.stamp()) || found.stamp().isAfter(newest.stamp())));
  }

  /**
   * Accepts orders from the store. Do not call it if {@link #isStaleReply} is true.
   *
   * @param held version of the node's current plan
   * @return false if they are for another boot, and the node has orders of its own
   */
  public boolean accept(Orders orders, String held, long nowNanos, Outbox out) {
    if (!orders.boot().equals(boot)) {
      if (stamp() != null) {
        return false;
      }
      if (!known) {
        out.log("orders of boot " + orders.boot() + " are void: backup until new orders arrive");
      }
    }
    if (newest == null || !newest.stamp().equals(orders.stamp())) {
      changedAtNanos = nowNanos;
    }
    known = true;
    newest = orders;
    holds(held, out);
    return true;
  }

  /**
   * Drops all orders, because the cluster is destroyed.
   *
   * @return whether there were any
   */
  public boolean release(long nowNanos, Outbox out) {
    if (newest == null) {
      return false;
    }
    out.warn("the controller has forgotten this node: everything stays as it is");
    newest = null;
    inForce = Map.of();
    changedAtNanos = nowNanos;
    return true;
  }

  /** Records the version of the node's plan, which decides what a start order means. */
  public void holds(String planVersion, Outbox out) {
    if (newest == null) {
      return;
    }
    Map<String, Order> next = new LinkedHashMap<>();
    for (Order order : newest.orders()) {
      if (!newest.boot().equals(boot)) {
        Role role = order.role() == Role.LEAVE ? Role.LEAVE : Role.BACKUP;
        next.put(order.group(), Order.forWholeGroup(order.group(), 0, role, Map.of()));
      } else {
        boolean lacksPlan =
            order.role() == Role.ACTIVE && !newest.planVersion().equals(planVersion);
        Order followed = lacksPlan ? withoutItsPlan(order) : order;
        logChange(followed, out);
        next.put(order.group(), followed);
      }
    }
    inForce = next;
  }

  /**
   * The former plan may have a service that runs under another name on another node by now. So the
   * node starts nothing that it was not already ordered to run.
   */
  private Order withoutItsPlan(Order start) {
    Order before = inForce.get(start.group());
    if (before == null || before.role() != Role.ACTIVE) {
      return Order.forWholeGroup(start.group(), start.epoch(), Role.LEAVE, start.forgiven());
    }
    List<String> stopped =
        Stream.concat(before.stopped().stream(), start.stopped().stream()).distinct().toList();
    return new Order(
        start.group(), start.epoch(), Role.ACTIVE, start.forgiven(), stopped, false, null);
  }

  private void logChange(Order order, Outbox out) {
    Order before = inForce.get(order.group());
    if (before == null || !describe(before).equals(describe(order))) {
      out.log(describe(order));
    }
  }

  private static String describe(Order order) {
    String role = order.role() == Role.LEAVE ? "left as it is" : Kebab.of(order.role());
    String without =
        order.stopped().isEmpty() ? "" : ", without " + String.join(", ", order.stopped());
    return order.group() + ": " + role + ", epoch " + order.epoch() + without;
  }

  /** Returns whether this beacon has ever read orders. */
  public boolean isKnown() {
    return known;
  }

  /** Returns the order that the node follows for a group; null: it has none. */
  public @Nullable Order of(String group) {
    return inForce.get(group);
  }

  /** Returns whether the controller has unfinished work, such as an address that is moving. */
  public boolean areBusy() {
    return newest != null && newest.busy();
  }

  public Stream<Order> all() {
    return inForce.values().stream();
  }

  /** Returns the stamp of the orders; null: the node has none for this boot. */
  public @Nullable Stamp stamp() {
    return newest != null && newest.boot().equals(boot) ? newest.stamp() : null;
  }
}
