package dev.handoff.simulation.invariant;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.Hold;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.simulation.invariant.JournalState.Presence;
import dev.handoff.simulation.invariant.JournalState.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks invariant 11: once the faults have stopped, a group that has an eligible node becomes
 * active within a time limit. Its services must run on one live node, its addresses must point to
 * that node, and the journal must name that node as the owner.
 *
 * <p>A group is excused if the spec or an operator keeps it down, or if starting it could make a
 * service run twice. {@link #isAllowedToStayDown} lists these cases.
 *
 * <p>Unlike the other checkers, this class does not observe facts. The simulation calls it when
 * {@link TimeLimits#recoveryLimit} has passed. Violations are printed as {@code active-in-time}.
 */
public final class ActiveInTime {
  private final Ledger ledger;
  private final ClusterSpec spec;
  private final GroundTruth truth;
  private final Predicate<String> isAlive;
  private final Function<Address, Place> locateAddress;
  private final long nowNanos;
  private final List<String> violations = new ArrayList<>();

  private ActiveInTime(
      Ledger ledger,
      GroundTruth truth,
      Predicate<String> isAlive,
      Function<Address, Place> locateAddress,
      long nowNanos) {
    this.ledger = ledger;
    this.spec = ledger.spec();
    this.truth = truth;
    this.isAlive = isAlive;
    this.locateAddress = locateAddress;
    this.nowNanos = nowNanos;
  }

  /**
   * Returns a message for each violation in the cluster's current state.
   *
   * @param isAlive tests whether a node is up and will stay up
   * @param locateAddress returns where an address really points in the cloud
   * @param nowNanos the current virtual time
   */
  public static List<String> findViolations(
      GroundTruth truth,
      Predicate<String> isAlive,
      Function<Address, Place> locateAddress,
      long nowNanos) {
    Ledger ledger = truth.ledger();
    return ledger == null
        ? List.of("the cluster is gone")
        : new ActiveInTime(ledger, truth, isAlive, locateAddress, nowNanos).findViolations();
  }

  private List<String> findViolations() {
    if (nodeNames().anyMatch(isAlive)) {
      Hold hold = ledger.journal().clusterHold();
      if (hold != null) {
        violations.add("the cluster is held: " + hold.describe());
      }
      nodeNames().forEach(this::checkHealthyNodeIsOnline);
      spec.groups().forEach(this::checkGroup);
    }
    return violations;
  }

  /**
   * Returns whether a cluster that has recovered may still move a group for a legitimate reason.
   * That is the case if an operator's command will expire, a group is at its move limit, a live
   * node has not reached the state store yet, or the controller has not yet noticed that a node is
   * lost.
   */
  public static boolean mayStillChange(GroundTruth truth, Predicate<String> isAlive) {
    Ledger ledger = truth.ledger();
    return ledger != null
        && (ledger.intent().expiries().findAny().isPresent()
            || ledger.spec().groups().stream()
                .anyMatch(group ->
                    ledger.journal().group(group.name()).hold() instanceof Hold.MoveLimitReached)
            || ledger.spec().nodes().stream()
                .map(NodeSpec::name)
                .anyMatch(node ->
                    isAlive.test(node)
                        ? truth.node(node).isOutOfContact()
                        : ledger.journal().presence(node) == Presence.ONLINE));
  }

  private Stream<String> nodeNames() {
    return spec.nodes().stream().map(NodeSpec::name);
  }

  /**
   * Checks that a node which reaches the state store is online according to the journal. Otherwise
   * the controller could justify leaving groups down by treating healthy nodes as offline.
   */
  private void checkHealthyNodeIsOnline(String node) {
    Presence presence = ledger.journal().presence(node);
    if (!truth.node(node).isOutOfContact() && presence != Presence.ONLINE) {
      violations.add(node + " is in contact, but counts as " + presence);
    }
  }

  private void checkGroup(GroupSpec group) {
    if (ledger.intent().isInMaintenance()) {
      return;
    }
    JournalState.GroupState state = ledger.journal().group(group.name());
    String owner = state.owner();
    if (owner == null && state.stage() != Stage.NEW) {
      group.fallbackRoutes().stream()
          .filter(route -> !(locateAddress.apply(route) instanceof Place.AtFallback))
          .forEach(route ->
              violations.add(
                  route.name() + " is " + locateAddress.apply(route) + ", not at its gateway"));
    }
    List<String> eligibleNodes = nodeNames().filter(node -> isEligible(group, node)).toList();
    if (eligibleNodes.isEmpty() || isAllowedToStayDown(group, state, eligibleNodes)) {
      return;
    }
    String holdSuffix = state.hold() == null ? "" : "; held: " + state.hold().describe();
    if (owner == null
        || !(state.isServedBy(owner) || runsWithoutOptionalService(group, state, owner))) {
      violations.add(
          "%s is %s on %s, though %s may run it%s"
              .formatted(group.name(), state.stage(), owner, eligibleNodes, holdSuffix));
    } else if (!isAlive.test(owner)) {
      violations.add(group.name() + " is settled on " + owner + ", which is lost" + holdSuffix);
    } else {
      group.services().forEach(service -> checkService(group, service, owner));
      for (Address address : group.addresses()) {
        if (!new Place.AtNode(owner).equals(locateAddress.apply(address))
            && !mayStayAtGateway(address, group, owner)) {
          violations.add(
              address.name() + " is " + locateAddress.apply(address) + ", not at " + owner);
        }
      }
    }
  }

  /**
   * Returns whether a route is at its fallback gateway while a required service really fails on the
   * owner. For example, a monitor that has never passed restarts nothing, so the failure can last.
   */
  private boolean mayStayAtGateway(Address address, GroupSpec group, String owner) {
    return locateAddress.apply(address) instanceof Place.AtFallback
        && group.services().stream()
            .filter(service -> group.requiresResource(service.name()))
            .map(NodeGroundTruth::nameOnMachine)
            .anyMatch(truth.node(owner)::isFailing);
  }

  /**
   * Returns whether the journal says that the group runs only in part, and an optional service has
   * failed often enough on the owner to explain that.
   */
  private boolean runsWithoutOptionalService(
      GroupSpec group, JournalState.GroupState state, String owner) {
    return state.stage() == Stage.PARTLY_SERVED
        && group.services().stream()
            .anyMatch(service -> isOptionalAndAtThreshold(group, service, owner));
  }

  /**
   * Returns whether an optional service has reached its {@code migration-threshold} on the owner.
   * It then stays stopped, because moving the group for its sake would interrupt the clients.
   */
  private boolean isOptionalAndAtThreshold(GroupSpec group, Service service, String owner) {
    return group.isOptional(service.name())
        && truth.node(owner).isAtMigrationThreshold(group, service);
  }

  /** Returns whether a documented rule lets the group stay down although a node is eligible. */
  private boolean isAllowedToStayDown(
      GroupSpec group, JournalState.GroupState state, List<String> eligibleNodes) {
    String owner = state.owner();
    // A group keeps a lost owner if it can run nowhere else, so the journal alone does not show
    // whether it is served.
    boolean isServed = state.stage() == Stage.SERVED && owner != null && isAlive.test(owner);
    return isStoppedByOnFail(group)
        || (state.hold() instanceof Hold.StopFailed(String node)
            && mayStillRunGroup(group, node, eligibleNodes))
        || (owner != null
            && (isBlocked(group, owner) || newServiceAwaitsOtherNode(group, state, owner)))
        || (state.stage() == Stage.NEW && awaitsNodeWithAddress(group))
        || isColocatedWithStoppedGroup(group)
        || (!isServed && isOrderedAfterStoppedGroup(group));
  }

  /**
   * Returns whether a service with {@code on-fail: stop} has failed on any node. The group then
   * stays stopped until {@code handoff cleanup}.
   */
  private boolean isStoppedByOnFail(GroupSpec group) {
    return group.services().stream()
        .anyMatch(service ->
            nodeNames()
                .anyMatch(
                    node -> truth.node(node).hasOnFailAction(service, nowNanos, OnFail.STOP)));
  }

  /**
   * Returns whether a node whose stop has failed may really still be running the group. If so, the
   * controller is right to keep the group on hold until an operator acts.
   */
  private boolean mayStillRunGroup(GroupSpec group, String node, List<String> eligibleNodes) {
    return isBlocked(group, node)
        || (!isAlive.test(node)
            && eligibleNodes.stream()
                .anyMatch(candidate ->
                    PermittedDowntime.mayRunElsewhere(group, candidate, truth, nowNanos)));
  }

  /**
   * Returns whether the group's first start has to wait for the node that already has one of its
   * addresses. That node may be serving clients, so Handoff waits if the node's beacon has never
   * reported, or if a service with {@code runs: everywhere} fails to start there.
   */
  private boolean awaitsNodeWithAddress(GroupSpec group) {
    return group.addresses().stream()
        .anyMatch(address ->
            locateAddress.apply(address) instanceof Place.AtNode(String node)
                && (isAlive.test(node)
                    ? PermittedDowntime.delaysFirstStart(group, node, truth)
                    : ledger.journal().presence(node) == Presence.NEVER_SEEN));
  }

  /**
   * Returns whether the owner must keep a newly added service stopped, because another node may be
   * running that service and cannot confirm a stop. The other node is either lost, or blocked by
   * {@code on-fail: block}.
   */
  private boolean newServiceAwaitsOtherNode(
      GroupSpec group, JournalState.GroupState state, String owner) {
    return state.stage() != Stage.PARTLY_SERVED
        && truth
            .node(owner)
            .order(group.name())
            .filter(order -> !order.stopped().isEmpty())
            .isPresent()
        && nodeNames()
            .anyMatch(
                node -> !node.equals(owner) && (!isAlive.test(node) || isBlocked(group, node)));
  }

  /**
   * Returns whether the group is colocated with another group that has no owner. That lowers this
   * group's score on every node. As in Pacemaker, the group may then be placed where only some of
   * its resources can run.
   */
  private boolean isColocatedWithStoppedGroup(GroupSpec group) {
    return spec.constraints().stream()
        .anyMatch(constraint ->
            constraint instanceof Constraint.Colocation colocation
                && colocation.group().equals(group.name())
                && colocation.score().value() > 0
                && ledger.journal().group(colocation.with()).owner() == null);
  }

  /**
   * Returns whether a mandatory {@code order} constraint makes the group wait for another group
   * that is not running. The other group is checked separately, so its downtime is not overlooked.
   */
  private boolean isOrderedAfterStoppedGroup(GroupSpec group) {
    return spec.constraints().stream()
        .anyMatch(constraint ->
            constraint instanceof Constraint.Order order
                && order.mandatory()
                && order.then().equals(group.name())
                && !isRunning(spec.group(order.first()).orElseThrow()));
  }

  /**
   * Returns whether the group is settled on a live owner that is not blocked, and that runs all of
   * its services except those with {@code on-fail: ignore}.
   */
  private boolean isRunning(GroupSpec group) {
    JournalState.GroupState state = ledger.journal().group(group.name());
    String owner = state.owner();
    return owner != null
        && state.isServedBy(owner)
        && isAlive.test(owner)
        && !isBlocked(group, owner)
        && group.services().stream()
            .allMatch(service ->
                truth.node(owner).runs(NodeGroundTruth.nameOnMachine(service))
                    || service.monitors().stream()
                        .anyMatch(monitor -> monitor.onFail() == OnFail.IGNORE));
  }

  /**
   * Returns whether a service with {@code on-fail: block} has failed on the node. Handoff then
   * leaves the group as it is until {@code handoff cleanup}.
   */
  private boolean isBlocked(GroupSpec group, String node) {
    return truth.node(node).isBlocked(group, nowNanos);
  }

  private void checkService(GroupSpec group, Service service, String owner) {
    if (!truth.node(owner).runs(NodeGroundTruth.nameOnMachine(service))
        && !mayStayStopped(service, owner)
        && !isOptionalAndAtThreshold(group, service, owner)) {
      violations.add(service.name() + " does not run on " + owner);
    }
    if (service.runs() == Service.Runs.ACTIVE) {
      nodeNames()
          .filter(node -> !node.equals(owner) && isAlive.test(node))
          .filter(node ->
              truth.node(node).runs(NodeGroundTruth.nameOnMachine(service))
                  && !isBlocked(group, node))
          .forEach(node -> violations.add(service.name() + " runs on " + node + " as well"));
    }
  }

  /**
   * Returns whether the spec allows a service to stay stopped on the owner. That is the case if the
   * service has failed there, and either the spec has {@code when-all-fail: stop} or one of the
   * service's monitors has an {@code on-fail} action other than {@code restart}.
   */
  private boolean mayStayStopped(Service service, String owner) {
    return (!spec.keepsTrying() && truth.node(owner).hasFailCount(service, nowNanos))
        || (truth.node(owner).hasRealFailureCause(service)
            && service.monitors().stream().anyMatch(monitor -> monitor.onFail() != OnFail.RESTART));
  }

  private boolean isEligible(GroupSpec group, String name) {
    NodeGroundTruth node = truth.node(name);
    boolean hasFailedOnNode =
        ledger.mayBeExcludedByFailedStart(group, name, truth, nowNanos)
            || group.services().stream().anyMatch(service -> node.hasFailCount(service, nowNanos));
    return isAlive.test(name)
        && !node.isOutOfContact()
        && (spec.followedBy(group.name()).isEmpty() || node.electedPrimary().isTrue())
        && !ledger.intent().possiblyExcludes(group.name(), name)
        && !node.isOnStandbyAfterFailure(spec, nowNanos)
        && !isBlocked(group, name)
        && (!hasFailedOnNode || spec.keepsTrying())
        && group.services().stream()
            .filter(service -> service.runs() == Service.Runs.EVERYWHERE)
            .allMatch(service -> node.runs(NodeGroundTruth.nameOnMachine(service)));
  }
}
