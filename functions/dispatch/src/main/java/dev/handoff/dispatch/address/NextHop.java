package dev.handoff.dispatch.address;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** The target of a route in one table. */
public sealed interface NextHop {

  /** The route points to a node of the cluster. */
  record ToNode(String node) implements NextHop {}

  /**
   * The route points to a target outside the cluster, such as a gateway, which is identified by its
   * ID.
   *
   * @param isBlackhole whether the cloud shows that no traffic reaches the target
   */
  record Other(String target, boolean isBlackhole) implements NextHop {}

  /** The table has no entry for the route's destination. */
  record Missing() implements NextHop {}

  /**
   * Returns where a route points, considering all of its tables. The route is at a node only if
   * every table points to that node.
   *
   * @param hops the route's next hop by route table ID; must not be empty
   */
  static Place placeOfRoute(Address.Route route, SequencedMap<String, NextHop> hops) {
    List<NextHop> distinct = hops.values().stream().distinct().toList();
    if (distinct.equals(List.of(new Missing()))) {
      return new Place.Nowhere();
    }
    if (distinct.size() == 1 && distinct.getFirst() instanceof ToNode(String node)) {
      return new Place.AtNode(node);
    }
    if (distinct.size() == 1
        && distinct.getFirst() instanceof Other(String target, _)
        && target.equals(route.fallback())) {
      return new Place.AtFallback(target);
    }
    String liveOutsideTargets =
        distinct.stream()
            .filter(hop -> hop instanceof Other other && !other.isBlackhole())
            .map(NextHop::describeTarget)
            .collect(Collectors.joining(" and "));
    return new Place.Elsewhere(
        hops.entrySet().stream()
            .map(hop -> describeTarget(hop.getValue()) + " in " + hop.getKey())
            .collect(Collectors.joining(", ")),
        liveOutsideTargets.isEmpty() ? null : liveOutsideTargets);
  }

  private static String describeTarget(NextHop hop) {
    return switch (hop) {
      case ToNode(String node) -> node;
      case Other(String target, _) -> target;
      case Missing() -> "nothing";
    };
  }
}
