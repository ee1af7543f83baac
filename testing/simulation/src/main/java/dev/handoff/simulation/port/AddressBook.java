package dev.handoff.simulation.port;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.world.EventQueue;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The interface that each address points to. A route has an entry for each of its tables. */
public final class AddressBook {

  /** For so long an eventually consistent answer may show what was before. */
  private static final long STALE_FOR_NANOS = Duration.ofSeconds(30).toNanos();

  private record Entry(String where, String before, long sinceNanos) {}

  private final Map<String, Entry> entries = new HashMap<>();
  private final Set<String> known = new HashSet<>();
  private final Set<String> forbidden = new HashSet<>();
  private final History history;
  private final EventQueue queue;

  public AddressBook(History history, EventQueue queue) {
    this.history = history;
    this.queue = queue;
  }

  /** Creates an unassigned address. */
  public void create(Address address) {
    known.addAll(Fact.Led.partsOf(address));
  }

  /** Deletes an address, so that the cloud neither shows nor moves it. */
  public void delete(Address address) {
    Fact.Led.partsOf(address).forEach(known::remove);
  }

  /** Lets the cloud refuse each move to an interface, as it does if a tag is missing there. */
  public void forbid(String networkInterface) {
    forbidden.add(networkInterface);
  }

  /** Lets the cloud accept moves to an interface again. */
  public void permit(String networkInterface) {
    forbidden.remove(networkInterface);
  }

  boolean isForbidden(@Nullable String networkInterface) {
    return forbidden.contains(networkInterface);
  }

  boolean exists(Address address) {
    return known.containsAll(Fact.Led.partsOf(address));
  }

  /** Points an address directly to an interface; empty: unassigns it. */
  public void assign(String cluster, Address address, String networkInterface) {
    Fact.Led.partsOf(address).forEach(slot -> assign(cluster, address, slot, networkInterface));
  }

  void assign(String cluster, Address address, String slot, String networkInterface) {
    Entry old = entries.get(slot);
    String before = old == null ? "" : old.where;
    if (!before.equals(networkInterface)) {
      entries.put(slot, new Entry(networkInterface, before, queue.nowNanos()));
      history.emit(new Fact.Led(cluster, slot, networkInterface));
    }
  }

  /** Returns a value that changes whenever the address moves, like an ETag. */
  List<Long> tag(Address address) {
    return Fact.Led.partsOf(address).stream()
        .map(slot -> {
          Entry entry = entries.get(slot);
          return entry == null ? 0L : entry.sinceNanos;
        })
        .toList();
  }

  /** Returns where an address points; with {@code stale}, where it did a moment ago. */
  Place place(ClusterSpec spec, Address address, boolean stale) {
    if (!exists(address)) {
      return new Place.Unreadable(address.displayName() + " not found or not permitted");
    }
    Set<String> found = new TreeSet<>();
    for (String slot : Fact.Led.partsOf(address)) {
      Entry entry = entries.get(slot);
      boolean old = entry != null && stale && queue.nowNanos() - entry.sinceNanos < STALE_FOR_NANOS;
      found.add(entry == null ? "" : old ? entry.before : entry.where);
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
            .filter(target -> !target.isEmpty() && nodeAt(spec, target) == null)
            .findFirst()
            .orElse(null);
    String node = found.size() == 1 ? nodeAt(spec, first) : null;
    return node == null
        ? new Place.Elsewhere(String.join(" and ", found), outside)
        : new Place.AtNode(node);
  }

  /** Returns where an address really points. */
  public Place place(ClusterSpec spec, Address address) {
    return place(spec, address, false);
  }

  private static @Nullable String nodeAt(ClusterSpec spec, String networkInterface) {
    return spec.nodes().stream()
        .filter(node -> networkInterface.equals(node.networkInterface()))
        .map(NodeSpec::name)
        .findFirst()
        .orElse(null);
  }
}
