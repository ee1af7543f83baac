package dev.handoff.controller.handover;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.events.Cause;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the handovers of different groups follow the spec's {@code order} constraints. Placement
 * decides whether a group may run; this class decides when it starts and stops.
 *
 * <ul>
 *   <li>{@code then} is neither started nor given its addresses before {@code first} runs.
 *   <li>With a symmetrical order, {@code first} stops only after {@code then} has, if both stop.
 *   <li>With a mandatory and symmetrical order, {@code then} restarts whenever {@code first} does.
 * </ul>
 *
 * An order that names a resource makes the whole groups wait. The spec has no cycle of groups, and
 * a stop never waits for a start, so there is no deadlock.
 */
public final class Sequencing {
  private Sequencing() {}

  /**
   * An order constraint between two groups, in which {@code first} must start before {@code then}.
   */
  private record Edge(GroupSpec first, GroupSpec then, Constraint.Order order) {
    boolean restartsDependent() {
      return order.mandatory() && order.isSymmetrical();
    }

    /**
     * Returns the resources of {@code first} that the dependent group needs. If the constraint
     * names a resource, these are that resource and the ones listed before it. Otherwise they are
     * all resources of the group that are not optional.
     */
    List<String> requiredResources() {
      List<String> all = first.resources().stream().map(Resource::name).toList();
      return order.first().equals(first.name())
          ? all.subList(0, first.resourcesNeededByClients().size())
          : all.subList(0, all.indexOf(order.first()) + 1);
    }

    /**
     * Returns whether the dependent group needs an address or an exclusive service of {@code
     * first}, which a handover of {@code first} would interrupt.
     */
    boolean requiresOwnerOnlyResource() {
      List<String> requiredResources = requiredResources();
      return Stream.concat(first.addresses().stream(), first.exclusiveServices().stream())
          .anyMatch(resource -> requiredResources.contains(resource.name()));
    }
  }

  private static Stream<Edge> orderConstraintEdges(ClusterSpec spec) {
    return spec.constraints().stream()
        .flatMap(constraint ->
            constraint instanceof Constraint.Order order ? Stream.of(order) : Stream.empty())
        .map(order ->
            new Edge(
                spec.groupOf(order.first()).orElseThrow(),
                spec.groupOf(order.then()).orElseThrow(),
                order))
        .filter(edge -> edge.first().isManaged() && edge.then().isManaged());
  }

  /**
   * Returns the groups sorted so that each group comes after the groups that must start before it.
   * Apart from that, the spec's order is kept.
   */
  public static List<GroupSpec> inStartOrder(ClusterSpec spec) {
    if (spec.constraints().isEmpty()) {
      return spec.groups();
    }
    Map<String, List<GroupSpec>> predecessors = new HashMap<>();
    orderConstraintEdges(spec)
        .forEach(edge ->
            predecessors
                .computeIfAbsent(edge.then().name(), _ -> new ArrayList<>())
                .add(edge.first()));
    List<GroupSpec> sorted = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    spec.groups().forEach(group -> addAfterPredecessors(group, predecessors, seen, sorted));
    return sorted;
  }

  private static void addAfterPredecessors(
      GroupSpec group,
      Map<String, List<GroupSpec>> predecessors,
      Set<String> seen,
      List<GroupSpec> sorted) {
    if (seen.add(group.name())) {
      predecessors
          .getOrDefault(group.name(), List.of())
          .forEach(first -> addAfterPredecessors(first, predecessors, seen, sorted));
      sorted.add(group);
    }
  }

  /**
   * Returns a group's placement with the order constraints applied. The result names the group that
   * it must wait for and the group that forces it to restart, if any.
   *
   * @param storedRecord the record before this round's heartbeats were applied
   * @param record the record after this round's heartbeats, and after this round's steps of the
   *     groups that start earlier
   */
  public static PlacementDecision applyOrderConstraints(
      String group,
      Map<String, PlacementDecision> choices,
      ClusterRecord storedRecord,
      ClusterRecord record,
      ClusterLiveness liveness) {
    PlacementDecision choice = Objects.requireNonNull(choices.get(group), group);
    String awaits = null;
    String follows = null;
    for (Edge edge :
        orderConstraintEdges(record.spec()).filter(e -> e.then().name().equals(group)).toList()) {
      String then = edge.order().then();
      if (!then.equals(group) && choice.inactive().contains(then)) {
        // Skip the constraint, because it names an inactive resource and does not apply to the rest
        // of the group.
        continue;
      }
      String first = edge.first().name();
      if (mustWaitForPredecessor(
          edge, Objects.requireNonNull(choices.get(first)), record, liveness)) {
        awaits = first;
      }
      if (edge.restartsDependent()
          && (isPredecessorInterrupted(edge, record)
              || hasRequiredServiceJustFailed(edge, storedRecord, record))) {
        follows = first;
      }
    }
    return choice.withOrdering(awaits, follows);
  }

  private static boolean mustWaitForPredecessor(
      Edge edge,
      PlacementDecision predecessorPlacement,
      ClusterRecord record,
      ClusterLiveness liveness) {
    Assignment first = record.group(edge.first().name());
    Assignment then = record.group(edge.then().name());
    // Do not make a running group wait for its predecessor, because waiting would stop its
    // services. There are three exceptions. The constraint may require a restart. The owner may be
    // stopping the group anyway. Or the group may have a new service, which can wait while the rest
    // keeps running.
    if (!edge.restartsDependent()
        && then.phase().ordersStart()
        && then.awaitingInspection().isEmpty()
        && reportedStateOf(liveness, then.owner(), edge.then())
            .anyMatch(Holders.ReportedState::runsGroup)) {
      return false;
    }
    Handover handover = first.phase().handoverUnderWay();
    boolean arrived =
        first.owner() != null
            && first.owner().equals(predecessorPlacement.node())
            && (handover == null || handover.cause().movesOnlyAddresses());
    if (!edge.order().mandatory()) {
      return predecessorPlacement.node() != null
          && !arrived
          && !isStuck(edge.first(), record, liveness);
    }
    boolean runs =
        arrived
            && Collections.disjoint(edge.requiredResources(), first.inactive())
            && Collections.disjoint(edge.requiredResources(), first.awaitingInspection())
            && (edge.first().exclusiveServices().isEmpty()
                || reportedStateOf(liveness, first.owner(), edge.first())
                    .anyMatch(r ->
                        hasStarted(r, edge)
                            && !isRequiredServiceStopped(r, edge.requiredResources())));
    return !runs;
  }

  /**
   * Returns whether the predecessor's owner reports that it has started the group. Optional
   * services count only if the constraint names one.
   */
  private static boolean hasStarted(Holders.ReportedState report, Edge edge) {
    return edge.requiredResources().stream().anyMatch(edge.first()::isOptional)
        ? report.progress() == Progress.ACTIVE
        : RequiredResources.areReportedStarted(edge.first(), report.beat());
  }

  /**
   * Returns whether a group's start may never finish. An order with {@code mandatory: false} does
   * not wait for such a group, because it applies only while both groups are starting.
   */
  private static boolean isStuck(GroupSpec group, ClusterRecord record, ClusterLiveness liveness) {
    Assignment assignment = record.group(group.name());
    return assignment.hold() != null
        || switch (assignment.phase()) {
          case Phase.Moving moving -> moving.refusal() != null;
          case Phase.Waiting waiting ->
              orderConstraintEdges(record.spec())
                  .filter(edge -> edge.then().name().equals(group.name()))
                  .filter(edge -> edge.first().name().equals(waiting.first()))
                  .anyMatch(edge -> isStuck(edge.first(), record, liveness));
          case Phase.Starting _, Phase.Settled _, Phase.PartiallyActive _ ->
              reportedStateOf(liveness, assignment.owner(), group)
                  .filter(report -> report.epoch() == assignment.epoch())
                  .anyMatch(report -> report.progress() == Progress.RETRYING);
          // A first start can wait for an operator. Short waits are normal, so go on only once the
          // operator has been paged.
          case Phase.Stopped _ ->
              assignment.isNew()
                  && ActiveWarning.findRaised(record, WarningKind.GROUP_DOWN, group.name())
                      .isPresent();
          case Phase.Releasing _ -> false;
        };
  }

  /**
   * Returns whether the report shows one of the required services as stopped, or omits it. The
   * group's state alone is not enough. For example, an adopted owner reports "active" without the
   * services that await an inspection, and that heartbeat is still the latest when the inspection
   * ends.
   */
  private static boolean isRequiredServiceStopped(
      Holders.ReportedState report, List<String> requiredResources) {
    return report.group().controlledServices().stream()
        .filter(service -> requiredResources.contains(service.name()))
        .map(service -> report.beat().resource(service.name()).map(ResourceReport::state))
        .anyMatch(state -> state.isEmpty() || state.get() == ResourceReport.State.STOPPED);
  }

  private static Stream<Holders.ReportedState> reportedStateOf(
      ClusterLiveness liveness, @Nullable String node, GroupSpec group) {
    return liveness.heartbeatOf(node).map(beat -> new Holders.ReportedState(beat, group)).stream();
  }

  private static boolean isPredecessorInterrupted(Edge edge, ClusterRecord record) {
    return edge.requiresOwnerOnlyResource()
        && switch (record.group(edge.first().name()).phase()) {
          case Phase.Releasing releasing -> interruptsGroup(releasing.handover());
          // A reboot of the owner always interrupts the group. Check for it in the Moving phase
          // too, because the Releasing phase is skipped if the rebooted owner already runs the
          // group again.
          case Phase.Moving moving -> moving.handover().cause() instanceof Cause.NodeRebooted;
          default -> false;
        };
  }

  /**
   * Returns whether the handover interrupts a running group. It does not if the group only starts,
   * or gains resources on its current node.
   */
  private static boolean interruptsGroup(Handover handover) {
    return handover.from() != null
        || !(handover.cause() instanceof Cause.FirstStart
            || handover.cause() instanceof Cause.NodeEligible
            || handover.cause() instanceof Cause.OptionalRetry);
  }

  /**
   * Returns whether this round's heartbeats report a new failure of a service that the dependent
   * group needs. A node restarts a failed service without a handover, so only its heartbeat shows
   * that dependent groups must restart.
   */
  private static boolean hasRequiredServiceJustFailed(
      Edge edge, ClusterRecord storedRecord, ClusterRecord record) {
    String owner = record.group(edge.first().name()).owner();
    return owner != null
        && edge.first().controlledServices().stream()
            .map(Service::name)
            .filter(edge.requiredResources()::contains)
            .anyMatch(service ->
                record.node(owner).failures(service).count()
                    > storedRecord.node(owner).failures(service).count());
  }

  /**
   * Returns whether the handover interrupts a group that other groups depend on through a
   * symmetrical order. Those groups must be able to react before the handover continues, because
   * they may have to stop first.
   */
  public static boolean affectsDependentGroups(ClusterSpec spec, String group, Handover handover) {
    return interruptsGroup(handover)
        && orderConstraintEdges(spec)
            .anyMatch(edge -> edge.first().name().equals(group) && edge.order().isSymmetrical());
  }

  /**
   * Returns the direct dependents that restart whenever the given group moves. Their own dependents
   * are not included.
   */
  public static List<String> groupsRestartedBy(ClusterSpec spec, String group) {
    return orderConstraintEdges(spec)
        .filter(edge ->
            edge.first().name().equals(group)
                && edge.restartsDependent()
                && edge.requiresOwnerOnlyResource())
        .map(edge -> edge.then().name())
        .toList();
  }

  /** Returns whether an order constraint makes the group start after another group. */
  public static boolean hasPredecessor(ClusterSpec spec, String group) {
    return orderConstraintEdges(spec).anyMatch(edge -> edge.then().name().equals(group));
  }

  /**
   * Returns a dependent group that must finish stopping before the given group may stop, or empty
   * if there is none. The stop order applies only while both groups are stopping on nodes that are
   * online.
   */
  public static Optional<String> findGroupToStopFirst(ClusterRecord record, String group) {
    if (!isStoppingOnOnlineNode(record, group)) {
      return Optional.empty();
    }
    return orderConstraintEdges(record.spec())
        .filter(edge -> edge.first().name().equals(group) && edge.order().isSymmetrical())
        .filter(edge -> edge.order().mandatory() || record.group(edge.then().name()).hold() == null)
        .map(edge -> edge.then().name())
        .filter(then -> isStoppingOnOnlineNode(record, then))
        .findFirst();
  }

  private static boolean isStoppingOnOnlineNode(ClusterRecord record, String group) {
    Assignment assignment = record.group(group);
    return assignment.phase() instanceof Phase.Releasing
        && assignment.otherHolders().stream()
            .anyMatch(node -> record.node(node).presence() == Presence.ONLINE);
  }
}
