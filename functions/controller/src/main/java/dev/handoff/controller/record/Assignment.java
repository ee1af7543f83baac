package dev.handoff.controller.record;

import dev.handoff.events.Cause;
import dev.handoff.events.Hold;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.SortedCopy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Who owns a group, and who may still run it.
 *
 * @param epoch grows with each handover: the fencing token
 * @param owner the node that is to run the group; null: the group is to be stopped
 * @param ownerBoot the boot of the owner that got the group; a reboot needs a new handover
 * @param phase how far the handover to that owner is
 * @param callsMayLandUntil until then a call to move the addresses may still take effect, so none
 *     is made for another node; null: no call is outstanding
 * @param moves when the automatic moves of the last window began, oldest first
 * @param hold why the controller does not act on this group; null: it does
 * @param inactive resources that the owner is not to run; empty: it runs the whole group
 * @param awaitingInspection new services that may run on another node; the owner's plan omits them
 * @param holders the nodes that may run the group, by name. The constructor adds the owner in every
 *     phase that orders it to start, so a holder is always committed before its order is sent
 * @param fallback null: no route of the group belongs to a NAT gateway
 * @param probation null: no switchover is being verified, or has failed
 * @param copies what keeps a new group waiting for an agreement; null: nothing does
 */
@RecordBuilder
public record Assignment(
    long epoch,
    @Nullable String owner,
    @Nullable String ownerBoot,
    Phase phase,
    @Nullable Instant callsMayLandUntil,
    List<Instant> moves,
    @Nullable Hold hold,
    List<String> inactive,
    List<String> awaitingInspection,
    Map<String, Holder> holders,
    @Nullable Fallback fallback,
    @Nullable Probation probation,
    @Nullable Copies copies)
    implements AssignmentBuilder.With {

  public static final Assignment NONE =
      new Assignment(
          0,
          null,
          null,
          new Phase.Stopped(List.of()),
          null,
          List.of(),
          null,
          List.of(),
          List.of(),
          Map.of(),
          null,
          null,
          null);

  public Assignment {
    moves = List.copyOf(moves);
    inactive = List.copyOf(inactive);
    awaitingInspection = List.copyOf(awaitingInspection);
    if (owner != null && phase.ordersStart()) {
      Holder ordered = new Holder(epoch, ownerBoot, !inactive.isEmpty());
      if (!ordered.equals(holders.get(owner))) {
        holders = new TreeMap<>(holders);
        holders.merge(owner, ordered, Holder::merge);
      }
    }
    holders = SortedCopy.of(holders);
  }

  /** Returns the assignment to a new owner, under the next epoch. */
  public Assignment withNextEpoch(
      @Nullable String node, @Nullable String boot, Phase initialPhase) {

    return new Assignment(
        epoch + 1,
        node,
        boot,
        initialPhase,
        callsMayLandUntil,
        moves,
        null,
        List.of(),
        awaitingInspection,
        holders,
        fallback == null ? null : fallback.withHealthySince(null),
        probation,
        null);
  }

  /** Returns whether a switchover away from this node may still be rolled back. */
  public boolean mayRollBackTo(String node) {
    return probation != null && !probation.over() && probation.from().equals(node);
  }

  /** Returns whether a switchover may still be rolled back. */
  public boolean isOnProbation() {
    return probation != null && !probation.over();
  }

  /** Whether the group has had no handover yet. All nodes leave it as it is until the first. */
  public boolean isNew() {
    return epoch == 0;
  }

  /** Whether this boot of a node is ordered to run the group. */
  public boolean ordersStart(String node, String boot) {
    return node.equals(owner) && boot.equals(ownerBoot) && phase.ordersStart();
  }

  /**
   * Whether this boot of a node is ordered to run the group, is its only holder, and is not waiting
   * for the addresses of a handover.
   */
  public boolean isHeldExclusivelyBy(String node, String boot) {
    boolean hasAddresses =
        !(phase instanceof Phase.Moving moving)
            || areAddressesMovingAhead()
            || moving.handover().cause().movesOnlyAddresses();
    return ordersStart(node, boot) && otherHolders().isEmpty() && hasAddresses;
  }

  /** Returns the node at which the addresses belong now; null: none. */
  public @Nullable String destination() {
    return phase instanceof Phase.Moving moving && moving.handover().addressesTo() != null
        ? moving.handover().addressesTo()
        : owner;
  }

  /** Returns the owner once the cloud has shown every address of the group there. */
  public Optional<String> findNodeWithAllAddresses(GroupSpec group) {
    boolean arrived =
        switch (phase) {
          case Phase.Stopped _, Phase.Waiting _ -> false;
          case Phase.Releasing releasing -> releasing.handover().arrived() != null;
          case Phase.Moving moving -> moving.moved() != null;
          case Phase.Starting _, Phase.Settled _, Phase.PartiallyActive _ -> true;
        };
    List<Address> all = group.addresses();
    return Optional.ofNullable(
        arrived && !all.isEmpty() && addresses(group).equals(all) ? owner : null);
  }

  /** Whether the addresses are on their way to the next owner, while the present one serves. */
  public boolean areAddressesMovingAhead() {
    return phase.ordersStart() && !Objects.equals(destination(), owner);
  }

  /** Whether the cloud has throttled every call of the last attempt, so that nothing has moved. */
  public boolean isMoveThrottled() {
    return phase instanceof Phase.Moving moving
        && moving.retryAt() != null
        && moving.refusal() == null
        && callsMayLandUntil == null;
  }

  /** Whether the cloud has accepted every call of the last attempt, which gives them full time. */
  public boolean isMoveAccepted() {
    return phase instanceof Phase.Moving moving && moving.accepted();
  }

  /**
   * Returns the holders that have to stop before the owner starts, sorted by name. The owner itself
   * is one of them only while it stops for a restart.
   */
  public List<String> otherHolders() {
    List<String> others = new ArrayList<>(holders.keySet());
    if (!(phase instanceof Phase.Releasing releasing
        && releasing.handover().cause() instanceof Cause.OrderedAfter)) {
      others.remove(owner);
    }
    return others;
  }

  /** Returns the active and managed addresses, except routes that belong to their gateways. */
  public List<Address> addresses(GroupSpec group) {
    List<Address> addresses = new ArrayList<>(group.addresses());
    addresses.removeIf(a -> inactive.contains(a.name()) || !group.options(a.name()).managed());
    if (fallback != null) {
      addresses.removeAll(group.fallbackRoutes());
    }
    return addresses;
  }

  /** Whether routes are on their way to their gateways, and the cloud has not refused that. */
  public boolean isFallingBack() {
    return fallback != null && fallback.state() == Fallback.State.MOVING;
  }
}
