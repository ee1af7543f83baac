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
    List<Obstacle> found = new ArrayList<>();
    if (isForbidden(record, group, node())) {
      found.add(new Obstacle(Kind.INTENDED, "the spec forbids it"));
    }
    if (record.node(node()).standby()) {
      found.add(new Obstacle(Kind.INTENDED, "it is on standby"));
    }
    if (beat.beacon().shuttingDown()) {
      found.add(new Obstacle(Kind.INTENDED, "it is shutting down"));
    }
    if (has(RuntimeConstraint.Kind.BAN)) {
      found.add(new Obstacle(Kind.INTENDED, "it is banned"));
    }
    group.services().forEach(service -> failure(service).ifPresent(found::add));
    if (has(RuntimeConstraint.Kind.START_FAILED)) {
      found.add(new Obstacle(Kind.FAILED, group.name() + " did not start there"));
    }
    String problem = beat.beacon().planRefusal();
    if (problem != null && !group.services().isEmpty() && !needsNoStartOrder()) {
      found.add(new Obstacle(Kind.NO_PLAN, "it refuses the spec: " + problem));
    }
    if (isStoppedBySelfFencing()) {
      found.add(
          new Obstacle(
              Kind.NOT_READY,
              "it gets no replies from the store in time, so self-fencing stops it"));
    }
    // What is wrong on the owner becomes a failure, and the fail-count decides.
    if (!node().equals(assignment().owner())) {
      if (record.node(node()).isInDoubt(beat)) {
        found.add(
            new Obstacle(Kind.NOT_READY, "it has sent no heartbeat since it was unreachable"));
      }
      group.services().forEach(service -> notReady(service).ifPresent(found::add));
    }
    return found;
  }

  /**
   * Returns why the node has not shown yet that it could run the group; empty: it has. That is no
   * obstacle, because a failover may try anything.
   */
  public Optional<String> missingProof(Instant now) {
    for (Service service : group.services()) {
      if (!group.requires(service.name())) {
        continue;
      }
      // A service that crashes after each start is seen running now and then.
      if (failures(service).count() > 0 && failures(service).isRecent(now)) {
        return Optional.of(describeFailure(service));
      }
      State state = state(service).orElse(State.UNKNOWN);
      boolean inspected = state == State.STOPPED && service.runs() == Service.Runs.ACTIVE;
      if (!inspected && (state == State.UNKNOWN || !isUp(service))) {
        return Optional.of(service.name() + " is " + Kebab.of(state));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns why a pass of the outside check is awaited; empty: it passes in this boot, or it does
   * not count on backups and has found nothing on the node.
   */
  public Optional<String> awaitedPass() {
    boolean fails = record.node(node()).readiness(group.name()).failingSince().isPresent();
    boolean unchecked = OutsideResult.awaitsPass(record, group, node());
    return OutsideResult.of(record, group, node())
        .map(OutsideResult::finding)
        .map(finding -> "on %s, %s".formatted(node(), finding.describe()))
        .or(() ->
            unchecked
                ? Optional.of(
                    node() + (fails ? " fails" : " has yet to pass") + " the outside-check")
                : Optional.empty());
  }

  /**
   * Returns which external service after the addresses is not healthy on the node, as a phrase;
   * empty: all are. Placement chooses such a node only as a last resort.
   */
  public Optional<String> describeFailingExternalService() {
    return group.externalServicesAfterAddresses().stream()
        .filter(service -> notReady(service).isPresent())
        .map(service -> service.name() + " is not healthy there")
        .findFirst();
  }

  /** Returns a service of which the node does not know yet whether it runs, or could start. */
  Optional<String> uninspected() {
    return group.services().stream()
        .filter(service -> isNeeded(service.name()))
        .filter(service -> state(service).orElse(State.UNKNOWN) == State.UNKNOWN)
        .map(Service::name)
        .findFirst();
  }

  /** Returns a service that runs on the node, but whose new definition has only failed there. */
  Optional<String> neverPassed() {
    return group.services().stream()
        .map(Service::name)
        .filter(service -> isNeeded(service) && beat.neverPassed(service).isPresent())
        .findFirst();
  }

  /**
   * Returns whether a target has to show that it can run a service. An added service that has never
   * run must not keep an operator from moving the group.
   */
  private boolean isNeeded(String service) {
    return group.requires(service) && !record.unproven().isAdded(service);
  }

  /** Whether a location of minus infinity names the node. It need not have the services then. */
  public static boolean isForbidden(ClusterRecord record, GroupSpec group, String node) {
    return record
        .spec()
        .constraints()
        .contains(new Constraint.OnNode(group.name(), node, Score.MINUS_INFINITY));
  }

  /** Whether the spec or an operator keeps the group off a node, however healthy that is. */
  public static boolean isBarred(ClusterRecord record, GroupSpec group, String node) {
    return isForbidden(record, group, node)
        || record.node(node).standby()
        || RuntimeConstraints.has(record, RuntimeConstraint.Kind.BAN, group.name(), node);
  }

  /**
   * Whether the node is ordered to run the group, and says that each required service {@linkplain
   * #isUp is up}. Whoever has to know whether an owner serves asks this; {@code Serving} adds the
   * addresses, the age of the beat and the outside check.
   */
  public boolean serves() {
    Assignment now = assignment();
    return now.ordersStart(node(), beat.boot())
        && RequiredResources.servesWithout(group, now.inactive())
        && group.services().stream().filter(s -> group.requires(s.name())).allMatch(this::isUp);
  }

  /**
   * Whether a service counts as running on the node. A check that cannot be made is no failure.
   * Neither is one with {@code on-fail: ignore}: nothing repairs it, so it would count for ever.
   */
  public boolean isUp(Service service) {
    return switch (state(service).orElse(State.STOPPED)) {
      case RUNNING -> true;
      // The node has yet to learn that its failing check has passed elsewhere, and so counts.
      case UNKNOWN ->
          beat.neverPassed(service.name()).isEmpty()
              || record.unproven().of(service.name()).isPresent()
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
    long ignoring = service.monitors().stream().filter(m -> m.onFail() == OnFail.IGNORE).count();
    return ignoring > 0
        && (ignoring == service.monitors().size()
            || failures(service).count() == 0
            || beat.group(group.name()).filter(g -> g.progress() == Progress.ACTIVE).isPresent());
  }

  /**
   * Returns whether self-fencing keeps the group down on this node. A node that has just got a new
   * start order may serve before its contact has proved steady.
   */
  private boolean isStoppedBySelfFencing() {
    return record.node(node()).staysSelfFenced()
        && !group.controlledServices().isEmpty()
        && beat.group(group.name())
            .filter(g -> g.progress() == Progress.ACTIVE || g.progress() == Progress.STARTING)
            .isEmpty();
  }

  private Optional<Obstacle> failure(Service service) {
    Failures failures = failures(service);
    boolean givenUp =
        failures.onFail() != null
            || group.options(service.name()).meta().isAtThreshold(failures.count());
    return givenUp && group.requires(service.name())
        ? Optional.of(new Obstacle(Kind.FAILED, describeFailure(service)))
        : Optional.empty();
  }

  private String describeFailure(Service service) {
    String detail = Objects.requireNonNullElse(failures(service).detail(), "no reason given");
    return service.name() + " failed: " + detail;
  }

  private Optional<Obstacle> notReady(Service service) {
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
    if (obstacle != null && group.requires(name)) {
      return Optional.of(new Obstacle(Kind.NOT_READY, name + " cannot start there: " + obstacle));
    }
    return service.runs() == Service.Runs.EVERYWHERE && !isUp(service)
        ? Optional.of(
            new Obstacle(Kind.NOT_READY, name + " should run everywhere, but is not healthy there"))
        : Optional.empty();
  }

  /**
   * Returns whether the node can serve the group without reading a new plan. A spec that the owner
   * cannot read must not stop what it serves under its former plan. The same holds for a node that
   * already runs a group which has no owner yet.
   */
  private boolean needsNoStartOrder() {
    Assignment now = assignment();
    Handover handover = now.phase().handoverUnderWay();
    boolean owns = node().equals(now.owner());
    boolean settled =
        owns
            && beat.boot().equals(now.ownerBoot())
            && restartsWhatFails()
            && (handover == null || now.isMovingAhead() || handover.cause().movesOnlyAddresses());
    List<Service> exclusive = group.exclusiveServices();
    boolean runs =
        exclusive.isEmpty()
            || exclusive.stream().anyMatch(s -> state(s).orElse(null) == State.RUNNING);
    return settled || (runs && (owns || now.isNew()));
  }

  /**
   * Returns whether the beacon would restart a failed service of the group. A beacon that restarts
   * without the plan has no start order, and leaves a crashed service down. A self-fenced one only
   * waits for its order to be confirmed.
   */
  private boolean restartsWhatFails() {
    return beat.beacon().isSelfFenced()
        || beat.group(group.name())
            .filter(g -> g.progress() != Progress.BACKUP && g.progress() != Progress.STOPPING)
            .isPresent();
  }

  private boolean has(RuntimeConstraint.Kind kind) {
    return RuntimeConstraints.has(record, kind, group.name(), node());
  }

  private Optional<State> state(Service service) {
    return beat.resource(service.name()).map(ResourceReport::state);
  }

  private Failures failures(Service service) {
    return record.node(node()).failures(service.name());
  }

  private Assignment assignment() {
    return record.group(group.name());
  }

  private String node() {
    return beat.node();
  }
}
