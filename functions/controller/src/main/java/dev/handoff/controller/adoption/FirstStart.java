package dev.handoff.controller.adoption;

import dev.handoff.controller.change.PendingInspections;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.handover.Step;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Copies;
import dev.handoff.controller.record.Holder;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.Beat;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Delays a group's first start, so that the spec determines the first owner rather than the boot
 * order. Every node must first send a heartbeat, publish its probes, start the services that run on
 * all nodes, and check the services that were already running.
 *
 * <p>The wait lasts at most one heartbeat timeout. It starts when a spec is applied, and again at
 * the cluster's first heartbeat, because nodes are often set up much later. Beyond that, the group
 * waits until each reachable node has inspected the services that Handoff would start.
 */
public final class FirstStart {

  private static final Set<ResourceReport.State> NOT_STARTED_YET =
      Set.of(ResourceReport.State.STOPPED, ResourceReport.State.STARTING);

  private FirstStart() {}

  /**
   * Returns the step that delays or adopts a group that has never had an owner, or empty if the
   * ordinary handover logic applies.
   */
  public static Optional<Step> findNextStep(
      Snapshot snapshot,
      ClusterRecord record,
      GroupSpec group,
      ClusterLiveness liveness,
      PlacementDecision choice) {
    Instant now = snapshot.now();
    Copies pendingCopies = RunningCopies.copiesAwaitingConsent(snapshot.record(), group);
    Assignment assignment = record.group(group.name()).withCopies(pendingCopies);
    List<String> missing = describeMissingInspections(record, group, liveness);
    Duration wait = remainingWait(record, liveness, now);
    if (wait.isPositive()) {
      return Optional.of(new Step.RequeueAfter(assignment, wait));
    }
    BeatSpec beat = record.spec().beat();
    if (!missing.isEmpty()) {
      return Optional.of(
          new Step.RequeueAfter(assignment.withPhase(new Phase.Stopped(missing)), beat.interval()));
    }
    if (pendingCopies == null
        && (!group.managed() || (choice.node() == null && assignment.holders().isEmpty()))) {
      return Optional.empty();
    }
    // Remember that a service runs on several nodes, even while the group is unmanaged, for example
    // for patching. When the group is managed again, Handoff must still ask the operator before it
    // stops one of these copies.
    if (!group.managed()) {
      return Optional.of(new Step.NoChange(assignment));
    }
    Optional<Step> adoption =
        new Adoption(record, group, liveness, snapshot.places()).findNextStep(choice, now);
    if (adoption.isPresent() && adoption.get().next().isNew()) {
      // The first owner is not known yet, so check again later. Keep the recorded list of duplicate
      // services unchanged, because the choice of the owner determines which copies would be
      // stopped. Once the operator has been paged, the wait may last for days, so stop polling.
      Assignment waiting = adoption.get().next().withCopies(pendingCopies);
      return Optional.of(
          ActiveWarning.findRaised(record, WarningKind.GROUP_DOWN, group.name()).isPresent()
              ? new Step.NoChange(waiting)
              : new Step.RequeueAfter(waiting, beat.interval()));
    }
    String owner = adoption.isPresent() ? adoption.get().next().owner() : choice.node();
    return RunningCopies.findCopiesNeedingConsent(
            record, group, liveness, owner, pendingCopies, snapshot.places())
        .<Step>map(copies ->
            new Step.NoChange(
                assignment
                    .withCopies(copies)
                    .withPhase(new Phase.Stopped(List.of(copies.describe())))))
        .or(() -> adoption);
  }

  /**
   * Returns whether a group's first start waits for its {@linkplain #awaitedServices services} on a
   * node. The node has one of the group's addresses, so it may serve clients although its services
   * do not start. For example, a server that was started outside its systemd unit keeps the unit
   * from starting. Returns false once an operator has sent the group away from the node.
   *
   * @param nodeHasAddress whether one of the group's addresses points to the node
   */
  public static boolean waitsForServicesOn(
      ClusterRecord record, GroupSpec group, String node, boolean nodeHasAddress) {
    boolean isMovedElsewhere =
        record.constraints().stream()
            .filter(c -> c.kind() == RuntimeConstraint.Kind.MOVE && c.group().equals(group.name()))
            .anyMatch(move -> !move.isOn(node));
    return record.group(group.name()).isNew()
        && group.managed()
        && nodeHasAddress
        && !isMovedElsewhere
        && !Eligibility.isExcludedBySpecOrOperator(record, group, node);
  }

  /** Returns the services that Handoff starts on every node, and that are not optional. */
  public static List<Service> awaitedServices(GroupSpec group) {
    return group.servicesStartedEverywhere().stream()
        .filter(service -> !group.isOptional(service.name()))
        .toList();
  }

  /**
   * Returns the advice for a first start that waits because the node with the group's address
   * cannot start a {@code runs: everywhere} service.
   */
  public static String adviceForWaitingOn(String node) {
    return "the address stays there, because a server may be running outside its unit; run 'handoff standby %s' to start on another node"
        .formatted(node);
  }

  /**
   * Returns how much longer the first start must wait for the nodes. The result is zero or negative
   * if the wait is over.
   */
  static Duration remainingWait(ClusterRecord record, ClusterLiveness liveness, Instant now) {
    Instant begun = record.firstStartSince();
    if (begun == null
        || liveness.verdicts().stream().noneMatch(verdict -> shouldWaitForNode(record, verdict))) {
      return Duration.ZERO;
    }
    Duration timeout = record.spec().beat().timeout();
    Duration left = Duration.between(now, begun.plus(timeout));
    return left.compareTo(timeout) > 0 ? timeout : left;
  }

  private static boolean shouldWaitForNode(ClusterRecord record, LivenessVerdict verdict) {
    return switch (verdict) {
      case LivenessVerdict.NeverHeard _, LivenessVerdict.Unreadable _ -> true;
      case LivenessVerdict.Alive alive ->
          awaitsFirstMonitorResult(record, alive.beat())
              || awaitsFirstProbeResult(record, alive.beat())
              || awaitsServiceStart(record, alive.beat());
      case LivenessVerdict.Suspect _, LivenessVerdict.Unreachable _, LivenessVerdict.ShutDown _ ->
          false;
    };
  }

  /**
   * Returns one line for each node that has yet to report whether it runs the group's services, or
   * that may still run a service that the spec has dropped. The first start waits for these nodes
   * without a time limit.
   */
  static List<String> describeMissingInspections(
      ClusterRecord record, GroupSpec group, ClusterLiveness liveness) {
    List<String> lines = new ArrayList<>();
    liveness
        .byNode()
        .forEach((node, verdict) -> {
          Beat beat = verdict.heartbeatIfReachable().orElse(null);
          boolean outdated = beat != null && mayFollowPreviousRecord(record, group, beat);
          List<Service> awaited = new ArrayList<>(group.controlledServices());
          // Also wait until the node has reported the state of its 'runs: everywhere' services.
          // While the state of one service is unknown, the node starts no later service of the
          // group. Starting the group now could take the address from a working node, and then time
          // out.
          if (beat != null && !Eligibility.isForbiddenBySpec(record, group, node)) {
            awaited.addAll(group.servicesStartedEverywhere());
          }
          for (Service service : awaited) {
            boolean runs = beat != null && beat.neverPassedError(service.name()).isPresent();
            if (outdated
                || (!runs
                    && PendingInspections.isServiceReportPending(
                        record.node(node), verdict, service.name()))) {
              lines.add(
                  "%s has not reported yet whether %s runs there".formatted(node, service.name()));
              return;
            }
            if (beat != null && beat.reportsUnknownService(record.spec())) {
              lines.add(node + " may still run a service that the spec has dropped");
              return;
            }
          }
        });
    return lines;
  }

  /**
   * Returns whether the node may still follow orders from a previous cluster record, for example
   * one that was lost. The node may then have just read a start order, even if its heartbeat shows
   * nothing running.
   */
  private static boolean mayFollowPreviousRecord(ClusterRecord record, GroupSpec group, Beat beat) {
    Holder holder = record.group(group.name()).holders().get(beat.node());
    boolean hadOrders = !beat.incarnation().isEmpty() || (holder != null && holder.boot() != null);
    return hadOrders && !record.isObeyedBy(beat);
  }

  private static boolean awaitsFirstMonitorResult(ClusterRecord record, Beat beat) {
    return beat.resources().stream()
        .anyMatch(report -> report.proving() && !record.unproven().isAdded(report.resource()));
  }

  private static boolean awaitsFirstProbeResult(ClusterRecord record, Beat beat) {
    return record.spec().probes().stream()
        .anyMatch(probe -> !beat.attributes().containsKey(probe.name()));
  }

  /**
   * Returns whether the node has yet to start a {@code runs: everywhere} service. A failed service
   * is ignored, because it may never start.
   */
  private static boolean awaitsServiceStart(ClusterRecord record, Beat beat) {
    return record.spec().groups().stream()
        .filter(GroupSpec::managed)
        .flatMap(group -> group.services().stream())
        .filter(service -> service.runs() == Service.Runs.EVERYWHERE)
        .map(service -> beat.resource(service.name()).map(ResourceReport::state))
        .anyMatch(state -> state.isEmpty() || NOT_STARTED_YET.contains(state.get()));
  }
}
