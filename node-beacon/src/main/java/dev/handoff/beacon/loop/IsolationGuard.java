package dev.handoff.beacon.loop;

import dev.handoff.events.Order;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Isolation;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Triggers isolation when beats are no longer acknowledged. The controller may then consider the
 * node dead and move its groups.
 *
 * <p>The time counts from when the last acknowledged beat was <em>sent</em>, because the controller
 * can have seen nothing newer. Before the first one it counts from the beacon's start.
 *
 * <p>A group stopped by isolation stays down until the controller confirms it. This takes an active
 * order, read with a beat sent after isolation triggered,
 *
 * <ul>
 *   <li>with a newer epoch, which means a new decision; or
 *   <li>with the same epoch, at least {@code beat.timeout} after contact returned. The first reply
 *       proves nothing: an evaluation that has just read the old beats may be about to hand the
 *       group over. A later one sees the node alive, and an evaluation takes less than {@code
 *       beat.timeout}.
 * </ul>
 *
 * A standby order also releases the group: only a newer order can activate it.
 */
final class IsolationGuard {

  private Isolation rule = Isolation.IGNORE;
  private long timeoutNanos;

  /** When the last acknowledged beat was sent. */
  private long lastAckedSentAtNanos;

  /** When isolation triggered; NEVER while the node is not isolated. */
  private long triggeredAtNanos = Nanos.NEVER;

  /** Send time of the first beat acknowledged after isolation triggered. */
  private long contactNanos = Nanos.NEVER;

  /** No controller manages this node, so none can mistake it for dead. */
  private boolean suspended;

  /** Groups that are held down, with the epoch that they had. */
  private final Map<String, Long> held = new HashMap<>();

  IsolationGuard(long nowNanos) {
    lastAckedSentAtNanos = nowNanos;
  }

  void follow(Isolation isolation, Duration beatTimeout) {
    rule = isolation;
    timeoutNanos = Nanos.of(beatTimeout);
  }

  /** Records the acknowledgement of a beat sent at this time. */
  void acknowledged(long sentAtNanos) {
    lastAckedSentAtNanos = Math.max(lastAckedSentAtNanos, sentAtNanos);
    if (triggeredAtNanos != Nanos.NEVER
        && sentAtNanos >= triggeredAtNanos
        && contactNanos == Nanos.NEVER) {
      contactNanos = sentAtNanos;
    }
  }

  /** Disables isolation until new orders arrive: the controller has forgotten this node. */
  void suspend() {
    suspended = true;
  }

  /** Releases groups confirmed by the orders read with a beat sent at this time. */
  void releaseConfirmed(AcceptedOrders orders, long sentAtNanos) {
    suspended = false;
    if (contactNanos != Nanos.NEVER && sentAtNanos >= contactNanos) {
      held.entrySet().removeIf(e -> proves(orders.of(e.getKey()), e.getValue(), sentAtNanos));
    }
  }

  /**
   * Triggers isolation at the deadline.
   *
   * @return the action to run now, or null
   */
  Isolation.@Nullable Action advance(
      Iterable<String> groups, AcceptedOrders orders, long nowNanos) {
    if (nowNanos < deadlineNanos()) {
      if (contactNanos != Nanos.NEVER) {
        triggeredAtNanos = Nanos.NEVER;
        contactNanos = held.isEmpty() ? Nanos.NEVER : contactNanos;
      }
      return null;
    }
    contactNanos = Nanos.NEVER;
    if (triggeredAtNanos != Nanos.NEVER || !isArmed()) {
      return null;
    }
    triggeredAtNanos = nowNanos;
    for (String group : groups) {
      Order order = orders.of(group);
      held.put(group, order == null ? 0 : order.epoch());
    }
    return rule.action();
  }

  /** Whether isolation has triggered, and the controller has not yet confirmed every group. */
  boolean isRecovering(AcceptedOrders orders) {
    return triggeredAtNanos != Nanos.NEVER
        || (!held.isEmpty() && held.keySet().stream().anyMatch(group -> orders.of(group) != null));
  }

  boolean holdsDown(String group) {
    return held.containsKey(group);
  }

  /** Returns the deadline; NEVER if isolation has triggered or is disabled. */
  long nextWakeNanos() {
    return triggeredAtNanos == Nanos.NEVER && isArmed() ? deadlineNanos() : Nanos.NEVER;
  }

  /** Returns whether isolation is enabled. */
  boolean isArmed() {
    return !suspended && rule.action() != Isolation.Action.IGNORE;
  }

  private long deadlineNanos() {
    return Nanos.after(lastAckedSentAtNanos, rule.after());
  }

  private boolean proves(@Nullable Order order, long epochBefore, long sentAtNanos) {
    if (order == null) {
      return false;
    }
    return order.role() == Role.STANDBY
        || order.epoch() > epochBefore
        || sentAtNanos - contactNanos >= timeoutNanos;
  }
}
