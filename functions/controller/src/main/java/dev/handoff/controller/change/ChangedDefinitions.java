package dev.handoff.controller.change;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.PendingChanges;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Ending;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Updates the state that still reflects the previous spec after a new spec has been applied.
 *
 * <ul>
 *   <li>An added address is moved to the owner of its group.
 *   <li>The failures of a changed service are cleared, because the previous definition caused them.
 *   <li>A new probe is marked as pending, so that location rules about the probe are ignored until
 *       the nodes have run it.
 * </ul>
 */
public final class ChangedDefinitions {
  private ChangedDefinitions() {}

  /**
   * Returns the next record with its changed services and new probes marked as pending, and with a
   * move started for each group that has new addresses. Also clears the constraints that the new
   * spec makes obsolete, and the failures of groups that become managed for the first time.
   *
   * @param before the record with the previous spec
   * @param next the record with the spec that was just applied
   */
  public static ClusterRecord afterApply(ClusterRecord before, ClusterRecord next, Instant now) {
    PendingChanges alreadyPending = before.pending();
    List<Service> previousServices = allServices(before.spec()).toList();
    List<String> changedServices =
        allServices(next.spec())
            .filter(service ->
                alreadyPending.services().contains(service.name())
                    || previousServices.stream()
                        .anyMatch(old -> old.name().equals(service.name()) && !old.equals(service)))
            .map(Service::name)
            .distinct()
            .toList();
    List<String> newProbes =
        next.spec().probes().stream()
            .map(Probe::name)
            .filter(name ->
                alreadyPending.probes().contains(name)
                    || before.spec().probes().stream().noneMatch(old -> old.name().equals(name)))
            .toList();
    ClusterRecord forgiven = clearServiceFailures(next, newlyManagedServices(before, next));
    ClusterRecord withNewChecks =
        RuntimeConstraints.removeEndedBy(
            forgiven,
            Ending.NEW_OUTSIDE_CHECK,
            constraint -> hasChangedOutsideCheck(constraint.group(), before, next));
    return RuntimeConstraints.removeEndedBy(
            withNewChecks,
            Ending.NEW_ADDRESS,
            constraint -> hasChangedAddressOrInterface(constraint, before, next))
        .withPending(new PendingChanges(changedServices, newProbes))
        .withEachGroup(group -> startMoveOfNewAddresses(before, next, group, now));
  }

  /**
   * Returns the services of the groups that the next spec makes managed for the first time. Another
   * tool has been restarting and moving these services, so their past failures must not influence
   * the first placement.
   */
  private static List<String> newlyManagedServices(ClusterRecord before, ClusterRecord next) {
    return before.spec().groups().stream()
        .filter(group -> !group.isManaged() && before.group(group.name()).isNew())
        .flatMap(group -> next.spec().group(group.name()).filter(GroupSpec::isManaged).stream())
        .flatMap(group -> group.services().stream())
        .map(Service::name)
        .toList();
  }

  private static Stream<Service> allServices(ClusterSpec spec) {
    return spec.groups().stream().flatMap(group -> group.services().stream());
  }

  private static boolean hasChangedOutsideCheck(
      String group, ClusterRecord before, ClusterRecord next) {
    Function<ClusterRecord, Object> checkId =
        record -> record.spec().group(group).map(GroupSpec::outside).map(OutsideReport::idOf);
    return !checkId.apply(before).equals(checkId.apply(next));
  }

  private static boolean hasChangedAddressOrInterface(
      RuntimeConstraint constraint, ClusterRecord before, ClusterRecord next) {
    Function<ClusterRecord, Object> addresses =
        record -> record.spec().group(constraint.group()).map(GroupSpec::addresses);
    return !(addresses.apply(before).equals(addresses.apply(next))
        && hasSameInterface(before, next, constraint.node()));
  }

  private static boolean hasSameInterface(ClusterRecord before, ClusterRecord next, String node) {
    return before
        .spec()
        .node(node)
        .map(NodeSpec::networkInterface)
        .equals(next.spec().node(node).map(NodeSpec::networkInterface));
  }

  /**
   * Returns the addresses that must be assigned to the group's owner because of the next spec.
   * These are the added or changed addresses, or all addresses if the owner's network interface has
   * changed. The list is empty if the group has no owner.
   */
  public static List<Address> addressesToAssign(
      ClusterRecord before, ClusterRecord next, GroupSpec group) {
    Assignment assignment = before.group(group.name());
    String owner = assignment.owner();
    if (owner == null) {
      return List.of();
    }
    List<Address> added = assignment.addresses(group);
    if (hasSameInterface(before, next, owner)) {
      before.spec().group(group.name()).map(assignment::addresses).ifPresent(added::removeAll);
    }
    return added;
  }

  /**
   * Returns the group's assignment in the {@code Moving} phase if the next spec gives its active
   * owner new addresses, and otherwise unchanged. Without this move, only the scheduled evaluation
   * would notice those addresses, and would wrongly report them as drift.
   */
  private static Assignment startMoveOfNewAddresses(
      ClusterRecord before, ClusterRecord next, GroupSpec group, Instant now) {
    Assignment assignment = next.group(group.name());
    if (!assignment.phase().ordersStart() || addressesToAssign(before, next, group).isEmpty()) {
      return assignment;
    }
    Handover handover =
        Objects.requireNonNullElseGet(
            assignment.phase().handoverUnderWay(),
            () -> Handover.start(assignment.owner(), new Cause.NewAddress(), now, Duration.ZERO));
    return assignment.withPhase(Phase.Moving.awaitingCall(handover, null, true));
  }

  /**
   * Returns the record without the pending changes that have taken effect on the reachable nodes. A
   * changed service is pending until these nodes have confirmed or refused the new plan, and its
   * failures are then cleared. A new probe is pending until they have run it. While a node refuses
   * the plan, new probes stay pending, except for the checks that find a primary.
   */
  public static ClusterRecord completePendingChanges(
      ClusterRecord record, ClusterLiveness liveness) {
    boolean allConfirmedOrRefused = true;
    boolean allMeasured = true;
    boolean anyRefused = false;
    for (Map.Entry<String, LivenessVerdict> node : liveness.byNode().entrySet()) {
      Beat beat = node.getValue().heartbeatIfReachable().orElse(null);
      boolean hasOutdatedPlan = record.node(node.getKey()).formerPlans() != null;
      if (beat != null) {
        allConfirmedOrRefused &= !hasOutdatedPlan || beat.beacon().refusesPlan();
        anyRefused |= hasOutdatedPlan && beat.beacon().refusesPlan();
        allMeasured &=
            (!hasOutdatedPlan || beat.beacon().refusesPlan()) && !beat.beacon().measuring();
      } else if (node.getValue() instanceof LivenessVerdict.Unreadable) {
        allMeasured = false;
      }
    }
    // Clear the failures of changed services only after the nodes have read the new definitions.
    // Otherwise a node would restart a service with its previous definition. If that start failed,
    // the new definition would get the blame.
    ClusterRecord next = allConfirmedOrRefused ? clearFailuresOfChangedServices(record) : record;
    // Location rules ignore a new probe while it is pending. Keep it pending if a node has rejected
    // the new configuration, because a rule could ban that node for having no probe result. A probe
    // that finds a database's primary is exempt: the other nodes' results are enough.
    List<String> pendingProbes = new ArrayList<>(next.pending().probes());
    for (Probe probe : record.spec().probes()) {
      if (allMeasured && (!anyRefused || probe instanceof Probe.Primary)) {
        pendingProbes.remove(probe.name());
      }
    }
    return next.withPending(new PendingChanges(next.pending().services(), pendingProbes));
  }

  /**
   * Returns a copy of the record in which the services with a changed definition have no failures
   * and are no longer pending.
   */
  public static ClusterRecord clearFailuresOfChangedServices(ClusterRecord record) {
    return clearServiceFailures(record, record.pending().services())
        .withPending(new PendingChanges(List.of(), record.pending().probes()));
  }

  private static ClusterRecord clearServiceFailures(ClusterRecord record, List<String> services) {
    Map<String, NodeRecord> nodes = new TreeMap<>(record.nodes());
    nodes.replaceAll((_, node) -> {
      Map<String, Failures> failures = new TreeMap<>(node.failures());
      failures.replaceAll((service, recorded) ->
          services.contains(service) ? recorded.withAllForgiven() : recorded);
      return node.withFailures(failures);
    });
    List<String> groups =
        services.stream()
            .flatMap(service -> record.spec().groupsWithResource(service).stream())
            .map(GroupSpec::name)
            .toList();
    groups.forEach(group ->
        nodes.replaceAll((_, node) ->
            node.withReadiness(group, node.readiness(group).withFailedTakeover(null))));
    return RuntimeConstraints.removeEndedBy(
            record, Ending.NEW_SERVICE, constraint -> groups.contains(constraint.group()))
        .withNodes(nodes);
  }
}
