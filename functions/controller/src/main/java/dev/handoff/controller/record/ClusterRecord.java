package dev.handoff.controller.record;

import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.Incident;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Notice;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Orders;
import dev.handoff.events.WarningDefinition.Trait;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.FirstStep;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.SortedCopy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The complete state that the controller stores about a cluster between evaluations, as one
 * versioned document. All pending work can be derived from the record, so if an evaluation dies,
 * the next evaluation finishes its work.
 *
 * @param textDigest the {@link Digest} of the spec's source text, or null if the spec was applied
 *     without a text
 * @param incarnation the id of this record; see {@link dev.handoff.events.Stamp}
 * @param specNumber a counter that increases with each applied spec; see {@link PlanVersions}
 * @param entered the number of the spec that last added each service, by service name. Services of
 *     the first spec have no entry
 * @param nodes the state of each node of the spec, by name
 * @param groups the owner and handover state of each group of the spec, by name
 * @param members the state of each pool member, by name
 * @param peers the peer details that the nodes receive for the peer link. The list is empty without
 *     a peer link
 * @param constraints the manual moves and bans, and the constraints set after failures; see {@link
 *     RuntimeConstraints}
 * @param maintenance whether maintenance mode is on, in which nothing is moved
 * @param maintenanceUntil when maintenance ends automatically, or null if it is off or has no time
 *     limit
 * @param maintenanceEndingSince when the nodes were asked to inspect their services for the end of
 *     maintenance, or null if maintenance is not ending
 * @param hold the reason why the whole cluster is on hold, or null if it is not
 * @param graceSince when the record was created or the last hold ended. No node counts as
 *     unreachable until a full heartbeat timeout after this time
 * @param firstStartSince when new groups started to wait for nodes that have not reported yet
 * @param agreed the new groups whose first start has the operator's consent to stop running {@link
 *     Copies}, sorted by name
 * @param pending the changes of the spec that the nodes' heartbeats do not reflect yet
 * @param unproven the service definitions that have not worked on any node yet
 * @param wanted the complete spec of a two-step apply while {@code spec} holds only the first step,
 *     which drops services; otherwise null
 * @param deletion the request to delete the cluster, or null if there is none
 */
@RecordBuilder
public record ClusterRecord(
    ClusterSpec spec,
    @Nullable String textDigest,
    String incarnation,
    long specNumber,
    Map<String, Long> entered,
    Map<String, NodeRecord> nodes,
    Map<String, Assignment> groups,
    Map<String, PoolMember> members,
    List<LinkPeer> peers,
    List<RuntimeConstraint> constraints,
    boolean maintenance,
    @Nullable Instant maintenanceUntil,
    @Nullable Instant maintenanceEndingSince,
    @Nullable Hold hold,
    @Nullable Instant graceSince,
    @Nullable Instant firstStartSince,
    List<String> agreed,
    PendingChanges pending,
    UnprovenServices unproven,
    @Nullable ClusterSpec wanted,
    @Nullable Deletion deletion,
    Alerting alerting,
    ObservationCache observations)
    implements ClusterRecordBuilder.With {

  /**
   * Returns the record of a new cluster, in which no node has been seen and no group is placed.
   *
   * @param now the start of the nodes' grace period
   * @param nextEntry the number of the next journal entry
   * @param outbox the entries that are still to be delivered
   */
  public static ClusterRecord initial(
      ClusterSpec spec, Instant now, long nextEntry, List<JournalEntry> outbox) {
    return new ClusterRecord(
        spec,
        null,
        "",
        0,
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        List.of(),
        List.of(),
        false,
        null,
        null,
        null,
        now,
        now,
        List.of(),
        PendingChanges.NONE,
        UnprovenServices.NONE,
        null,
        null,
        new Alerting(
            nextEntry, outbox, null, List.of(), List.of(), List.of(), List.of(), null, List.of(),
            null, Map.of(), null, Map.of(), Map.of()),
        ObservationCache.NONE);
  }

  public ClusterRecord {
    entered = SortedCopy.of(entered);
    nodes = SortedCopy.of(nodes);
    groups = SortedCopy.of(groups);
    members = SortedCopy.of(members);
    peers = List.copyOf(peers);
    constraints = List.copyOf(constraints);
    agreed = List.copyOf(new TreeSet<>(agreed));
  }

  public List<JournalEntry> outbox() {
    return alerting.outbox();
  }

  public List<Incident> incidents() {
    return alerting.incidents();
  }

  public List<ActiveWarning> warnings() {
    return alerting.warnings();
  }

  /** Returns a group's current period, or empty if the group has not been seen served yet. */
  public Optional<Availability> availabilityOf(String group) {
    return Optional.ofNullable(alerting.availability().get(group));
  }

  /**
   * Returns the power-off that explains a node's absence, or empty if there is none or the node has
   * been started again.
   */
  public Optional<ClusterEvent.NodePoweredOff> findPowerOff(String node) {
    return Optional.ofNullable(alerting.powerOffs().get(node))
        .filter(call -> call.isAboutLastBootOf(node(node)))
        .map(PowerOff::event)
        .filter(event -> !event.unconfirmed() || node(node).isKnownToBeGone());
  }

  /** Returns whether the node may still be running a group that it no longer owns. */
  public boolean awaitsReleaseBy(String node) {
    return groups.values().stream().anyMatch(group -> group.otherHolders().contains(node));
  }

  /** Returns whether the orders were issued by this incarnation of the record. */
  public boolean hasIssued(@Nullable Orders orders) {
    return orders != null && orders.stamp().incarnation().equals(incarnation);
  }

  /**
   * Returns whether the node that sent a heartbeat follows orders from this incarnation of the
   * record.
   */
  public boolean isObeyedBy(Beat beat) {
    return beat.incarnation().equals(incarnation);
  }

  /**
   * Returns whether the cluster is destroyed, so that only the final alert, the final orders and
   * the removal of the record remain to be done.
   */
  public boolean isDestroyed() {
    return deletion != null && deletion.done();
  }

  /**
   * Returns whether this record is on hold because it is older than the nodes' orders, which means
   * that it was restored from a backup. The controller then makes no decisions and sends no orders.
   */
  public boolean isRestoredFromBackup() {
    return hold instanceof Hold.RecordBehind;
  }

  /**
   * Returns whether applying a spec replaces this record with a new one instead of updating it.
   * That is the case after a restore from a backup, and after the cluster is destroyed.
   */
  public boolean isReplacedByApply() {
    return isRestoredFromBackup() || isDestroyed();
  }

  public NodeRecord node(String name) {
    return nodes.getOrDefault(name, NodeRecord.NEVER_SEEN);
  }

  /** Returns the nodes that were online at the last evaluation, in the order of the spec. */
  public List<String> reachableNodes() {
    return spec.nodes().stream()
        .map(NodeSpec::name)
        .filter(name -> node(name).presence() == NodeRecord.Presence.ONLINE)
        .toList();
  }

  public Assignment group(String name) {
    return groups.getOrDefault(name, Assignment.NONE);
  }

  /**
   * Returns the worst-case timeouts and risks over all plans that a node may be following: the
   * current plan, and previous plans if the node has not confirmed the current one.
   */
  public FormerPlans worstCasePlansOf(String node) {
    FormerPlans previousPlans = node(node).formerPlans();
    return previousPlans == null
        ? FormerPlans.of(spec)
        : previousPlans.withWorstCaseOf(FormerPlans.of(spec));
  }

  /**
   * Returns the heartbeat settings for judging a node's liveness: the longest interval and timeout
   * of all plans that the node may be following.
   */
  public BeatSpec beatTimingOf(String node) {
    FormerPlans previousPlans = node(node).formerPlans();
    return previousPlans == null ? spec.beat() : previousPlans.slowerBeatTiming(spec.beat());
  }

  public ClusterRecord withNode(String name, NodeRecord node) {
    Map<String, NodeRecord> next = new TreeMap<>(nodes);
    next.put(name, node);
    return withNodes(next);
  }

  /** Returns a copy in which a node's readiness for a group is changed. */
  public ClusterRecord withReadiness(
      String node, String group, UnaryOperator<TakeoverReadiness> change) {
    TakeoverReadiness before = node(node).readiness(group);
    TakeoverReadiness after = change.apply(before);
    return after.equals(before) || spec.node(node).isEmpty()
        ? this
        : withNode(node, node(node).withReadiness(group, after));
  }

  public ClusterRecord withGroup(String name, Assignment group) {
    Map<String, Assignment> next = new TreeMap<>(groups);
    next.put(name, group);
    return withGroups(next);
  }

  /** Returns the record with an assignment for each group of the spec, and for no other. */
  public ClusterRecord withEachGroup(Function<GroupSpec, Assignment> assignment) {
    Map<String, Assignment> next = new TreeMap<>();
    spec.groups().forEach(group -> next.put(group.name(), assignment.apply(group)));
    return withGroups(next);
  }

  /**
   * Returns a copy with a new spec and spec number. A new number makes each node confirm the spec.
   */
  public ClusterRecord withSpec(ClusterSpec next, long number) {
    return withSpec(next).withSpecNumber(number);
  }

  /**
   * Returns a copy with the digest of the spec's source text. The text is null if the spec was
   * applied without one.
   */
  public ClusterRecord withSpecText(@Nullable String text) {
    return withTextDigest(text == null ? null : Digest.of(text));
  }

  /**
   * Returns whether the spec was applied from this text. The store writes the record and the text
   * separately, so a crash, a concurrent apply or a restore can leave the text of another apply.
   */
  public boolean isAppliedFrom(String text) {
    return Digest.of(text).equals(textDigest);
  }

  /**
   * Returns a text that changes when another spec is applied, and when the cluster is destroyed.
   * For a live cluster, it is the {@link Digest} of the spec's source text, if there is one.
   *
   * @see OperatorCommand.Apply#replaces
   */
  public String specFingerprint() {
    if (isDestroyed()) {
      return OperatorCommand.Apply.NO_SPEC;
    }
    if (deletion != null) {
      return "being destroyed";
    }
    return textDigest != null ? textDigest : "number " + specNumber;
  }

  public ClusterRecord withMember(String name, PoolMember member) {
    Map<String, PoolMember> next = new TreeMap<>(members);
    next.put(name, member);
    return withMembers(next);
  }

  /**
   * Returns the cloud's notice that a node will or may be terminated, or null if there is no
   * notice.
   */
  public @Nullable Notice noticeOf(String node) {
    PoolMember member = members.get(node);
    return member == null ? null : member.notice();
  }

  /**
   * Returns whether a node is a pool member that is joining or leaving, and neither owns nor may be
   * running any group. No group depends on such a node.
   */
  public boolean isIdleWhileJoiningOrLeaving(String node) {
    PoolMember member = members.get(node);
    return member != null
        && (member.awaitsLaunchHook() || member.isLeaving())
        && groups.values().stream()
            .noneMatch(g -> node.equals(g.owner()) || g.holders().containsKey(node));
  }

  /**
   * Returns the complete spec that was applied last, even if it takes effect in two steps and only
   * the first step is done.
   */
  public ClusterSpec appliedSpec() {
    return wanted == null ? spec : wanted.withMembersOf(spec);
  }

  /**
   * Returns a message that names the group's services that wait for the second step of a spec
   * change, and the nodes that must first stop dropped services. The result is empty if no service
   * waits.
   */
  public Optional<String> describeWaitForSecondStep(String group) {
    List<String> missingServices =
        Optional.ofNullable(wanted).flatMap(next -> next.group(group)).stream()
            .flatMap(next -> FirstStep.servicesMissingFrom(spec, next))
            .toList();
    if (missingServices.isEmpty()) {
      return Optional.empty();
    }
    List<String> holders =
        nodes.keySet().stream()
            .filter(node -> worstCasePlansOf(node).mayRunDroppedService())
            .toList();
    return Optional.of(
        "the start of %s waits until %s has stopped what the spec has dropped or renamed"
            .formatted(String.join(", ", missingServices), String.join(", ", holders)));
  }

  public ClusterRecord withMaintenance(boolean on, @Nullable Instant until) {
    return withMaintenance(on).withMaintenanceUntil(until).withMaintenanceEndingSince(null);
  }

  /**
   * Returns a copy in which the end of maintenance is requested. Maintenance stays on until an
   * evaluation knows which services run on which nodes.
   *
   * @param ending the event for the journal, which records who ended maintenance
   */
  public ClusterRecord withMaintenanceEnding(Instant now, ClusterEvent.OperatorActed ending) {
    return withMaintenanceUntil(now).withMaintenanceEndingSince(now).withEvent(now, ending);
  }

  public boolean isMaintenanceEnding() {
    return maintenanceEndingSince != null;
  }

  public ClusterRecord withWarnings(List<ActiveWarning> next) {
    return withAlerting(alerting.withWarnings(next));
  }

  /** Returns a copy whose next journal entry has at least this number. */
  public ClusterRecord withNextEntryAtLeast(long entryNumber) {
    return withAlerting(alerting.withNextEntryAtLeast(entryNumber));
  }

  public ClusterRecord withAddressesCheckedAt(@Nullable Instant at) {
    return withObservations(observations.withAddressesCheckedAt(at));
  }

  public ClusterRecord withOutboxClaimedAt(@Nullable Instant at) {
    return withAlerting(alerting.withClaimedAt(at));
  }

  /**
   * Returns an address's name for display: its IP address or route if known, and otherwise its id.
   */
  public String displayNameOf(Address address) {
    return observations.publicIps().getOrDefault(address.displayName(), address.displayName());
  }

  /**
   * Returns a copy with these public IP addresses added to the cache. If the cache changes,
   * addresses that are no longer in the spec are also removed from it.
   *
   * @param reportedIps the IP addresses that the cloud has reported, by the address's id
   */
  public ClusterRecord withPublicIps(Map<String, String> reportedIps) {
    if (observations.publicIps().entrySet().containsAll(reportedIps.entrySet())) {
      return this;
    }
    Map<String, String> cachedIps = new TreeMap<>(observations.publicIps());
    cachedIps.putAll(reportedIps);
    cachedIps.keySet().retainAll(spec.addresses().map(Address::displayName).toList());
    return withObservations(observations.withPublicIps(cachedIps));
  }

  /**
   * Returns a copy with the calls that the cloud denied in the latest dry runs. A route that was
   * not denied is recorded as permitted only if its group has an owner, because a route's dry run
   * is made only against the owner. A denial for a single node does not count, because it does not
   * come from that dry run.
   */
  public ClusterRecord withDeniedCalls(List<DeniedCall> next) {
    List<String> permitted =
        spec.groups().stream()
            .filter(group ->
                group(group.name()).owner() != null && group(group.name()).fallback() == null)
            .flatMap(group -> group(group.name()).addresses(group).stream())
            .filter(Address.Route.class::isInstance)
            .map(Address::name)
            .filter(route ->
                next.stream()
                    .noneMatch(call -> route.equals(call.address()) && call.node() == null))
            .toList();
    return withObservations(observations.withDeniedCalls(next).withPermittedRoutes(permitted));
  }

  /** Returns the denied calls that a failover of a group from its owner to this node needs. */
  public List<DeniedCall> deniedCalls(GroupSpec group, String target) {
    String owner = group(group.name()).owner();
    return observations.deniedCalls().stream()
        .filter(call -> call.isNeededForFailover(spec, group, owner, target))
        .toList();
  }

  /**
   * Returns the source/destination check that makes a node drop the traffic of a group's routes, or
   * empty if the group has no route or the node's check is not known to be on.
   */
  public Optional<SourceCheck> findSourceCheck(GroupSpec group, String node) {
    return spec.node(node)
        .map(NodeSpec::networkInterface)
        .filter(observations.sourceCheckedInterfaces()::contains)
        .filter(_ ->
            group(group.name()).addresses(group).stream().anyMatch(Address.Route.class::isInstance))
        .map(networkInterface -> new SourceCheck(node, networkInterface));
  }

  /** Returns the first check of the cloud that has failed for a node, or empty if none has. */
  public Optional<CloudFinding> findCloudFinding(String node) {
    return observations.cloudFindings().stream()
        .filter(finding -> node.equals(finding.node()))
        .findFirst();
  }

  /**
   * Returns whether the schedule's checks of the cloud have found a fault of this node that
   * concerns the group: a finding, a source/destination check, or a denied move of an address to
   * it.
   */
  public boolean isDoubtedFor(GroupSpec group, String node) {
    return findCloudFinding(node).isPresent()
        || findSourceCheck(group, node).isPresent()
        || deniedCalls(group, node).stream()
            .anyMatch(call -> call.address() != null && call.node() != null);
  }

  /**
   * Returns a copy that records the controller's version, so that {@code handoff status} can
   * compare the beacons' versions with it.
   */
  public ClusterRecord withControllerVersion(@Nullable String version) {
    return withObservations(observations.withControllerVersion(version));
  }

  /** Returns a copy with a new journal entry, to be committed with the change that it reports. */
  public ClusterRecord withEvent(Instant now, ClusterEvent event) {
    boolean isInterruption =
        event instanceof ClusterEvent.OutageEnded || event instanceof ClusterEvent.UnknownTimeEnded;
    JournalEntry entry =
        JournalEntry.withoutIncident(spec.cluster(), alerting.nextEntry(), now, event)
            .withPrevious(isInterruption ? alerting.lastInterruption() : null);
    Incidents.Assigned assigned = Incidents.assignToIncident(this, entry);
    List<JournalEntry> extendedOutbox = new ArrayList<>(outbox());
    extendedOutbox.add(assigned.entry());
    LatestApply apply = LatestApply.of(now, event);
    return withAlerting(
        new Alerting(
            entry.number() + 1,
            extendedOutbox,
            alerting.claimedAt(),
            assigned.incidents(),
            warnings(),
            alerting.episodes(),
            alerting.pages(),
            apply == null ? alerting.latestApply() : apply,
            alerting.recentSends(),
            alerting.journaledUpTo(),
            alerting.availability(),
            isInterruption ? entry.link() : alerting.lastInterruption(),
            alerting.powerOffs(),
            lastMovesAfter(event, now)));
  }

  private Map<String, LastMove> lastMovesAfter(ClusterEvent event, Instant now) {
    Map<String, LastMove> moves = new TreeMap<>(alerting.lastMoves());
    moves.keySet().removeIf(group -> spec.group(group).isEmpty());
    if (event instanceof ClusterEvent.OwnerChanged changed
        && changed.from() != null
        && !changed.from().equals(changed.to())) {
      moves.put(changed.group(), new LastMove(now, changed.from(), changed.to(), changed.cause()));
    }
    return moves;
  }

  /** Returns the open incident with this subject; see {@link Incidents}. */
  public Optional<Incident> findOpenIncident(IncidentSubject subject) {
    for (Incident incident : incidents()) {
      if (incident.isOpen() && incident.about().equals(subject)) {
        return Optional.of(incident);
      }
    }
    return Optional.empty();
  }

  /** Returns a copy without the outbox entries that have reached the journal and the notifier. */
  public ClusterRecord withoutDelivered(Set<String> ids) {
    if (ids.isEmpty()) {
      return this;
    }
    List<JournalEntry> remaining =
        outbox().stream().filter(entry -> !ids.contains(entry.id())).toList();
    return withAlerting(alerting.withOutbox(remaining));
  }

  /** Returns a copy in which these entries of the outbox are marked as refused by the topic. */
  public ClusterRecord withRefusedEntries(Set<String> ids) {
    List<JournalEntry> marked =
        outbox().stream()
            .map(entry -> ids.contains(entry.id()) ? entry.withRefusal() : entry)
            .toList();
    return withAlerting(alerting.withOutbox(marked));
  }

  /**
   * Returns whether two records are equal, ignoring the last heartbeats, the time of the last
   * address check and the alerting state.
   */
  public boolean hasSameDecisionsAs(ClusterRecord earlier) {
    return withAlerting(earlier.alerting).equalsIgnoringBeats(earlier);
  }

  /**
   * Returns the groups of the applied spec that have never started and have an exclusive program.
   * The first start of such a group could stop copies of the program that already run.
   */
  public List<String> newGroupsWithPrograms() {
    return appliedSpec().groups().stream()
        .filter(group -> group(group.name()).isNew() && group.hasExclusiveProgram())
        .map(GroupSpec::name)
        .toList();
  }

  /**
   * Returns a copy that records the operator's consent that the first start of these groups may
   * stop running copies of their programs. Earlier consent is replaced, and groups that need no
   * consent are ignored.
   */
  public ClusterRecord withAgreementTo(List<String> groupNames) {
    return withAgreed(newGroupsWithPrograms().stream().filter(groupNames::contains).toList());
  }

  /**
   * Returns whether a group has never started, and the cluster has no nodes yet or has a node that
   * has never sent a heartbeat.
   */
  public boolean awaitsBeacons(String group) {
    return group(group).isNew()
        && (spec.nodes().isEmpty()
            || spec.nodes().stream()
                .anyMatch(n -> node(n.name()).presence() == NodeRecord.Presence.NEVER_SEEN));
  }

  /**
   * Returns whether an urgent warning is active but its alert has not been raised yet. A later
   * evaluation must then page the operator if the condition persists.
   */
  public boolean hasUnraisedUrgentWarning() {
    return deletion == null
        && warnings().stream()
            .filter(active -> active.raised() == null)
            .map(ActiveWarning::warning)
            .filter(warning -> warning.kind().hasTrait(Trait.URGENT))
            .anyMatch(warning -> !awaitsBeacons(Objects.requireNonNull(warning.group())));
  }

  /**
   * Returns whether any group's handover is in progress or is due after an {@link OwnerWait}, and
   * is not paused by maintenance or by a hold of the cluster. A handover does not count while it
   * waits for another group, or if the cloud keeps refusing it.
   */
  public boolean isHandingOver() {
    return !maintenance
        && hold == null
        && spec.groups().stream()
            .filter(g -> g.isManaged() && !isMoveRefusedRepeatedly(g.name()))
            .map(g -> group(g.name()))
            .anyMatch(group ->
                group.isFallingBack()
                    || group.ownerWait() != null
                    || (group.phase().handoverUnderWay() != null
                        && !(group.phase() instanceof Phase.Waiting)));
  }

  /**
   * Returns a phrase for operators if a group's failover is waiting for the owner to recover, and
   * otherwise empty.
   */
  public Optional<String> describeOwnerWait(String groupName, Instant now) {
    Assignment group = group(groupName);
    return group
        .findOngoingOwnerWait(now)
        .filter(_ -> !maintenance && hold == null)
        .map(wait -> wait.describe(Objects.requireNonNull(group.owner())));
  }

  /**
   * Returns whether the cloud has refused the address move of a retried handover. A handover counts
   * as a retry if it started more than 30 seconds after the group's incident was opened.
   *
   * <p>Such retries are left to the scheduled evaluations. For example, if the cloud refuses every
   * node, the controller tries the nodes in turn. Each attempt is a new handover, which would
   * otherwise reset the backoff of the nodes' urgent heartbeats.
   */
  private boolean isMoveRefusedRepeatedly(String groupName) {
    return group(groupName).phase() instanceof Phase.Moving moving
        && moving.refusal() != null
        && findOpenIncident(new IncidentSubject.Group(groupName))
            .filter(open -> moving.handover().begun().isAfter(open.since().plusSeconds(30)))
            .isPresent();
  }

  /**
   * Returns the ongoing probation that a node has failed as the new owner of this group or of a
   * colocated group, or empty if there is none. The group must then leave the node.
   */
  public Optional<Probation> findFailedProbation(String group, String node) {
    return groups.entrySet().stream()
        .filter(each -> each.getValue().isOnProbation())
        .filter(each -> spec.colocatedWith(Set.of(group)).contains(each.getKey()))
        .map(each -> Objects.requireNonNull(each.getValue().probation()))
        .filter(probation -> node.equals(probation.failedOn()))
        .findFirst();
  }

  /**
   * Returns whether any group is on probation after a switchover, so that an evaluation must run
   * soon to end the probation. The result is false during maintenance or a hold of the cluster.
   */
  public boolean hasActiveProbation() {
    return !maintenance
        && hold == null
        && groups.values().stream().anyMatch(Assignment::isOnProbation);
  }

  /**
   * Returns whether two records are equal, ignoring the nodes' last heartbeats and the time of the
   * last address check. Only a scheduled evaluation commits such a minor change.
   */
  public boolean equalsIgnoringBeats(ClusterRecord other) {
    Map<String, NodeRecord> nodesWithOtherBeats = new TreeMap<>();
    nodes.forEach((name, node) ->
        nodesWithOtherBeats.put(name, node.withLastBeat(other.node(name).lastBeat())));
    return withNodes(nodesWithOtherBeats)
        .withAddressesCheckedAt(other.observations.addressesCheckedAt())
        .equals(other);
  }
}
