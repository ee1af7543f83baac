package dev.handoff.simulation.invariant;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is really true of one simulated cluster: its machines, where its addresses point, the stored
 * heartbeats and orders, and the {@link Ledger}. It also tracks which heartbeats the controller has
 * read, so that checkers can tell what the controller must have known.
 *
 * <p>It deliberately does not contain the controller's record. Times are nanoseconds of virtual
 * time.
 */
public final class GroundTruth {

  /**
   * The time allowed, on top of the heartbeat timeout, for an evaluation to notice that a node is
   * unreachable.
   */
  private static final Duration DETECTION_MARGIN = Duration.ofSeconds(5);

  /**
   * The longest time until the controller learns of a change on a node, such as a newly applied
   * plan. It is this long because an evaluation can be paused between its read and its commit.
   */
  static final Duration MAX_CONTROLLER_LAG = Duration.ofMinutes(4);

  /** The largest error of the controller's wall clock in normal operation. */
  private static final Duration NORMAL_CLOCK_ERROR = Duration.ofSeconds(1);

  /** The largest error of the controller's wall clock while a clock fault is injected. */
  private static final Duration FAULTY_CLOCK_ERROR = Duration.ofMinutes(10);

  private final ClusterSpec initialSpec;
  private final Map<String, NodeGroundTruth> nodes = new HashMap<>();
  private final Map<String, SeenBeat> beatsSeenByController = new HashMap<>();
  private final Map<String, Long> driftedAtNanos = new HashMap<>();
  private final Set<String> machines = new LinkedHashSet<>();
  private final Set<String> nodesWithTerminationNotice = new HashSet<>();
  private final Set<String> terminatedMachines = new HashSet<>();
  private long controllerClockWrongUntilNanos = Long.MIN_VALUE / 2;
  private final Map<String, NodeSpec> machineSpecs = new HashMap<>();

  /**
   * The network interface that each address points to. A route has one entry for each of its route
   * tables.
   */
  private final Map<String, String> interfaceByAddressPart = new HashMap<>();

  private final Map<Long, OperatorCommand> commandByInvocation = new HashMap<>();
  private final Set<Long> scheduledInvocations = new HashSet<>();
  private final Map<Long, Ledger> ledgerByVersion = new HashMap<>();
  private @Nullable Ledger ledger;
  private @Nullable Ledger previousLedger;
  private long recordChangedAtNanos;
  private long plansChangedAtNanos = Long.MIN_VALUE / 2;
  private boolean hasPromisedNoSplitBrain;
  private final Set<ServiceType> addressesExemptFromFencing = new HashSet<>();
  private BeatSpec slowestBeatSettings;
  private Duration longestStopTime = Duration.ZERO;

  /** The heartbeat settings of all specs so far, with the time at which each took effect. */
  private final BeatSettingsHistory beatSettingsHistory = new BeatSettingsHistory();

  private final NavigableSet<Long> specChangeTimesNanos = new TreeSet<>();

  /**
   * When all nodes last got a fresh heartbeat timeout. That happens when the record is created or
   * restored, and when a cluster-wide hold ends.
   */
  private long timeoutsRestartedAtNanos;

  /**
   * A heartbeat that the controller has read, and the time of the first commit by an evaluation
   * that had read it.
   */
  private record SeenBeat(Beat beat, long atNanos) {}

  public GroundTruth(ClusterSpec initialSpec) {
    this.initialSpec = initialSpec;
    this.slowestBeatSettings = initialSpec.beat();
    initialSpec.nodes().forEach(this::recordLaunch);
  }

  /**
   * Returns the spec that the simulation began with. Operators may have applied another one since.
   */
  public ClusterSpec initialSpec() {
    return initialSpec;
  }

  /**
   * Returns whether a spec equals the one that the simulation began with, ignoring pool members.
   */
  public boolean isInitialSpec(ClusterSpec other) {
    return other.equals(initialSpec) || other.withoutMembers().equals(initialSpec.withoutMembers());
  }

  public NodeGroundTruth node(String name) {
    return nodes.computeIfAbsent(
        name, n -> new NodeGroundTruth(initialSpec.beat().timeout().toNanos() / 2));
  }

  /**
   * Returns the names of all machines that have not been terminated, including machines that the
   * controller does not know about.
   */
  Set<String> machines() {
    return machines;
  }

  /** Records that a machine exists, either from the start or because a pool has launched it. */
  public void recordLaunch(NodeSpec node) {
    machines.add(node.name());
    machineSpecs.put(node.name(), node);
  }

  /**
   * Returns the definition of a current or terminated machine, or empty if no machine ever had this
   * name.
   */
  Optional<NodeSpec> findMachine(String name) {
    return Optional.ofNullable(machineSpecs.get(name));
  }

  /** Returns whether the address points to this node. A route must do so in all of its tables. */
  public boolean pointsTo(Address address, String node) {
    String networkInterface = findMachine(node).map(NodeSpec::networkInterface).orElse("");
    return Fact.Led.partsOf(address).stream()
        .allMatch(part -> networkInterface.equals(interfaceByAddressPart.get(part)));
  }

  /** Records that the cloud has announced that it will terminate a machine. */
  public void recordTerminationNotice(String node) {
    nodesWithTerminationNotice.add(node);
  }

  boolean hasTerminationNotice(String node) {
    return nodesWithTerminationNotice.contains(node);
  }

  /** Records that a machine has been terminated, and will never run again. */
  public void recordTermination(String node) {
    machines.remove(node);
    terminatedMachines.add(node);
  }

  /** Returns whether a pool has terminated this machine. */
  public boolean isTerminated(String node) {
    return terminatedMachines.contains(node);
  }

  /** Returns what the operators have asked for, or null if the cluster does not exist. */
  public @Nullable OperatorIntent intent() {
    return ledger == null ? null : ledger.intent();
  }

  /** Returns the current ledger, or null if the cluster does not exist. */
  @Nullable Ledger ledger() {
    return ledger;
  }

  /**
   * Returns the ledger as it was at this version of the record, or null if no such version was
   * committed.
   */
  @Nullable Ledger ledgerAtVersion(long version) {
    return ledgerByVersion.get(version);
  }

  /**
   * Returns the ledger from before the latest change of the record, or null if the cluster did not
   * exist then.
   */
  @Nullable Ledger previousLedger() {
    return previousLedger;
  }

  /** Returns when the record was last committed, restored or deleted. */
  long recordChangedAtNanos() {
    return recordChangedAtNanos;
  }

  /**
   * Returns when the nodes' plans last changed, for example because of a new spec or maintenance
   * mode. The plans of the initial spec do not count as a change.
   */
  long plansChangedAtNanos() {
    return plansChangedAtNanos;
  }

  /**
   * Returns the operator's command that this invocation handles, or null if the invocation is an
   * ordinary evaluation.
   */
  @Nullable OperatorCommand commandOf(InvocationView view) {
    return commandByInvocation.get(view.invocationNumber());
  }

  /**
   * Updates the ground truth with a fact. {@link History} calls this before any checker sees the
   * fact.
   */
  void observe(Fact fact, long nowNanos) {
    switch (fact) {
      case Fact.RecordChanged change -> applyRecordChange(change, nowNanos);
      case Fact.CommandSent sent -> commandByInvocation.put(sent.function(), sent.command());
      case Fact.FunctionBegan began when began.trigger() == Trigger.SCHEDULE ->
          scheduledInvocations.add(began.function());
      case Fact.OrdersStored ordered ->
          node(ordered.node()).recordStoredOrders(ordered.orders(), nowNanos);
      case Fact.Led addressChange ->
          interfaceByAddressPart.put(addressChange.addressPart(), addressChange.target());
      default -> {}
    }
  }

  private void applyRecordChange(Fact.RecordChanged fact, long nowNanos) {
    boolean isFirstCommit = ledgerByVersion.isEmpty();
    Ledger before = ledger;
    recordChangedAtNanos = nowNanos;
    Ledger after =
        switch (fact) {
          case Fact.Committed commit -> Ledger.afterCommit(before, commit, this);
          case Fact.RecordRestored restored -> ledgerAtVersion(restored.version());
          case Fact.RecordDeleted _ -> null;
        };
    previousLedger = before;
    ledger = after;
    if (after == null || !(fact instanceof Fact.Committed commit) || commit.createsRecord()) {
      beatsSeenByController.clear();
      timeoutsRestartedAtNanos = nowNanos;
      plansChangedAtNanos = isFirstCommit ? plansChangedAtNanos : nowNanos;
    }
    if (after == null) {
      nodes.values().forEach(NodeGroundTruth::recordUnknownToStore);
      return;
    }
    if (before == null || !before.spec().equals(after.spec())) {
      applySpecChange(after.spec(), nowNanos);
      // Forget the heartbeats of removed nodes. If such a node is added again, the controller
      // treats it as a new node.
      beatsSeenByController.keySet().removeIf(node -> after.spec().node(node).isEmpty());
      plansChangedAtNanos = isFirstCommit ? plansChangedAtNanos : nowNanos;
    }
    if (before != null) {
      markNodesWithUnconfirmedStop(before, after, nowNanos);
    }
    if (fact instanceof Fact.Committed commit) {
      applyCommit(commit, after, nowNanos);
    }
  }

  private void applyCommit(Fact.Committed commit, Ledger after, long nowNanos) {
    ledgerByVersion.put(commit.version(), after);
    for (ClusterEvent event : commit.events()) {
      if (event instanceof ClusterEvent.HoldEnded ended && ended.group() == null) {
        timeoutsRestartedAtNanos = nowNanos;
      } else if (event instanceof ClusterEvent.OperatorActed(OperatorCommand.Maintenance _, _)) {
        plansChangedAtNanos = nowNanos;
      }
    }
    // Only a scheduled evaluation, or a commit with journal entries, is sure to save the heartbeats
    // that were read. Any other commit may merely mark alerts as sent.
    boolean savesBeats =
        !commit.entries().isEmpty()
            || scheduledInvocations.contains(commit.view().invocationNumber());
    if (savesBeats
        && commandOf(commit.view()) == null
        && after.journal().clusterHold() == null
        && !after.intent().isBeingDestroyed()) {
      for (Beat beat : commit.view().beats()) {
        if (!isStillLatestBeat(beat.node(), beatsSeenByController.get(beat.node()))) {
          beatsSeenByController.put(beat.node(), new SeenBeat(beat, nowNanos));
        }
      }
    }
  }

  private void applySpecChange(ClusterSpec next, long atNanos) {
    specChangeTimesNanos.add(atNanos);
    beatSettingsHistory.add(next.beat(), atNanos);
    hasPromisedNoSplitBrain |= next.preventsSplitBrain();
    next.groups().stream()
        .filter(group -> !next.needsFencing(group))
        .flatMap(group -> group.exclusiveServices().stream())
        .forEach(address -> addressesExemptFromFencing.add(address.kind()));
    BeatSpec beat = next.beat();
    slowestBeatSettings =
        new BeatSpec(
            Collections.max(List.of(beat.interval(), slowestBeatSettings.interval())),
            Collections.max(List.of(beat.timeout(), slowestBeatSettings.timeout())),
            beat.link() == null ? slowestBeatSettings.link() : beat.link());
    next.groups()
        .forEach(
            group -> longestStopTime = Collections.max(List.of(longestStopTime, group.stopTime())));
  }

  /**
   * Returns the longest heartbeat interval and the longest timeout of all specs so far. The result
   * has a peer link if any of those specs had one.
   */
  BeatSpec slowestBeatSettings() {
    return slowestBeatSettings;
  }

  /**
   * Returns whether any spec so far has used self-fencing or fencing, and has thereby promised that
   * no exclusive service runs twice.
   */
  boolean hasPromisedNoSplitBrain() {
    return hasPromisedNoSplitBrain;
  }

  /** Returns whether any spec so far has had this address in a group that needs no fencing. */
  boolean hasBeenExemptFromFencing(ServiceType.InterfaceAddress address) {
    return addressesExemptFromFencing.contains(address);
  }

  /** Returns the longest time that any group of any spec so far may need to stop. */
  Duration longestStopTime() {
    return longestStopTime;
  }

  /**
   * Returns how long the node may keep its services running after it has lost contact. This is the
   * longest heartbeat timeout that was recently in force, because the node's current lease may have
   * begun under an earlier spec.
   */
  Duration longestLeaseOf(String node, long nowNanos) {
    return longestBeatSetting(
        BeatSpec::timeout, node, nowNanos - slowestBeatSettings.timeout().toNanos());
  }

  /**
   * Returns the largest value of one heartbeat setting among the specs and the node's plans that
   * were in force since {@code sinceNanos}.
   */
  private Duration longestBeatSetting(
      Function<BeatSpec, Duration> setting, String node, long sinceNanos) {
    return beatSettingsSince(node, sinceNanos)
        .map(setting)
        .max(Duration::compareTo)
        .orElse(setting.apply(initialSpec.beat()));
  }

  /**
   * Returns the heartbeat settings of all specs, and of all of the node's plans, that were in force
   * at any moment since {@code sinceNanos}.
   */
  Stream<BeatSpec> beatSettingsSince(String node, long sinceNanos) {
    return Stream.concat(
        beatSettingsHistory.inForceSince(sinceNanos),
        node(node).beatSettingsHistory().inForceSince(sinceNanos));
  }

  /**
   * Returns whether the node's or the controller's wall clock was wrong at any moment since {@code
   * sinceNanos}.
   */
  boolean wasNodeOrControllerClockWrongSince(String node, long sinceNanos) {
    return wasControllerClockWrongSince(sinceNanos)
        || node(node).wallClockWrong().wasTrueAnytimeSince(sinceNanos);
  }

  /**
   * Returns whether the controller's wall clock was wrong at any moment since {@code sinceNanos}.
   */
  public boolean wasControllerClockWrongSince(long sinceNanos) {
    return controllerClockWrongUntilNanos >= sinceNanos;
  }

  /**
   * Returns the largest error that the controller's wall clock can have had since {@code
   * sinceNanos}.
   */
  long clockErrorNanos(long sinceNanos) {
    return (wasControllerClockWrongSince(sinceNanos) ? FAULTY_CLOCK_ERROR : NORMAL_CLOCK_ERROR)
        .toNanos();
  }

  boolean specChangedBetween(long fromNanos, long toNanos) {
    Long changeNanos = specChangeTimesNanos.ceiling(fromNanos);
    return changeNanos != null && changeNanos <= toNanos;
  }

  /**
   * Marks the nodes that the controller has stopped waiting for, although they may still run
   * services. That happens if an operator removes an offline node from the spec, or if a spec
   * without any protection lets groups leave a node that has not confirmed its stop. {@link
   * NeverTwice} excuses a second copy of a service on a marked node.
   */
  private void markNodesWithUnconfirmedStop(Ledger before, Ledger after, long atNanos) {
    nodes.forEach((name, node) -> {
      if (after.spec().node(name).isEmpty()) {
        // Only a removal by an operator is an excuse. The controller removes pool members by
        // itself, so it must make sure that they have stopped.
        if (before.spec().node(name).filter(removed -> !removed.isPoolMember()).isPresent()
            && before.mayBeOffline(name, this, atNanos)
            && node.mayHaveSeemedOfflineSince(atNanos - MAX_CONTROLLER_LAG.toNanos())) {
          node.markStopUnconfirmed(Excuse.LOST_TRACK, atNanos);
        }
      } else if (!after.mayBeOffline(name, this, atNanos)
          && node.runningExclusiveServices()
              .allMatch(service -> ownsGroupOfService(after, name, service))) {
        node.clearStopUnconfirmed();
      } else if (!after.spec().preventsSplitBrain()) {
        node.markStopUnconfirmed(Excuse.BEFORE_PROTECTION, atNanos);
      }
    });
  }

  private static boolean ownsGroupOfService(Ledger ledger, String node, String service) {
    return node.equals(ledger.journal().group(ledger.intent().groupOf(service)).owner());
  }

  /** Records that the controller's wall clock is wrong until {@code untilNanos}. */
  public void recordWrongControllerClock(long untilNanos) {
    controllerClockWrongUntilNanos = Math.max(controllerClockWrongUntilNanos, untilNanos);
  }

  /**
   * Returns whether this invocation must have known that the node is unreachable. That is the case
   * if the node's latest heartbeat was already read by an evaluation more than one heartbeat
   * timeout before the invocation began. The timeout starts again when a cluster-wide hold ends.
   */
  boolean wasKnownToBeUnreachable(String node, InvocationView view) {
    SeenBeat seenBeat = beatsSeenByController.get(node);
    if (view.recordVersion() == 0 || seenBeat == null || !isStillLatestBeat(node, seenBeat)) {
      return false;
    }
    long sinceNanos = Math.max(seenBeat.atNanos, timeoutsRestartedAtNanos);
    // The node may have applied a plan with a longer timeout without having confirmed it yet. The
    // controller must allow for that, so use the longest timeout that the node may be following.
    // A node that sends heartbeats but cannot read confirms none of the specs that follow its plan.
    long oldestPossiblePlanNanos =
        Math.min(
            node(node).planSinceNanos(),
            node(node).lastBeatStoredNanos() - MAX_CONTROLLER_LAG.toNanos());
    Duration timeout =
        longestBeatSetting(
            beat -> beat.timeout().plus(beat.quietDelay()), node, oldestPossiblePlanNanos);
    return view.begunNanos() - sinceNanos > timeout.plus(DETECTION_MARGIN).toNanos();
  }

  /**
   * Returns whether the controller's wall clock was wrong at any moment while the controller was
   * waiting for the node's next heartbeat.
   */
  boolean wasControllerClockWrongSinceLastBeat(String node) {
    SeenBeat seenBeat = beatsSeenByController.get(node);
    return seenBeat != null
        && controllerClockWrongUntilNanos >= Math.max(seenBeat.atNanos, timeoutsRestartedAtNanos);
  }

  /**
   * Returns whether a heartbeat that the controller has read is still the node's latest one, with
   * nothing written to the state store in its place since.
   */
  private boolean isStillLatestBeat(String node, @Nullable SeenBeat seenBeat) {
    NodeGroundTruth truth = node(node);
    return seenBeat != null
        && seenBeat.beat.boot().equals(truth.storedBeatBoot())
        && seenBeat.beat.sequence() >= truth.storedBeatSequence()
        && truth.lastBeatStoredNanos() <= seenBeat.atNanos;
  }

  /**
   * Records that something other than Handoff has moved an address. The controller cannot detect
   * this drift before its next scheduled evaluation.
   */
  public void recordDrift(String address, long atNanos) {
    driftedAtNanos.put(address, atNanos);
  }

  long lastDriftNanos(String address) {
    return driftedAtNanos.getOrDefault(address, Long.MIN_VALUE / 2);
  }
}
