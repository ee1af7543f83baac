package dev.handoff.controller.memory;

import dev.handoff.controller.port.Addresses;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Simulated cloud addresses. Each points to a node; a route has one target per table. */
public class MemoryAddresses implements Addresses {

  /** The target of each slot. A slot is an address, or a route in one table. */
  final Map<String, String> places = new HashMap<>();

  private final Map<String, String> publicIps = new HashMap<>();

  @Override
  public synchronized List<Located> locate(ClusterSpec spec, List<Address> addresses) {
    return addresses.stream().map(a -> new Located(a, place(spec, a), publicIp(a))).toList();
  }

  /** Makes up an IP address in the range for documentation, if the spec names only an id. */
  private @Nullable String publicIp(Address address) {
    return address instanceof Address.ElasticIp || address instanceof Address.PublicIp
        ? publicIps.computeIfAbsent(
            address.displayName(), _ -> "203.0.113." + (10 + publicIps.size() % 240))
        : null;
  }

  Place place(ClusterSpec spec, Address address) {
    Set<String> found = new TreeSet<>();
    for (String slot : slots(address)) {
      found.add(places.getOrDefault(slot, ""));
    }
    String first = found.iterator().next();
    if (found.size() == 1 && first.isEmpty()) {
      return new Place.Nowhere();
    }
    if (found.size() == 1
        && address instanceof Address.Route route
        && first.equals(route.fallback())) {
      return new Place.AtFallback(first);
    }
    String outside =
        found.stream()
            .filter(target -> !target.isEmpty() && spec.node(target).isEmpty())
            .findFirst()
            .orElse(null);
    return found.size() == 1 && spec.node(first).isPresent()
        ? new Place.AtNode(first)
        : new Place.Elsewhere(String.join(" and ", found), outside);
  }

  @Override
  public synchronized List<Moved> move(
      ClusterSpec spec, List<Move> moves, BooleanSupplier current) {
    return moves.stream()
        .map(m ->
            current.getAsBoolean()
                ? change(spec, m.address(), m.to().name())
                : new Moved.NotCurrent(m.address()))
        .toList();
  }

  @Override
  public synchronized List<Moved> release(
      ClusterSpec spec, List<Address> addresses, BooleanSupplier current) {
    return addresses.stream()
        .map(a -> current.getAsBoolean() ? change(spec, a, null) : new Moved.NotCurrent(a))
        .toList();
  }

  @Override
  public synchronized List<Moved> fallBack(
      ClusterSpec spec, List<Address.Route> routes, BooleanSupplier current) {
    return routes.stream()
        .map(r -> current.getAsBoolean() ? change(spec, r, r.fallback()) : new Moved.NotCurrent(r))
        .toList();
  }

  /**
   * Points an address to a node or a gateway. Null releases it, unless it points outside the
   * cluster.
   */
  Moved change(ClusterSpec spec, Address address, @Nullable String node) {
    slots(address).forEach(slot -> set(spec, slot, node));
    return new Moved.Accepted(address);
  }

  void set(ClusterSpec spec, String slot, @Nullable String node) {
    if (node != null) {
      places.put(slot, node);
    } else if (spec.node(places.getOrDefault(slot, "")).isPresent()) {
      places.remove(slot);
    }
  }

  static List<String> slots(Address address) {
    return address instanceof Address.Route route
        ? route.tables().stream().map(table -> table + " " + route.destination()).toList()
        : List.of(address.displayName());
  }

  /** A call takes effect before it returns. */
  @Override
  public Duration lateBound() {
    return Duration.ofMillis(1);
  }
}
