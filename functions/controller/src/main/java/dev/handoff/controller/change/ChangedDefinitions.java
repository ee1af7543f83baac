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
 * Makes a new spec take effect where the record or the beats still describe the former one. New
 * addresses go to their owner, failures end with the definition that caused them, and a rule waits
 * to inspect it anew.
 */
public final class ChangedDefinitions {
  private ChangedDefinitions() {}

  /** Returns the record of a spec that was just applied, given the record before it. */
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
    return RuntimeConstraints.removeEndedBy(
            forgiven,
            Ending.NEW_ADDRESS,
            constraint -> hasChangedAddressOrInterface(constraint, before, next))
        .withPending(new PendingChanges(changedServices, newProbes))
        .withEachGroup(group -> startMoveOfNewAddresses(before, next, group, now));
  }

  /**
   * Returns the services of the groups that a spec makes managed for the first time. Another tool
   * has been restarting and moving them, so their failures must not decide the first placement.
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

  /** Returns the addresses that a spec adds to the owner of a group, or gives another target. */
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
   * Starts a move of the addresses that a spec adds to a group. Otherwise only the schedule would
   * find those addresses, and report that somebody else had moved them.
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
    return assignment.withPhase(Phase.Moving.beforeFirstCall(handover, null, true));
  }

  /** Returns the record without the pending changes that all reachable nodes have taken up. */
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
    // A node reads its orders before its plan. If it were forgiven at once, it would start the
    // former definition again, and that failure would count against the new one.
    ClusterRecord next = allConfirmedOrRefused ? clearFailuresOfChangedServices(record) : record;
    // A node that refuses the plan has no value, and a rule "not defined" would ban it. But the
    // other nodes can tell without it which of them is the primary.
    List<String> pendingProbes = new ArrayList<>(next.pending().probes());
    for (Probe probe : record.spec().probes()) {
      if (allMeasured && (!anyRefused || probe instanceof Probe.Primary)) {
        pendingProbes.remove(probe.name());
      }
    }
    return next.withPending(new PendingChanges(next.pending().services(), pendingProbes));
  }

  /** Returns the record in which the services with a new definition have not failed. */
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
            .flatMap(service -> record.spec().groupsOf(service).stream())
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
