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
 * @param epoch numbers the handovers of the group within one incarnation of the record; zero: it
 *     has had none
 * @param forgiven for each resource of the group the {@linkplain ResourceReport#failures() failure
 *     counter} up to which failures no longer count; absent means zero
 * @param stopped resources of the group that do not run although the node is active, because they
 *     may or should not; empty: all run
 * @param unowned whether no node may run the group, so that one which shuts down waits for nobody
 * @param movedTo the other node at which the cloud has shown all addresses of the group; null: they
 *     are here, on their way, or nowhere. A former owner ends their connections only then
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

  /** Returns a copy with these counters forgiven too. The higher value wins. */
  public Order withMoreForgiven(Map<String, Long> forgivenByResource) {
    Map<String, Long> merged = new TreeMap<>(forgiven);
    forgivenByResource.forEach((resource, upTo) -> merged.merge(resource, upTo, Math::max));
    return new Order(group, epoch, role, merged, stopped, unowned, movedTo);
  }
}
