package dev.handoff.controller.memory;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory addresses, with faults. Tests can script the results of the next calls for an
 * address.
 */
public final class FaultyAddresses extends MemoryAddresses {

  private final Map<String, Deque<Fault>> faults = new HashMap<>();
  private final Set<String> missing = new HashSet<>();
  private final Set<String> refused = new HashSet<>();
  private final Set<String> denied = new HashSet<>();
  private final Deque<Runnable> late = new ArrayDeque<>();
  private final List<Call> calls = new ArrayList<>();
  private final List<String> releases = new ArrayList<>();
  private @Nullable String outage;
  private boolean readsThrottled;
  private int dryRuns;
  private Duration lateBound = Duration.ofSeconds(10);

  /** What one call for one address can do other than succeed. */
  public enum Fault {
    /** The call is refused permanently, and changes nothing. */
    REFUSE,
    /** It happens, but no reply arrives. */
    LOSE_REPLY,
    /** No reply arrives; it happens only when {@link #land()} is called. */
    APPLY_LATE,
    /** A route is switched in its first table only, then no reply arrives. */
    PARTIAL
  }

  /** A call that reached the cloud. */
  public record Call(String address, String node) {}

  @Override
  Place locateAddress(ClusterSpec spec, Address address) {
    if (outage != null) {
      return new Place.Unreadable(outage);
    }
    if (missing.contains(address.name())) {
      return new Place.Unreadable(address.displayName() + " not found or not permitted");
    }
    return readsThrottled ? new Place.Unreadable("throttled") : super.locateAddress(spec, address);
  }

  @Override
  Moved changeTarget(ClusterSpec spec, Address address, @Nullable String node) {
    if (node == null) {
      releases.add(address.name());
    } else {
      calls.add(new Call(address.name(), node));
    }
    if (outage != null) {
      return new Moved.Unknown(address, outage);
    }
    if (missing.contains(address.name())) {
      return new Moved.Refused(address, address.displayName() + " not found or not permitted");
    }
    if (refused.contains(node)) {
      return new Moved.Refused(address, "not permitted for " + node);
    }
    Fault fault = faults.computeIfAbsent(address.name(), name -> new ArrayDeque<>()).poll();

    switch (fault) {
      case null -> super.changeTarget(spec, address, node);
      case REFUSE -> {
        return new Moved.Refused(address, "scripted: refused");
      }
      case LOSE_REPLY -> super.changeTarget(spec, address, node);
      case APPLY_LATE -> late.add(() -> super.changeTarget(spec, address, node));
      case PARTIAL -> setSlotTarget(spec, slotsOf(address).getFirst(), node);
    }
    return fault == null
        ? new Moved.Accepted(address)
        : new Moved.Unknown(address, "scripted: no reply");
  }

  @Override
  public synchronized List<Moved> dryRun(ClusterSpec spec, List<Address> addresses, NodeSpec to) {
    dryRuns++;
    return denied.contains(to.name())
        ? addresses.stream().<Moved>map(a -> new Moved.Refused(a, "the dry run is denied")).toList()
        : super.dryRun(spec, addresses, to);
  }

  /** Returns how often a dry run was asked for. */
  public synchronized int dryRuns() {
    return dryRuns;
  }

  /** Like {@link #refuse}, but a dry run shows it. */
  public synchronized void deny(String node) {
    denied.add(node);
    refuse(node);
  }

  @Override
  public Duration lateBound() {
    return lateBound;
  }

  /** Sets how long an unanswered call may still take effect. */
  public void lateBound(Duration bound) {
    lateBound = bound;
  }

  /** Lets the next calls for the address of this name go wrong, one fault each. */
  public synchronized void failNext(String address, Fault... next) {
    faults.computeIfAbsent(address, name -> new ArrayDeque<>()).addAll(List.of(next));
  }

  /** Lets all calls that were applied late arrive, oldest first. */
  public synchronized void land() {
    late.forEach(Runnable::run);
    late.clear();
  }

  /** Points an address to a node or a foreign target, as a user of the cloud's console could. */
  public synchronized void assign(Address address, String where) {
    slotsOf(address).forEach(slot -> targetsBySlot.put(slot, where));
  }

  /** Takes an address away from wherever it is. */
  public synchronized void detach(Address address) {
    slotsOf(address).forEach(targetsBySlot::remove);
  }

  /** The cloud does not know, or does not show, the address of this name. */
  public synchronized void hide(String address) {
    missing.add(address);
  }

  /** Refuses every move to this node, until the cloud is healed. No dry run shows that. */
  public synchronized void refuse(String node) {
    refused.add(node);
  }

  /** Sets whether reads fail, while changes still work. */
  public synchronized void throttleReads(boolean on) {
    readsThrottled = on;
  }

  /** Makes all calls fail with this reason; null ends the outage. */
  public synchronized void outage(@Nullable String reason) {
    outage = reason;
  }

  /** The calls that changed or tried to change something, oldest first. */
  public synchronized List<Call> calls() {
    return List.copyOf(calls);
  }

  /** Returns the addresses of all release calls, oldest first. */
  public synchronized List<String> releases() {
    return List.copyOf(releases);
  }

  /** Removes the pending faults, and ends an outage. */
  public synchronized void heal() {
    faults.clear();
    refused.clear();
    denied.clear();
    outage = null;
  }

  /** Describes the address locations and the pending faults. */
  @Override
  public synchronized String toString() {
    return targetsBySlot + " faults " + faults + " late " + late.size() + " missing " + missing;
  }
}
