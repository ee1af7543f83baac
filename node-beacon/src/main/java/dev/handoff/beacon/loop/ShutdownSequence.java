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
  static final Duration HANDOVER_LIMIT = Duration.ofSeconds(15);

  private Stage stage = Stage.RUNNING;

  /** The groups whose addresses this node had when the shutdown began, and can still serve. */
  private List<GroupSpec> served = List.of();

  private long handoverEndNanos = Nanos.NEVER;
  private long beganNanos;
  private @Nullable Duration took;
  private int attempts;
  private long firstAttempt;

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
  boolean asksForRelief() {
    return !served.isEmpty();
  }

  /** Returns how long it took until all exclusive services were down; null: they are not. */
  @Nullable Duration took() {
    return took;
  }

  /** Returns whether a group must stop, whatever its order says. */
  boolean forcesDown(String group) {
    return stage == Stage.HANDING_OVER
        ? served.stream().noneMatch(g -> g.name().equals(group) && !g.hasExclusiveProgram())
        : isUnderWay();
  }

  void begin(List<Group> groups, AcceptedOrders orders, long nowNanos) {
    if (stage == Stage.RUNNING) {
      beganNanos = nowNanos;
      served =
          groups.stream()
              .map(Group::spec)
              .filter(group -> isActive(group, orders) && answersWithoutItsPrograms(group))
              .toList();
      stage = served.isEmpty() ? Stage.STOPPING : Stage.HANDING_OVER;
    }
  }

  private static boolean isActive(GroupSpec group, AcceptedOrders orders) {
    Order order = orders.of(group.name());
    return order != null && order.role() == Role.ACTIVE && group.isManaged();
  }

  /** A group without a program is a gateway, or its server is not in the spec. */
  private static boolean answersWithoutItsPrograms(GroupSpec group) {
    return !group.addresses().isEmpty()
        && (!group.hasExclusiveProgram()
            || group.controlledServices().size() < group.services().size());
  }

  /**
   * Ends the first stage once the addresses have left, or waiting for that is of no use.
   *
   * @param storeIsAway whether beats have been failing, so that no answer will come
   * @param toldByNanos when the clients of the addresses that have left will have been told
   */
  void awaitHandover(AcceptedOrders orders, boolean storeIsAway, long toldByNanos, long nowNanos) {
    if (stage != Stage.HANDING_OVER) {
      return;
    }
    List<Order> wanted =
        served.stream()
            .map(group -> orders.of(group.name()))
            .filter(Objects::nonNull)
            .filter(order -> !order.unowned())
            .toList();
    if (storeIsAway || wanted.isEmpty() || nowNanos >= handoverEndNanos) {
      stage = Stage.STOPPING;
    } else if (!orders.areBusy() && wanted.stream().noneMatch(o -> o.role() == Role.ACTIVE)) {
      endHandoverWithin(MovedAddresses.PACKET_LAG, nowNanos);
      handoverEndNanos = Math.max(handoverEndNanos, toldByNanos);
    }
  }

  private void endHandoverWithin(Duration time, long nowNanos) {
    handoverEndNanos = Math.min(handoverEndNanos, Nanos.after(nowNanos, time));
  }

  long nextWakeNanos() {
    return stage == Stage.HANDING_OVER ? handoverEndNanos : Nanos.NEVER;
  }

  /** Exits without stopping anything. */
  void atOnce() {
    stage = Stage.GONE;
  }

  /** Advances once this stage has nothing left to stop. */
  void quiet(long nowNanos) {
    switch (stage) {
      case HANDING_OVER -> endHandoverWithin(HANDOVER_LIMIT, nowNanos);
      case STOPPING -> {
        took = Duration.ofNanos(nowNanos - beganNanos);
        stage = Stage.ANNOUNCING;
      }
      case CLEARING -> stage = Stage.GONE;
      case RUNNING, ANNOUNCING, GONE -> {}
    }
  }

  /** Records an attempt to send the last beat. */
  void attempted(long sequence) {
    if (attempts == 0) {
      firstAttempt = sequence;
    }
    attempts++;
  }

  /** A beat has been acknowledged. */
  void acknowledged(long sequence) {
    if (stage == Stage.ANNOUNCING && attempts > 0 && sequence >= firstAttempt) {
      stage = Stage.CLEARING;
    }
  }

  /** The newest beat has failed. */
  void failed() {
    if (stage == Stage.ANNOUNCING && attempts >= LAST_BEAT_ATTEMPTS) {
      stage = Stage.CLEARING;
    }
  }
}
