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
 * Tracks the stages of a graceful shutdown. The node hands over its addresses, stops the remaining
 * exclusive services, sends its final heartbeat, stops the services that run everywhere, and exits.
 *
 * <p>During the handover, the node sends heartbeats and follows orders as usual, and only asks the
 * controller to move its groups. If the node loses the store or its power in that stage, it is
 * therefore treated like any other unreachable node.
 */
final class ShutdownSequence {

  /** The maximum number of attempts to send the final heartbeat. */
  static final int LAST_BEAT_ATTEMPTS = 3;

  /**
   * The longest time that a node waits for its addresses to move to another node. The wait starts
   * once the programs that run only on the owner have stopped.
   */
  static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(15);

  private Stage stage = Stage.RUNNING;

  /**
   * The groups that this node owned when the shutdown started, and that can keep serving clients
   * until their addresses have moved.
   */
  private List<GroupSpec> groupsToHandOver = List.of();

  private long handoverDeadlineNanos = Nanos.NEVER;
  private long startedAtNanos;
  private @Nullable Duration stopDuration;
  private int lastBeatAttempts;
  private long firstAttemptSequence;

  enum Stage {
    RUNNING,
    /**
     * The node stops its exclusive programs. Its other services keep serving until the addresses
     * have moved to another node.
     */
    HANDING_OVER,
    /** The node stops all remaining exclusive services. */
    STOPPING,
    /** The node sends its final heartbeat, which announces that it is leaving. */
    ANNOUNCING,
    /** The node stops the services that have {@code runs: everywhere}. */
    CLEARING,
    GONE
  }

  Stage stage() {
    return stage;
  }

  boolean isUnderWay() {
    return stage != Stage.RUNNING;
  }

  /** Returns whether heartbeats must ask the controller to move this node's groups. */
  boolean requestsHandover() {
    return !groupsToHandOver.isEmpty();
  }

  /**
   * Returns the time from the start of the shutdown until all exclusive services had stopped, or
   * null if they have not stopped yet.
   */
  @Nullable Duration stopDuration() {
    return stopDuration;
  }

  /**
   * Returns whether the shutdown requires a group to stop, regardless of the controller's order for
   * that group.
   */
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

  /**
   * Returns whether a group has addresses that can still serve clients after its exclusive programs
   * have stopped. This includes a group without any program, which is either a gateway or has a
   * server that the spec does not list.
   */
  private static boolean canServeDuringHandover(GroupSpec group) {
    return !group.addresses().isEmpty()
        && (!group.hasExclusiveProgram()
            || group.controlledServices().size() < group.services().size());
  }

  /**
   * Ends the {@code HANDING_OVER} stage once the addresses have moved, the wait has timed out, or
   * no handover is possible.
   *
   * @param isStoreUnreachable whether heartbeats have been failing, so that no new orders can
   *     arrive
   * @param resetsSentByNanos the time by which the clients of the moved addresses will have been
   *     sent TCP resets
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

  /** Skips all stages, so that the beacon exits without stopping any service. */
  void exitImmediately() {
    stage = Stage.GONE;
  }

  /** Continues the shutdown after the current stage has no more services to stop. */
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

  /** Records an attempt to send the final heartbeat. */
  void recordLastBeatAttempt(long sequence) {
    if (lastBeatAttempts == 0) {
      firstAttemptSequence = sequence;
    }
    lastBeatAttempts++;
  }

  /**
   * Moves on to the next stage if the acknowledged heartbeat is the final heartbeat of the
   * shutdown.
   */
  void onBeatAcknowledged(long sequence) {
    if (stage == Stage.ANNOUNCING && lastBeatAttempts > 0 && sequence >= firstAttemptSequence) {
      stage = Stage.CLEARING;
    }
  }

  /** Moves on to the next stage if all attempts to send the final heartbeat have failed. */
  void onBeatFailed() {
    if (stage == Stage.ANNOUNCING && lastBeatAttempts >= LAST_BEAT_ATTEMPTS) {
      stage = Stage.CLEARING;
    }
  }
}
