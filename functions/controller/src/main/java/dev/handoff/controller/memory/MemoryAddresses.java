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
  final Map<String, String> targetsBySlot = new HashMap<>();

  private final Map<String, String> publicIps = new HashMap<>();

  @Override
  public synchronized List<Located> locate(ClusterSpec spec, List<Address> addresses) {
    return addresses.stream()
        .map(a -> new Located(a, locateAddress(spec, a), simulatedPublicIp(a)))
        .toList();
  }

  /**
   * Returns a made-up IP address from the range reserved for documentation, or null if the address
   * is not a public IP that the spec names by its id.
   */
  private @Nullable String simulatedPublicIp(Address address) {
    return address instanceof Address.ElasticIp || address instanceof Address.PublicIp
        ? publicIps.computeIfAbsent(
            address.displayName(), _ -> "203.0.113." + (10 + publicIps.size() % 240))
        : null;
  }

  Place locateAddress(ClusterSpec spec, Address address) {
    Set<String> targets = new TreeSet<>();
    for (String slot : slotsOf(address)) {
      targets.add(targetsBySlot.getOrDefault(slot, ""));
    }
    String first = targets.iterator().next();
    if (targets.size() == 1 && first.isEmpty()) {
      return new Place.Nowhere();
    }
    if (targets.size() == 1
        && address instanceof Address.Route route
        && first.equals(route.fallback())) {
      return new Place.AtFallback(first);
    }
    String outside =
        targets.stream()
            .filter(target -> !target.isEmpty() && spec.node(target).isEmpty())
            .findFirst()
            .orElse(null);
    return targets.size() == 1 && spec.node(first).isPresent()
        ? new Place.AtNode(first)
        : new Place.Elsewhere(String.join(" and ", targets), outside);
  }

  @Override
  public synchronized List<Moved> move(
      ClusterSpec spec, List<Move> moves, BooleanSupplier isStillCurrent) {
    return moves.stream()
        .map(m ->
            isStillCurrent.getAsBoolean()
                ? changeTarget(spec, m.address(), m.to().name())
                : new Moved.NotCurrent(m.address()))
        .toList();
  }

  @Override
  public synchronized List<Moved> release(
      ClusterSpec spec, List<Address> addresses, BooleanSupplier isStillCurrent) {
    return addresses.stream()
        .map(a ->
            isStillCurrent.getAsBoolean() ? changeTarget(spec, a, null) : new Moved.NotCurrent(a))
        .toList();
  }

  @Override
  public synchronized List<Moved> fallBack(
      ClusterSpec spec, List<Address.Route> routes, BooleanSupplier isStillCurrent) {
    return routes.stream()
        .map(r ->
            isStillCurrent.getAsBoolean()
                ? changeTarget(spec, r, r.fallback())
                : new Moved.NotCurrent(r))
        .toList();
  }

  /**
   * Points an address to a node or a gateway. If {@code node} is null, the address is unassigned
   * instead, unless it points outside the cluster.
   */
  Moved changeTarget(ClusterSpec spec, Address address, @Nullable String node) {
    slotsOf(address).forEach(slot -> setSlotTarget(spec, slot, node));
    return new Moved.Accepted(address);
  }

  void setSlotTarget(ClusterSpec spec, String slot, @Nullable String node) {
    if (node != null) {
      targetsBySlot.put(slot, node);
    } else if (spec.node(targetsBySlot.getOrDefault(slot, "")).isPresent()) {
      targetsBySlot.remove(slot);
    }
  }

  static List<String> slotsOf(Address address) {
    return address instanceof Address.Route route
        ? route.tables().stream().map(table -> table + " " + route.destination()).toList()
        : List.of(address.displayName());
  }

  /** Returns a minimal bound, because an in-memory call takes effect before it returns. */
  @Override
  public Duration lateBound() {
    return Duration.ofMillis(1);
  }
}
