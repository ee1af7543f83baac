package dev.handoff.beacon.loop;

import dev.handoff.beacon.loop.orders.AcceptedOrders;
import dev.handoff.beacon.loop.service.Group;
import dev.handoff.beacon.loop.service.MovedAddresses;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Order;
import dev.handoff.events.Role;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The stages of a shutdown: hand over the addresses, stop what is left of the active groups, send
 * the last beat, stop the services that run everywhere, exit.
 *
 * <p>In the first stage the node beats and obeys as ever, and only asks to be relieved. So if it
 * loses the store or its power there, it is an unreachable node like any other.
 */
final class ShutdownSequence {

  /** Maximum attempts to send the last beat. */
  static final int LAST_BEAT_ATTEMPTS = 3;

  /** How long a node waits for its addresses to leave, once its exclusive programs are down. */
  static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(15);

  private Stage stage = Stage.RUNNING;

  /** The groups whose addresses this node had when the shutdown began, and can still serve. */
  private List<GroupSpec> groupsToHandOver = List.of();

  private long handoverDeadlineNanos = Nanos.NEVER;
  private long startedAtNanos;
  private @Nullable Duration stopDuration;
  private int lastBeatAttempts;
  private long firstAttemptSequence;

  enum Stage {
    RUNNING,
    /** Exclusive programs go down. The others serve until the addresses have left. */
    HANDING_OVER,
    /** All exclusive services go down. */
    STOPPING,
    /** The last beat is sent. */
    ANNOUNCING,
    /** Services that run everywhere go down. */
    CLEARING,
    GONE
  }

  Stage stage() {
    return stage;
  }

  boolean isUnderWay() {
    return stage != Stage.RUNNING;
  }

  /** Returns whether beats must ask the controller to move this node's groups. */
  boolean requestsHandover() {
    return !groupsToHandOver.isEmpty();
  }

  /** Returns how long it took until all exclusive services were down; null: they are not. */
  @Nullable Duration stopDuration() {
    return stopDuration;
  }

  /** Returns whether a group must stop, whatever its order says. */
  boolean mustStopGroup(String group) {
    return stage == Stage.HANDING_OVER
        ? groupsToHandOver.stream()
            .noneMatch(g -> g.name().equals(group) && !g.hasExclusiveProgram())
        : isUnderWay();
  }

  void start(List<Group> groups, AcceptedOrders orders, long nowNanos) {
    if (stage == Stage.RUNNING) {
      startedAtNanos = nowNanos;
      groupsToHandOver =
          groups.stream()
              .map(Group::spec)
              .filter(group -> isActiveAndManaged(group, orders) && canServeDuringHandover(group))
              .toList();
      stage = groupsToHandOver.isEmpty() ? Stage.STOPPING : Stage.HANDING_OVER;
    }
  }

  private static boolean isActiveAndManaged(GroupSpec group, AcceptedOrders orders) {
    Order order = orders.orderFor(group.name());
    return order != null && order.role() == Role.ACTIVE && group.isManaged();
  }

  /** A group without a program is a gateway, or its server is not in the spec. */
  private static boolean canServeDuringHandover(GroupSpec group) {
    return !group.addresses().isEmpty()
        && (!group.hasExclusiveProgram()
            || group.controlledServices().size() < group.services().size());
  }

  /**
   * Ends the first stage once the addresses have left, or waiting for that is of no use.
   *
   * @param isStoreUnreachable whether beats have been failing, so that no answer will come
   * @param resetsSentByNanos when the clients of the addresses that have left will have been told
   */
  void advanceHandover(
      AcceptedOrders orders, boolean isStoreUnreachable, long resetsSentByNanos, long nowNanos) {
    if (stage != Stage.HANDING_OVER) {
      return;
    }
    List<Order> ordersWithOwner =
        groupsToHandOver.stream()
            .map(group -> orders.orderFor(group.name()))
            .filter(Objects::nonNull)
            .filter(order -> !order.unowned())
            .toList();
    if (isStoreUnreachable || ordersWithOwner.isEmpty() || nowNanos >= handoverDeadlineNanos) {
      stage = Stage.STOPPING;
    } else if (!orders.isControllerBusy()
        && ordersWithOwner.stream().noneMatch(o -> o.role() == Role.ACTIVE)) {
      limitHandoverWait(MovedAddresses.PACKET_LAG, nowNanos);
      handoverDeadlineNanos = Math.max(handoverDeadlineNanos, resetsSentByNanos);
    }
  }

  private void limitHandoverWait(Duration maxWait, long nowNanos) {
    handoverDeadlineNanos = Math.min(handoverDeadlineNanos, Nanos.after(nowNanos, maxWait));
  }

  long nextWakeNanos() {
    return stage == Stage.HANDING_OVER ? handoverDeadlineNanos : Nanos.NEVER;
  }

  /** Exits without stopping anything. */
  void exitImmediately() {
    stage = Stage.GONE;
  }

  /** Advances once this stage has nothing left to stop. */
  void onServicesStopped(long nowNanos) {
    switch (stage) {
      case HANDING_OVER -> limitHandoverWait(HANDOVER_TIMEOUT, nowNanos);
      case STOPPING -> {
        stopDuration = Duration.ofNanos(nowNanos - startedAtNanos);
        stage = Stage.ANNOUNCING;
      }
      case CLEARING -> stage = Stage.GONE;
      case RUNNING, ANNOUNCING, GONE -> {}
    }
  }

  /** Records an attempt to send the last beat. */
  void recordLastBeatAttempt(long sequence) {
    if (lastBeatAttempts == 0) {
      firstAttemptSequence = sequence;
    }
    lastBeatAttempts++;
  }

  /** A beat has been acknowledged. */
  void onBeatAcknowledged(long sequence) {
    if (stage == Stage.ANNOUNCING && lastBeatAttempts > 0 && sequence >= firstAttemptSequence) {
      stage = Stage.CLEARING;
    }
  }

  /** The newest beat has failed. */
  void onBeatFailed() {
    if (stage == Stage.ANNOUNCING && lastBeatAttempts >= LAST_BEAT_ATTEMPTS) {
      stage = Stage.CLEARING;
    }
  }
}
