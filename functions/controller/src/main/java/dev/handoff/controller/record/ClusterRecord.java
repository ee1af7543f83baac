package dev.handoff.controller.record;

import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.Incident;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Notice;
import dev.handoff.events.Orders;
import dev.handoff.events.WarningDefinition.Trait;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.FirstStep;
import dev.handoff.events.spec.GroupSpec;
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
 * All that the controller stores about a cluster between evaluations: one document with one
 * version. All pending work can be derived from it, so the next evaluation finishes what a dead one
 * began.
 *
 * @param textDigest the {@link Digest} of the text that the spec was applied from; null: it had
 *     none
 * @param incarnation the id of this record; see {@link dev.handoff.events.Stamp}
 * @param specNumber grows with each spec that is applied; see {@link PlanVersions}
 * @param entered the number of the spec with which a service last entered the cluster, by name;
 *     absent: the first spec
 * @param nodes what is known of each node of the spec, by name
 * @param groups who owns each group of the spec, by name
 * @param members what is known of each member of a pool, by name
 * @param peers what the nodes are told about each other; empty: they use no link
 * @param constraints the moves, bans and marks of failures; see {@link RuntimeConstraints}
 * @param maintenance while true nothing is moved
 * @param maintenanceUntil when maintenance turns itself off; null: never, or it is off
 * @param maintenanceEndingSince when the nodes were asked to inspect their services because
 *     maintenance ends; null: it is not ending
 * @param hold why the whole cluster is on hold, if it is
 * @param graceSince when the last hold ended: no node counts as unreachable before a whole timeout
 *     has passed since
 * @param firstStartSince when new groups began to wait for nodes that have not reported yet
 * @param agreed the new groups whose first start may stop {@link Copies}, sorted by name
 * @param pending the changes of the spec that the nodes have not shown yet
 * @param unproven which definitions have not passed on any node yet
 * @param wanted the spec that was applied, while {@code spec} is only its first step, which drops
 *     services; otherwise null
 * @param deletion the request to delete the cluster; null: none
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
        new Alerting(nextEntry, outbox, null, List.of(), List.of(), List.of(), List.of(), null),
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

  /** Whether these orders come from this record. */
  public boolean hasIssued(@Nullable Orders orders) {
    return orders != null && orders.stamp().incarnation().equals(incarnation);
  }

  /** Whether the node that sent a beat obeys orders of this record. */
  public boolean isObeyedBy(Beat beat) {
    return beat.incarnation().equals(incarnation);
  }

  /** Whether the cluster is destroyed, and only its last alert and its removal remain. */
  public boolean isDestroyed() {
    return deletion != null && deletion.done();
  }

  /** Whether this record was restored from a backup. It then decides and orders nothing. */
  public boolean isRestoredFromBackup() {
    return hold instanceof Hold.RecordBehind;
  }

  /** Whether a spec does not change this record, but creates a new one in its place. */
  public boolean isReplacedByApply() {
    return isRestoredFromBackup() || isDestroyed();
  }

  public NodeRecord node(String name) {
    return nodes.getOrDefault(name, NodeRecord.NEVER_SEEN);
  }

  public Assignment group(String name) {
    return groups.getOrDefault(name, Assignment.NONE);
  }

  /** Returns the worst case of the plans that a node may follow, including the current one. */
  public FormerPlans worstCasePlansOf(String node) {
    FormerPlans previousPlans = node(node).formerPlans();
    return previousPlans == null
        ? FormerPlans.of(spec)
        : previousPlans.withWorstCaseOf(FormerPlans.of(spec));
  }

  /** Returns the timing by which a node is judged: the slowest that it may follow. */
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

  /** Returns a copy with a spec that each node has to confirm, under this number. */
  public ClusterRecord withSpec(ClusterSpec next, long number) {
    return withSpec(next).withSpecNumber(number);
  }

  /** Returns a copy whose spec was applied from this text; null: from none. */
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

  public ClusterRecord withMember(String name, PoolMember member) {
    Map<String, PoolMember> next = new TreeMap<>(members);
    next.put(name, member);
    return withMembers(next);
  }

  /** Returns the cloud's notice about a node; null: there is none. */
  public @Nullable Notice noticeOf(String node) {
    PoolMember member = members.get(node);
    return member == null ? null : member.notice();
  }

  /** Whether a node is a member that comes or goes, and holds no group. Nobody depends on it. */
  public boolean isIdleJoiningOrLeaving(String node) {
    PoolMember member = members.get(node);
    return member != null
        && (member.awaitsLaunchHook() || member.isLeaving())
        && groups.values().stream()
            .noneMatch(g -> node.equals(g.owner()) || g.holders().containsKey(node));
  }

  /** Returns the spec that was applied last, even if only its first step is in force. */
  public ClusterSpec appliedSpec() {
    return wanted == null ? spec : wanted.withMembersOf(spec);
  }

  /** Returns why a group of the applied spec still lacks services; empty: it lacks none. */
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
   * Returns a copy in which maintenance begins to end. It stays on until an evaluation knows what
   * runs where.
   *
   * @param ending the journal entry, which says who has ended it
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

  /** Returns an address as people know it: its IP address or route, or else its id. */
  public String displayNameOf(Address address) {
    return observations.publicIps().getOrDefault(address.displayName(), address.displayName());
  }

  /**
   * Returns a copy that knows more public IP addresses, and none that the spec has dropped.
   *
   * @param reportedIps what the cloud has shown, by id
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

  /** Returns a copy with the result of a round of dry runs. A route is tried only at an owner. */
  public ClusterRecord withDeniedCalls(List<DeniedCall> next) {
    List<String> permitted =
        spec.groups().stream()
            .filter(group ->
                group(group.name()).owner() != null && group(group.name()).fallback() == null)
            .flatMap(group -> group(group.name()).addresses(group).stream())
            .filter(Address.Route.class::isInstance)
            .map(Address::name)
            .filter(route -> next.stream().noneMatch(call -> route.equals(call.address())))
            .toList();
    return withObservations(observations.withDeniedCalls(next).withPermittedRoutes(permitted));
  }

  /** Returns the denied calls that a failover of a group from its owner to this node needs. */
  public List<DeniedCall> deniedCalls(GroupSpec group, String target) {
    String owner = group(group.name()).owner();
    return observations.deniedCalls().stream()
        .filter(call -> call.isNeededForFailover(group, owner, target))
        .toList();
  }

  /** Notes the version of the function, so that status can compare the beacons with it. */
  public ClusterRecord withControllerVersion(@Nullable String version) {
    return withObservations(observations.withControllerVersion(version));
  }

  /** Returns a copy with a new journal entry, to be committed with the change that it reports. */
  public ClusterRecord withEvent(Instant now, ClusterEvent event) {
    JournalEntry entry =
        JournalEntry.withoutIncident(spec.cluster(), alerting.nextEntry(), now, event);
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
            apply == null ? alerting.latestApply() : apply));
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

  /** Returns a copy without the entries that have reached the journal and the notifier. */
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

  /** Whether the records are equal apart from newer beats and what is reported. */
  public boolean hasSameDecisionsAs(ClusterRecord earlier) {
    return withAlerting(earlier.alerting).equalsIgnoringBeats(earlier);
  }

  /** Returns the groups of the applied spec that have never started, and could stop a program. */
  public List<String> newGroupsWithPrograms() {
    return appliedSpec().groups().stream()
        .filter(group -> group(group.name()).isNew() && group.hasExclusiveProgram())
        .map(GroupSpec::name)
        .toList();
  }

  /** Returns a copy in which those of these groups are agreed that need it, and no others. */
  public ClusterRecord withAgreementTo(List<String> groupNames) {
    return withAgreed(newGroupsWithPrograms().stream().filter(groupNames::contains).toList());
  }

  /** Whether a group has never started, and a node's beacon has yet to report. */
  public boolean awaitsBeacons(String group) {
    return group(group).isNew()
        && (spec.nodes().isEmpty()
            || spec.nodes().stream()
                .anyMatch(n -> node(n.name()).presence() == NodeRecord.Presence.NEVER_SEEN));
  }

  /** Whether an urgent condition holds, and an evaluation must page if that lasts. */
  public boolean hasUnraisedUrgentWarning() {
    return deletion == null
        && warnings().stream()
            .filter(active -> active.raised() == null)
            .map(ActiveWarning::warning)
            .filter(warning -> warning.kind().hasTrait(Trait.URGENT))
            .anyMatch(warning -> !awaitsBeacons(Objects.requireNonNull(warning.group())));
  }

  /**
   * Whether a handover is under way, and neither maintenance nor a hold of the cluster pauses it.
   */
  public boolean isHandingOver() {
    return !maintenance
        && hold == null
        && spec.groups().stream()
            .filter(g -> g.isManaged() && !isMoveRefusedRepeatedly(g.name()))
            .map(g -> group(g.name()))
            .anyMatch(group ->
                group.isFallingBack()
                    || (group.phase().handoverUnderWay() != null
                        && !(group.phase() instanceof Phase.Waiting)));
  }

  /**
   * Returns whether the cloud refuses a handover that is not the first of its incident. For
   * example, the cloud refuses every node, and they take turns. Each turn is a new handover, and
   * would start the backoff of the reminders again. So the later turns are left to the schedule.
   */
  private boolean isMoveRefusedRepeatedly(String groupName) {
    return group(groupName).phase() instanceof Phase.Moving moving
        && moving.refusal() != null
        && findOpenIncident(new IncidentSubject.Group(groupName))
            .filter(open -> moving.handover().begun().isAfter(open.since().plusSeconds(30)))
            .isPresent();
  }

  /**
   * Returns the probation that sends a group away from a node which has failed it. That may be the
   * probation of a group that has to run beside this one.
   */
  public Optional<Probation> findFailedProbation(String group, String node) {
    return groups.entrySet().stream()
        .filter(each -> each.getValue().isOnProbation())
        .filter(each -> spec.colocatedWith(Set.of(group)).contains(each.getKey()))
        .map(each -> Objects.requireNonNull(each.getValue().probation()))
        .filter(probation -> node.equals(probation.failedOn()))
        .findFirst();
  }

  /** Returns whether an evaluation has to end a probation soon. */
  public boolean hasActiveProbation() {
    return !maintenance
        && hold == null
        && groups.values().stream().anyMatch(Assignment::isOnProbation);
  }

  /** Whether nothing but the newest beats differs: no reason to write between two schedules. */
  public boolean equalsIgnoringBeats(ClusterRecord other) {
    Map<String, NodeRecord> nodesWithOtherBeats = new TreeMap<>();
    nodes.forEach((name, node) ->
        nodesWithOtherBeats.put(name, node.withLastBeat(other.node(name).lastBeat())));
    return withNodes(nodesWithOtherBeats)
        .withAddressesCheckedAt(other.observations.addressesCheckedAt())
        .equals(other);
  }
}
