package dev.handoff.controller.eligibility;

import dev.handoff.controller.eligibility.Obstacle.Kind;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.OutsideResult;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.controller.record.PlanVersions;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.SelfFencingState;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Kebab;
import dev.handoff.placement.ForbiddenNodes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides whether one node may run one group, based on the cluster record and the node's newest
 * heartbeat.
 *
 * <p>Placement never chooses a node that has an {@link Obstacle}, except that {@code when-all-fail:
 * retry} ignores failures as a last resort. Placement also applies the criteria that depend on
 * other nodes and groups: rules, colocations and scores. Handovers follow the result of placement,
 * and {@code status}, {@code explain} and {@code doctor} show the reasons for that result.
 *
 * <p>This class does not check whether the node is alive. {@code Liveness} decides that.
 */
public record Eligibility(ClusterRecord record, GroupSpec group, Beat beat) {

  /**
   * Returns all reasons why the node may not run the group, with the longest-lasting reason first.
   * The list is empty if the node is eligible.
   */
  public List<Obstacle> obstacles() {
    List<Obstacle> obstacles = new ArrayList<>();
    if (isForbiddenBySpec(record, group, nodeName())) {
      obstacles.add(new Obstacle(Kind.INTENDED, "the spec forbids it"));
    }
    if (record.node(nodeName()).standby()) {
      obstacles.add(new Obstacle(Kind.INTENDED, "it is on standby"));
    }
    if (beat.beacon().shuttingDown()) {
      obstacles.add(new Obstacle(Kind.INTENDED, "it is shutting down"));
    }
    if (hasRuntimeConstraint(RuntimeConstraint.Kind.BAN)) {
      obstacles.add(new Obstacle(Kind.INTENDED, "it is banned"));
    }
    group.services().forEach(service -> findFailureObstacle(service).ifPresent(obstacles::add));
    if (hasRuntimeConstraint(RuntimeConstraint.Kind.START_FAILED)) {
      obstacles.add(new Obstacle(Kind.FAILED, group.name() + " did not start there"));
    }
    String planRefusal = beat.beacon().planRefusal();
    if (planRefusal != null && !group.services().isEmpty() && !canServeWithoutNewPlan()) {
      obstacles.add(new Obstacle(Kind.NO_PLAN, "it refuses the spec: " + planRefusal));
    }
    if (isStoppedBySelfFencing()) {
      obstacles.add(
          new Obstacle(
              Kind.NOT_READY,
              "it gets no replies from the store in time, so self-fencing stops it"));
    }
    // Check readiness only on nodes other than the owner. On the owner, a faulty service is counted
    // as a failure instead, and the fail-count decides whether the group moves.
    if (!nodeName().equals(assignment().owner())) {
      if (record.node(nodeName()).isInDoubt(beat)) {
        obstacles.add(
            new Obstacle(Kind.NOT_READY, "it has sent no heartbeat since it was unreachable"));
      }
      group.services().forEach(service -> findReadinessObstacle(service).ifPresent(obstacles::add));
    }
    return obstacles;
  }

  /**
   * Returns why the node has not yet shown that it could run the group, such as a recent failure or
   * a service in an unknown state, or empty if the node has shown it. An unconfirmed node is still
   * eligible, because a failover may try any node.
   */
  public Optional<String> whyReadinessIsUnconfirmed(Instant now) {
    for (Service service : group.services()) {
      if (!group.requiresResource(service.name())) {
        continue;
      }
      // Report a recent failure even if the service is running now, because a service that crashes
      // after each start is sometimes seen running.
      if (recordedFailuresOf(service).count() > 0 && recordedFailuresOf(service).isRecent(now)) {
        return Optional.of(describeFailure(service));
      }
      State state = reportedStateOf(service).orElse(State.UNKNOWN);
      boolean inspected = state == State.STOPPED && service.runs() == Service.Runs.ACTIVE;
      if (!inspected && (state == State.UNKNOWN || !isServiceUp(service))) {
        return Optional.of(service.name() + " is " + Kebab.of(state));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns why the node still has to pass the group's outside check, or empty if no pass is
   * needed. A pass is needed if a failure of the check is recorded for the node, or if the check
   * applies to backups and is not known to pass on the node now.
   */
  public Optional<String> whyOutsideCheckIsPending() {
    boolean isFailing = record.node(nodeName()).readiness(group.name()).failingSince().isPresent();
    boolean awaitsPass = OutsideResult.awaitsPass(record, group, nodeName());
    return OutsideResult.of(record, group, nodeName())
        .map(OutsideResult::finding)
        .map(finding -> "on %s, %s".formatted(nodeName(), finding.describe()))
        .or(() ->
            awaitsPass
                ? Optional.of(
                    nodeName() + (isFailing ? " fails" : " has yet to pass") + " the outside-check")
                : Optional.empty());
  }

  /**
   * Returns a phrase that names an unhealthy external service on the node, or empty if there is
   * none. Only services that the group lists after its addresses are considered. Placement chooses
   * a node with such a service only as a last resort.
   */
  public Optional<String> describeFailingExternalService() {
    return group.externalServicesAfterAddresses().stream()
        .filter(service -> findReadinessObstacle(service).isPresent())
        .map(service -> service.name() + " is not healthy there")
        .findFirst();
  }

  /**
   * Returns the name of a required service for which the node does not yet know whether the service
   * is running or could start, or empty if there is none.
   */
  Optional<String> findUninspectedService() {
    return group.services().stream()
        .filter(service -> isRequiredForSwitchover(service.name()))
        .filter(service -> reportedStateOf(service).orElse(State.UNKNOWN) == State.UNKNOWN)
        .map(Service::name)
        .findFirst();
  }

  /**
   * Returns the name of a required service whose new or changed monitor has so far only failed on
   * the node, or empty if there is none.
   */
  Optional<String> findServiceFailingNewMonitor() {
    return group.services().stream()
        .map(Service::name)
        .filter(service ->
            isRequiredForSwitchover(service) && beat.neverPassedError(service).isPresent())
        .findFirst();
  }

  /**
   * Returns whether the target of a switchover must first show that it can run a service. A newly
   * added service that has never run is exempt, so that it cannot prevent an operator from moving
   * the group.
   */
  private boolean isRequiredForSwitchover(String service) {
    return group.requiresResource(service) && !record.unproven().isAdded(service);
  }

  /**
   * Returns whether the record's spec {@linkplain ForbiddenNodes forbids} the node for the group.
   */
  public static boolean isForbiddenBySpec(ClusterRecord record, GroupSpec group, String node) {
    return ForbiddenNodes.isForbidden(record.spec(), group, node);
  }

  /**
   * Returns whether the spec, a standby or a ban keeps the group off a node, regardless of the
   * node's health.
   */
  public static boolean isExcludedBySpecOrOperator(
      ClusterRecord record, GroupSpec group, String node) {
    return isForbiddenBySpec(record, group, node)
        || record.node(node).standby()
        || RuntimeConstraints.has(record, RuntimeConstraint.Kind.BAN, group.name(), node);
  }

  /**
   * Returns whether the node is ordered to run the group, and reports that each required service
   * {@linkplain #isServiceUp is up}. This is the basic test of whether an owner is serving. {@code
   * Serving} also considers the addresses, the age of the heartbeat and the outside check.
   */
  public boolean isServing() {
    Assignment assignment = assignment();
    return assignment.ordersStart(nodeName(), beat.boot())
        && RequiredResources.servesWithout(group, assignment.inactive())
        && group.services().stream()
            .filter(s -> group.requiresResource(s.name()))
            .allMatch(this::isServiceUp);
  }

  /**
   * Returns whether a service is considered to be running on the node. A monitor that could not be
   * run does not count as a failure. Neither does a failed monitor with {@code on-fail: ignore},
   * because nothing restarts the service, so the failure would count forever.
   */
  public boolean isServiceUp(Service service) {
    return switch (reportedStateOf(service).orElse(State.STOPPED)) {
      case RUNNING -> true;
      // Treat an unknown state as up, with one exception. A node also reports "unknown" if a new
      // monitor has only ever failed there. If that monitor has passed on another node, the monitor
      // works, so the service is really down.
      case UNKNOWN ->
          beat.neverPassedError(service.name()).isEmpty()
              || record.unproven().findEntry(service.name()).isPresent()
              || !PlanVersions.isCurrent(record, beat.planVersion());
      case FAILED -> isFailureIgnored(service);
      case STOPPED, STARTING, STOPPING -> false;
    };
  }

  /**
   * Returns whether a failed service fails only monitors that have {@code on-fail: ignore}. The
   * heartbeat does not name the failing monitor, so this is inferred: a failure of any other
   * monitor would have raised the fail-count.
   */
  private boolean isFailureIgnored(Service service) {
    long ignoredMonitors =
        service.monitors().stream().filter(m -> m.onFail() == OnFail.IGNORE).count();
    return ignoredMonitors > 0
        && (ignoredMonitors == service.monitors().size()
            || recordedFailuresOf(service).count() == 0
            || beat.group(group.name()).filter(g -> g.progress() == Progress.ACTIVE).isPresent());
  }

  /**
   * Returns whether the node is ordered to run the group, has stopped it by self-fencing, and gets
   * replies from the store again.
   */
  public boolean isBackFromSelfFencing() {
    return beat.beacon().selfFencing() == SelfFencingState.RECOVERING
        && !group.controlledServices().isEmpty()
        && assignment().ordersStart(nodeName(), beat.boot())
        && beat.groups()
            .contains(new GroupReport(group.name(), assignment().epoch(), Progress.BACKUP));
  }

  /**
   * Returns whether self-fencing keeps the group stopped on this node. The result is false while
   * the group is starting or active, because a node with a new start order may serve before its
   * connection to the store has proved stable.
   */
  private boolean isStoppedBySelfFencing() {
    return record.node(nodeName()).staysSelfFenced()
        && !group.controlledServices().isEmpty()
        && beat.group(group.name())
            .filter(g -> g.progress() == Progress.ACTIVE || g.progress() == Progress.STARTING)
            .isEmpty();
  }

  private Optional<Obstacle> findFailureObstacle(Service service) {
    Failures failures = recordedFailuresOf(service);
    boolean disqualifiesNode =
        failures.onFail() != null
            || group.options(service.name()).meta().isAtThreshold(failures.count());
    return disqualifiesNode && group.requiresResource(service.name())
        ? Optional.of(new Obstacle(Kind.FAILED, describeFailure(service)))
        : Optional.empty();
  }

  private String describeFailure(Service service) {
    String detail =
        Objects.requireNonNullElse(recordedFailuresOf(service).detail(), "no reason given");
    return service.name() + " failed: " + detail;
  }

  private Optional<Obstacle> findReadinessObstacle(Service service) {
    String name = service.name();
    // Ignore the reported obstacle, such as a failed backup-check, if the service is already
    // running, because the node then does not have to start the service to take over.
    String obstacle =
        beat.resource(name)
            .filter(r -> r.state() != State.RUNNING)
            .map(ResourceReport::obstacle)
            .orElse(null);
    if (group.isOptional(name) || record.unproven().isAdded(name)) {
      // Ignore an optional service. Also ignore a newly added service that has never run, because
      // the group has worked without that service so far.
      return Optional.empty();
    }
    if (obstacle != null && group.requiresResource(name)) {
      return Optional.of(new Obstacle(Kind.NOT_READY, name + " cannot start there: " + obstacle));
    }
    return service.runs() == Service.Runs.EVERYWHERE && !isServiceUp(service)
        ? Optional.of(
            new Obstacle(Kind.NOT_READY, name + " should run everywhere, but is not healthy there"))
        : Optional.empty();
  }

  /**
   * Returns whether the node can serve the group without reading a new plan. This is true of an
   * owner that already serves under its previous plan, and of a node that already runs a group that
   * has no owner yet. Such a node stays eligible even if it refuses the new spec, so that the
   * refusal does not stop a working group.
   */
  private boolean canServeWithoutNewPlan() {
    Assignment assignment = assignment();
    Handover handover = assignment.phase().handoverUnderWay();
    boolean isOwner = nodeName().equals(assignment.owner());
    boolean isSettledOwner =
        isOwner
            && beat.boot().equals(assignment.ownerBoot())
            && wouldRestartFailedService()
            && (handover == null
                || assignment.areAddressesMovingAhead()
                || handover.cause().movesOnlyAddresses());
    List<Service> exclusive = group.exclusiveServices();
    boolean alreadyRuns =
        exclusive.isEmpty()
            || exclusive.stream().anyMatch(s -> reportedStateOf(s).orElse(null) == State.RUNNING);
    return isSettledOwner || (alreadyRuns && (isOwner || assignment.isNew()));
  }

  /**
   * Returns whether the beacon would restart a failed service of the group. It would not if the
   * beacon itself has restarted without the plan, because it then has no start order. The result is
   * true for a self-fenced beacon, which is only waiting for its start order to be confirmed.
   */
  private boolean wouldRestartFailedService() {
    return beat.beacon().isSelfFenced()
        || beat.group(group.name())
            .filter(g -> g.progress() != Progress.BACKUP && g.progress() != Progress.STOPPING)
            .isPresent();
  }

  private boolean hasRuntimeConstraint(RuntimeConstraint.Kind kind) {
    return RuntimeConstraints.has(record, kind, group.name(), nodeName());
  }

  private Optional<State> reportedStateOf(Service service) {
    return beat.resource(service.name()).map(ResourceReport::state);
  }

  private Failures recordedFailuresOf(Service service) {
    return record.node(nodeName()).failures(service.name());
  }

  private Assignment assignment() {
    return record.group(group.name());
  }

  private String nodeName() {
    return beat.node();
  }
}
