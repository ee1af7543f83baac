package dev.handoff.events;

import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.spec.SortedCopy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The controller's order to a node for one group.
 *
 * @param epoch the sequence number of the group's latest handover since the cluster's record was
 *     created, or zero if there has been no handover
 * @param forgiven for each resource of the group, the value of the {@linkplain
 *     ResourceReport#failures() failure counter} up to which failures are cleared. A missing entry
 *     means zero
 * @param stopped the resources of the group that must stay stopped even though the node is active,
 *     or an empty list if all resources run
 * @param unowned whether no node is eligible to run the group. A node that is shutting down then
 *     does not wait for a successor
 * @param movedTo the other node to which all addresses of the group point, as confirmed by the
 *     cloud, or null if the addresses are on this node, still moving, or unassigned. A previous
 *     owner closes the connections to these addresses only once this value is set
 */
public record Order(
    String group,
    long epoch,
    Role role,
    Map<String, Long> forgiven,
    List<String> stopped,
    @OmittedIfFalse boolean unowned,
    @Nullable String movedTo) {

  public Order {
    forgiven = SortedCopy.of(forgiven);
    stopped = List.copyOf(stopped);
  }

  /** Returns an order that applies to every resource of a group that has an owner. */
  public static Order forWholeGroup(
      String group, long epoch, Role role, Map<String, Long> forgiven) {
    return new Order(group, epoch, role, forgiven, List.of(), false, null);
  }

  /**
   * Returns a copy that also clears failures up to the given counter values. If a resource already
   * has a value in {@link #forgiven}, the higher value is kept.
   */
  public Order withMoreForgiven(Map<String, Long> forgivenByResource) {
    Map<String, Long> merged = new TreeMap<>(forgiven);
    forgivenByResource.forEach((resource, upTo) -> merged.merge(resource, upTo, Math::max));
    return new Order(group, epoch, role, merged, stopped, unowned, movedTo);
  }
}
