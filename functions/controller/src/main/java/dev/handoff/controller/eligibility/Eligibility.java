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
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Kebab;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Answers whether one node may have one group, by the record and the node's newest beat.
 *
 * <p>Placement never chooses a node with an obstacle, except that {@code when-all-fail: retry}
 * overlooks failures if nothing else helps. It adds what depends on other nodes and groups: rules,
 * colocations and scores. Handovers follow placement, and {@code status}, {@code explain} and
 * {@code doctor} show its reasons. Whether the node is alive is a question for {@code Liveness}.
 */
public record Eligibility(ClusterRecord record, GroupSpec group, Beat beat) {

  /** Returns all that keeps the group off the node, the most lasting first; empty: nothing does. */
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
    // What is wrong on the owner becomes a failure, and the fail-count decides.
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
   * Returns why the node has not shown yet that it could run the group; empty: it has. That is no
   * obstacle, because a failover may try anything.
   */
  public Optional<String> whyReadinessIsUnconfirmed(Instant now) {
    for (Service service : group.services()) {
      if (!group.requiresResource(service.name())) {
        continue;
      }
      // A service that crashes after each start is seen running now and then.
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
   * Returns why a pass of the outside check is awaited; empty: it passes in this boot, or it does
   * not count on backups and has found nothing on the node.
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
   * Returns which external service after the addresses is not healthy on the node, as a phrase;
   * empty: all are. Placement chooses such a node only as a last resort.
   */
  public Optional<String> describeFailingExternalService() {
    return group.externalServicesAfterAddresses().stream()
        .filter(service -> findReadinessObstacle(service).isPresent())
        .map(service -> service.name() + " is not healthy there")
        .findFirst();
  }

  /** Returns a service of which the node does not know yet whether it runs, or could start. */
  Optional<String> findUninspectedService() {
    return group.services().stream()
        .filter(service -> isRequiredForSwitchover(service.name()))
        .filter(service -> reportedStateOf(service).orElse(State.UNKNOWN) == State.UNKNOWN)
        .map(Service::name)
        .findFirst();
  }

  /** Returns a service that runs on the node, but whose new definition has only failed there. */
  Optional<String> findServiceFailingNewMonitor() {
    return group.services().stream()
        .map(Service::name)
        .filter(service ->
            isRequiredForSwitchover(service) && beat.neverPassedError(service).isPresent())
        .findFirst();
  }

  /**
   * Returns whether a target has to show that it can run a service. An added service that has never
   * run must not keep an operator from moving the group.
   */
  private boolean isRequiredForSwitchover(String service) {
    return group.requiresResource(service) && !record.unproven().isAdded(service);
  }

  /** Whether a location of minus infinity names the node. It need not have the services then. */
  public static boolean isForbiddenBySpec(ClusterRecord record, GroupSpec group, String node) {
    return record
        .spec()
        .constraints()
        .contains(new Constraint.OnNode(group.name(), node, Score.MINUS_INFINITY));
  }

  /** Whether the spec or an operator keeps the group off a node, however healthy that is. */
  public static boolean isExcludedBySpecOrOperator(
      ClusterRecord record, GroupSpec group, String node) {
    return isForbiddenBySpec(record, group, node)
        || record.node(node).standby()
        || RuntimeConstraints.has(record, RuntimeConstraint.Kind.BAN, group.name(), node);
  }

  /**
   * Whether the node is ordered to run the group, and says that each required service {@linkplain
   * #isServiceUp is up}. Whoever has to know whether an owner serves asks this; {@code Serving}
   * adds the addresses, the age of the beat and the outside check.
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
   * Whether a service counts as running on the node. A check that cannot be made is no failure.
   * Neither is one with {@code on-fail: ignore}: nothing repairs it, so it would count for ever.
   */
  public boolean isServiceUp(Service service) {
    return switch (reportedStateOf(service).orElse(State.STOPPED)) {
      case RUNNING -> true;
      // The node has yet to learn that its failing check has passed elsewhere, and so counts.
      case UNKNOWN ->
          beat.neverPassedError(service.name()).isEmpty()
              || record.unproven().findEntry(service.name()).isPresent()
              || !PlanVersions.isCurrent(record, beat.planVersion());
      case FAILED -> isFailureIgnored(service);
      case STOPPED, STARTING, STOPPING -> false;
    };
  }

  /**
   * Returns whether a service fails only a monitor with {@code on-fail: ignore}. The beat does not
   * name the monitor that fails. But any other one would have been counted.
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
   * Returns whether self-fencing keeps the group down on this node. A node that has just got a new
   * start order may serve before its contact has proved steady.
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
    // A server that runs needs no start to take over, whatever its backup-check says.
    String obstacle =
        beat.resource(name)
            .filter(r -> r.state() != State.RUNNING)
            .map(ResourceReport::obstacle)
            .orElse(null);
    if (record.unproven().isAdded(name)) {
      return Optional.empty(); // The group has done without it so far.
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
   * Returns whether the node can serve the group without reading a new plan. A spec that the owner
   * cannot read must not stop what it serves under its former plan. The same holds for a node that
   * already runs a group which has no owner yet.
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
   * Returns whether the beacon would restart a failed service of the group. A beacon that restarts
   * without the plan has no start order, and leaves a crashed service down. A self-fenced one only
   * waits for its order to be confirmed.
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
