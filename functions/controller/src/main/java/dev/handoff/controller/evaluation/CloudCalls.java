package dev.handoff.controller.evaluation;

import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.decision.Decision.DeletionStep;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.liveness.OutsideCheckUpdate;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Move;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Fallback;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.PlanVersions;
import dev.handoff.events.Beat;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The calls of one evaluation that locate, move and release addresses, and power nodes off. */
final class CloudCalls {

  /**
   * A move whose calls this evaluation made. Only the caller knows their results.
   *
   * @param earlierUntil until when the calls of earlier attempts may land
   */
  private record Claim(
      long epoch, @Nullable String to, @Nullable Instant callsMayLandUntil, Instant earlierUntil) {}

  /** The oldest read on which a node is powered off. A usual one takes milliseconds. */
  private static final Duration MAX_READ_AGE = Duration.ofSeconds(5);

  private final Ports ports;
  private final Trigger trigger;
  private final List<String> problems;
  private final Map<String, Place> places = new HashMap<>();
  private final Map<String, String> publicIps = new HashMap<>();
  private final Map<String, Moved> results = new HashMap<>();
  private final Map<Snapshot.Target, List<Moved>> dryRuns = new HashMap<>();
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
  boolean locate(ClusterRecord record, Map<String, NodeReading> readings) {
    // An operator may have ended an outage by moving the addresses, which the record does not show.
    boolean mayRecoverManually = record.maintenance() && !record.alerting().pages().isEmpty();
    boolean all = (trigger == Trigger.SCHEDULE || mayRecoverManually) && !locatedAll;
    List<Lookup> lookups = addressesToLocate(record, readings, all);
    List<Address> wanted = lookups.stream().flatMap(lookup -> lookup.addresses().stream()).toList();
    boolean anyMoving = lookups.stream().anyMatch(Lookup::moving);
    locatedAll = true;
    if (!wanted.isEmpty()) {
      Addresses cloud = ports.addresses();
      ClusterSpec spec = record.spec();
      for (Located located : anyMoving ? cloud.locate(spec, wanted) : cloud.check(spec, wanted)) {
        places.put(located.address().name(), located.place());
        if (located.publicIp() != null) {
          publicIps.put(located.address().displayName(), located.publicIp());
        }
      }
    }
    return all && places.values().stream().noneMatch(Place.Unreadable.class::isInstance);
  }

  /**
   * Addresses whose place is to be read from the cloud.
   *
   * @param moving whether a move or an adoption waits for the answer, as opposed to a routine check
   */
  private record Lookup(List<Address> addresses, boolean moving) {
    static final Lookup NONE = new Lookup(List.of(), false);
  }

  /**
   * Returns the addresses that this round has to locate. It calls nothing and changes nothing.
   *
   * @param all whether to include the addresses that are not moving
   */
  private List<Lookup> addressesToLocate(
      ClusterRecord record, Map<String, NodeReading> readings, boolean all) {
    // At the end of maintenance the nodes are asked first, so that a slow cloud does not delay
    // them.
    boolean mayAdopt =
        readings.values().stream()
            .anyMatch(reading ->
                reading instanceof NodeReading.Heard(Beat beat, _)
                    && PlanVersions.asksForInspection(record, beat.planVersion()));
    List<Lookup> lookups = new ArrayList<>();
    for (GroupSpec group : record.spec().groups()) {
      if (mayAdopt && group.isManaged()) {
        // An operator may have moved them. The node that has them can become the owner.
        lookups.add(new Lookup(group.addresses(), true));
        continue;
      }
      // Somebody has reassigned the address. Without a look at the cloud, the owner would be blamed
      // for the failing outside check, and clients would wait for the schedule.
      boolean checkIsDue =
          all || (!locatedAll && OutsideCheckUpdate.suggestsDrift(record, group, readings));
      Assignment assignment = record.group(group.name());
      lookups.add(groupAddressesToLocate(group, assignment, checkIsDue));
      Fallback fallback = assignment.fallback();
      if (fallback != null && (all || fallback.state() != Fallback.State.ARRIVED)) {
        lookups.add(
            new Lookup(addressesNotYetLocated(group.fallbackRoutes()), assignment.isFallingBack()));
      }
    }
    return lookups;
  }

  private Lookup groupAddressesToLocate(
      GroupSpec group, Assignment assignment, boolean checkIsDue) {
    boolean own = isOwnMove(group.name(), assignment);
    // A zone is lost, and hundreds of moves wait for their turn. Their reads would use up the
    // request limit, and the moves that were accepted could not be verified.
    boolean throttled =
        own ? Moved.areThrottled(assignment.addresses(group), results) : assignment.isThrottled();
    boolean moving = assignment.phase() instanceof Phase.Moving && !throttled;
    boolean others = assignment.owner() != null && (moving ? places.isEmpty() : checkIsDue);
    if (own ? moving : others) {
      return new Lookup(assignment.addresses(group), moving);
    }
    // The first owner is the node that has them.
    return assignment.epoch() == 0 && group.managed()
        ? new Lookup(addressesNotYetLocated(group.addresses()), false)
        : Lookup.NONE;
  }

  private List<Address> addressesNotYetLocated(List<? extends Address> addresses) {
    return addresses.stream()
        .filter(address -> !places.containsKey(address.name()))
        .map(Address.class::cast)
        .toList();
  }

  /** Returns the IP addresses that the cloud has shown, by the id that the spec names. */
  Map<String, String> publicIps() {
    return publicIps;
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

  Snapshot snapshot(Evidence evidence, boolean hasNewBeat, @Nullable Set<String> listed) {
    Map<String, Instant> own = new HashMap<>();
    claims.forEach((group, claim) -> {
      if (isOwnMove(group, evidence.record().group(group))) {
        own.put(group, claim.earlierUntil());
      }
    });
    return new Snapshot(
        evidence,
        hasNewBeat,
        places,
        results,
        dryRuns,
        own,
        fences,
        releases,
        ports.addresses().lateBound(),
        listed);
  }

  private boolean isOwnMove(String group, Assignment assignment) {
    Claim claim = claims.get(group);
    return claim != null
        && claim.epoch() == assignment.epoch()
        && Objects.equals(claim.to(), assignment.destination())
        && Objects.equals(claim.callsMayLandUntil(), assignment.callsMayLandUntil());
  }

  /**
   * Makes the calls of a decision whose record is committed.
   *
   * @param before the record that the decision was made on
   */
  void execute(ClusterRecord before, ClusterRecord record, Decision decision) {
    ClusterSpec spec = record.spec();
    if (decision.deletionStep() instanceof DeletionStep.Release(List<String> groups)) {
      List<Address> addresses =
          groups.stream().flatMap(g -> spec.group(g).orElseThrow().addresses().stream()).toList();
      var current = stored(spec, now -> Objects.equals(now.deletion(), record.deletion()));
      ports
          .addresses()
          .release(spec, addresses, current)
          .forEach(result -> note("", result, releases));
    }
    for (String node : decision.powerOffs()) {
      spec.node(node)
          .ifPresent(machine -> {
            BooleanSupplier due =
                () -> isStillToBeFenced(record, node, decision.liveness().verdictOf(node));
            fences.put(node, ports.fence().powerOff(machine, due));
          });
    }
    var undisputed = stored(spec, now -> now.hasSameDecisionsAs(record));
    List<Address.Route> routes =
        decision.fallbacks().stream()
            .flatMap(group -> spec.group(group).orElseThrow().fallbackRoutes().stream())
            .toList();
    if (!routes.isEmpty()) {
      recordResults(spec, ports.addresses().fallBack(spec, routes, undisputed));
    }
    // All groups share one call of the port. If they took turns, another evaluation would commit
    // the arrival of the first one, and that would cancel the calls of the others.
    List<Move> moves = new ArrayList<>();
    for (String group : decision.moves()) {
      Assignment assignment = record.group(group);
      Instant earlier =
          Objects.requireNonNullElse(before.group(group).callsMayLandUntil(), Instant.EPOCH);
      claims.put(
          group,
          new Claim(
              assignment.epoch(),
              assignment.destination(),
              assignment.callsMayLandUntil(),
              earlier));
      NodeSpec to = spec.node(Objects.requireNonNull(assignment.destination())).orElseThrow();
      boolean elsewhere = isAtAnotherNode(before.group(group), assignment);
      for (Address address : assignment.addresses(spec.group(group).orElseThrow())) {
        // A slow cloud would spend each claim on the addresses that have arrived already.
        if (!elsewhere && new Place.AtNode(to.name()).equals(places.get(address.name()))) {
          recordResults(spec, List.of(new Moved.Accepted(address)));
        } else {
          moves.add(new Move(address, to, elsewhere));
        }
      }
    }
    if (!moves.isEmpty()) {
      recordResults(spec, ports.addresses().move(spec, moves, undisputed));
    }
  }

  /** Makes the dry runs of switchovers, with one call of the port for each node. */
  void dryRun(ClusterRecord record, List<Snapshot.Target> targets) {
    ClusterSpec spec = record.spec();
    for (NodeSpec node : spec.nodes()) {
      List<Address> addresses =
          targets.stream()
              .filter(target -> target.node().equals(node.name()))
              .map(target -> spec.group(target.group()).orElseThrow())
              .flatMap(group -> record.group(group.name()).addresses(group).stream())
              .toList();
      if (addresses.isEmpty()) {
        continue;
      }
      for (Moved answer : ports.addresses().dryRun(spec, addresses, node)) {
        String group = spec.groupOf(answer.address().name()).orElseThrow().name();
        dryRuns
            .computeIfAbsent(new Snapshot.Target(group, node.name()), _ -> new ArrayList<>())
            .add(answer);
        noteProblem(group + ": ", answer);
      }
    }
  }

  /**
   * Returns whether a fresh read of its beat confirms that a node is to be powered off. For
   * example, a peer falsely reports a node as lost, and this function is paused after its read. The
   * beat that it has read then looks overdue, although the node has long replaced it. So the beat
   * is read again before each call, and the power stays on unless that read confirms the decision.
   */
  private boolean isStillToBeFenced(
      ClusterRecord record, String node, @Nullable LivenessVerdict verdict) {
    long askedAt = ports.time().nanos();
    NodeReading again = Evidence.credible(record, ports.channel().read(record.spec())).get(node);
    if (again instanceof NodeReading.Unreadable(String detail)) {
      problems.add(node + " is not powered off while its heartbeat is unreadable: " + detail);
      return false;
    }
    // This function was paused during that read, too. The node may be back, and serve again.
    if (ports.time().nanos() - askedAt > MAX_READ_AGE.toNanos()) {
      problems.add(node + " is not powered off, because the read of its heartbeat took too long");
      return false;
    }
    // A node that cannot stop a service goes on beating. Only what it reports matters then.
    boolean outdated =
        again instanceof NodeReading.Heard(Beat beat, _)
            && !record.node(node).hasSeen(beat)
            && Optional.ofNullable(verdict)
                .flatMap(LivenessVerdict::heard)
                .filter(old -> old.boot().equals(beat.boot()) && old.groups().equals(beat.groups()))
                .isEmpty();
    return !outdated;
  }

  /**
   * Whether the group leaves another node, and no call of this handover can have moved anything.
   */
  private static boolean isAtAnotherNode(Assignment before, Assignment now) {
    Phase.Handover handover = Objects.requireNonNull(now.phase().handoverUnderWay());
    boolean called =
        before.epoch() == now.epoch()
            && before.phase() instanceof Phase.Moving moving
            && moving.retryAt() != null;
    return handover.from() != null
        && !handover.from().equals(now.destination())
        && (!called || before.isThrottled());
  }

  /** Returns the check before each call: a paused function must not act on an outdated decision. */
  private BooleanSupplier stored(ClusterSpec spec, Predicate<ClusterRecord> current) {
    return () ->
        ports.store().read(spec.cluster()) instanceof Reading.Found found
            && current.test(found.record());
  }

  private void recordResults(ClusterSpec spec, List<Moved> calls) {
    for (Moved result : calls) {
      note(spec.groupOf(result.address().name()).orElseThrow().name() + ": ", result, results);
    }
  }

  private void note(String prefix, Moved result, Map<String, Moved> into) {
    into.put(result.address().name(), result);
    places.remove(result.address().name());
    noteProblem(prefix, result);
  }

  private void noteProblem(String prefix, Moved result) {
    switch (result) {
      case Moved.Refused refused -> problems.add(prefix + refused.detail());
      case Moved.Throttled throttled -> problems.add(prefix + throttled.detail());
      case Moved.Unknown unknown -> problems.add(prefix + unknown.detail());
      case Moved.Accepted _, Moved.NotCurrent _ -> {}
    }
  }
}
