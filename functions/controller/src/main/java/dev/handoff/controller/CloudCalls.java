package dev.handoff.controller;

import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.decision.Decision.DeletionStep;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The calls of one evaluation that locate, move and release addresses, and power nodes off. */
final class CloudCalls {

  /** Identifies a move whose calls this evaluation made. Only the caller knows their results. */
  private record Claim(long epoch, @Nullable Instant callsMayLandUntil) {}

  private final Ports ports;
  private final Trigger trigger;
  private final List<String> problems;
  private final Map<String, Place> places = new HashMap<>();
  private final Map<String, Moved> results = new HashMap<>();
  private final Map<String, Moved> releases = new HashMap<>();
  private final Map<String, Fenced> fences = new HashMap<>();
  private final Map<String, Claim> claims = new HashMap<>();
  private boolean locatedAll;

  CloudCalls(Ports ports, Trigger trigger, List<String> problems) {
    this.ports = ports;
    this.trigger = trigger;
    this.problems = problems;
  }

  /**
   * Locates the addresses that move. A scheduled evaluation also locates the others, but only once:
   * a cloud that alternates between old and new answers would cause endless moves.
   *
   * @return whether this call has located all addresses
   */
  boolean locate(ClusterRecord record) {
    List<Address> wanted = new ArrayList<>();
    boolean all = trigger == Trigger.SCHEDULE && !locatedAll;
    for (GroupSpec group : record.spec().groups()) {
      Assignment assignment = record.group(group.name());
      boolean moving = assignment.phase() instanceof Phase.Moving;
      boolean others = assignment.owner() != null && (moving ? places.isEmpty() : all);
      if (isOwnMove(group.name(), assignment) ? moving : others) {
        wanted.addAll(assignment.addresses(group));
      }
    }
    locatedAll = true;
    if (!wanted.isEmpty()) {
      for (Located located : ports.addresses().locate(record.spec(), wanted)) {
        places.put(located.address().name(), located.place());
      }
    }
    return all && places.values().stream().noneMatch(Place.Unreadable.class::isInstance);
  }

  void forgetPlaces() {
    places.clear();
  }

  void locateAllAgain() {
    places.clear();
    locatedAll = false;
  }

  void afterPause() {
    places.clear();
    fences.values().removeIf(Fenced.NotYet.class::isInstance);
  }

  Snapshot snapshot(Evidence evidence) {
    Set<String> own = new HashSet<>(claims.keySet());
    own.removeIf(group -> !isOwnMove(group, evidence.record().group(group)));
    return new Snapshot(
        evidence, places, results, own, fences, releases, ports.addresses().lateBound());
  }

  private boolean isOwnMove(String group, Assignment assignment) {
    return new Claim(assignment.epoch(), assignment.callsMayLandUntil()).equals(claims.get(group));
  }

  /** Makes the calls of a decision whose record is committed. */
  void execute(ClusterRecord record, Decision decision) {
    ClusterSpec spec = record.spec();
    if (decision.deletionStep() instanceof DeletionStep.Release(List<String> groups)) {
      List<Address> addresses =
          groups.stream().flatMap(g -> spec.group(g).orElseThrow().addresses().stream()).toList();
      var current = stored(spec, now -> Objects.equals(now.deletion(), record.deletion()));
      recordResults("", ports.addresses().release(spec, addresses, current), releases);
    }
    for (String node : decision.powerOffs()) {
      spec.node(node).ifPresent(n -> fences.put(node, ports.fence().powerOff(n)));
    }
    for (String group : decision.moves()) {
      Assignment assignment = record.group(group);
      claims.put(group, new Claim(assignment.epoch(), assignment.callsMayLandUntil()));
      List<Address> addresses = assignment.addresses(spec.group(group).orElseThrow());
      NodeSpec owner = spec.node(Objects.requireNonNull(assignment.owner())).orElseThrow();
      var current = stored(spec, now -> now.hasSameDecisionsAs(record));
      recordResults(group + ": ", ports.addresses().move(spec, addresses, owner, current), results);
    }
  }

  /** Returns the check before each call: a paused function must not act on an outdated decision. */
  private BooleanSupplier stored(ClusterSpec spec, Predicate<ClusterRecord> current) {
    return () ->
        ports.store().read(spec.cluster()) instanceof Reading.Found found
            && current.test(found.record());
  }

  private void recordResults(String prefix, List<Moved> calls, Map<String, Moved> into) {
    for (Moved result : calls) {
      into.put(result.address().name(), result);
      places.remove(result.address().name());
      switch (result) {
        case Moved.Refused refused -> problems.add(prefix + refused.detail());
        case Moved.Unknown unknown -> problems.add(prefix + unknown.detail());
        case Moved.Accepted _, Moved.NotCurrent _ -> {}
      }
    }
  }
}
