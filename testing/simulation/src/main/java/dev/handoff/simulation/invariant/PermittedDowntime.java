package dev.handoff.simulation.invariant;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the spec lets a group stay down although a node could serve it. {@link
 * FailoverAndAlertInTime} and {@link ActiveInTime} use it.
 *
 * <p>There are two such cases. Another node may still be running the group ({@link
 * Excuse#MAY_RUN_ELSEWHERE}), or a setting or constraint keeps the group down ({@link
 * Excuse#KEPT_DOWN}). Each case requires a cause that is really present on the machines at this
 * moment, and that affects this group.
 */
final class PermittedDowntime {

  /**
   * The number of heartbeat intervals that the beacons on a peer link need to learn of each other.
   * They get another ten seconds on top of that.
   */
  private static final int PEER_DISCOVERY_BEATS = 6;

  private final Predicate<String> hasWaitingClient;

  /**
   * Creates the rules for one cluster.
   *
   * @param hasWaitingClient tests whether a client of the named group is currently getting no
   *     answer
   */
  PermittedDowntime(Predicate<String> hasWaitingClient) {
    this.hasWaitingClient = hasWaitingClient;
  }

  /**
   * Returns the excuse that lets the group stay off a node that could serve it, or null if the
   * group must move there.
   */
  @Nullable Excuse findExcuse(
      GroupSpec group, String availableNode, GroundTruth truth, long nowNanos) {
    if (mayRunElsewhere(group, availableNode, truth, nowNanos)) {
      return Excuse.MAY_RUN_ELSEWHERE;
    }
    boolean keptDown =
        awaitsCleanup(group, availableNode, truth)
            || isExcludedByFailedStart(group, availableNode, truth, nowNanos)
            || currentSpec(truth).constraints().stream()
                .anyMatch(constraint ->
                    constraintKeepsGroupOff(constraint, group, availableNode, truth, nowNanos));
    return keptDown ? Excuse.KEPT_DOWN : null;
  }

  /**
   * Returns whether the group has to wait because another node may still be running it. This
   * applies only if a spec has promised that no service runs twice, and the current spec has no
   * fencing. With fencing, the controller can power off the other node instead of waiting.
   *
   * <p>A node whose heartbeats arrive can report that it has stopped, so it excuses the wait only
   * if it really cannot stop the group.
   */
  static boolean mayRunElsewhere(
      GroupSpec group, String availableNode, GroundTruth truth, long nowNanos) {
    ClusterSpec spec = currentSpec(truth);
    if (spec.fence() != Fencing.NONE
        || !truth.hasPromisedNoSplitBrain()
        || !spec.needsFencing(group)) {
      return false;
    }
    boolean selfFences = spec.selfFencing().action() != SelfFencing.Action.IGNORE;
    return truth.machines().stream()
        .filter(name -> !name.equals(availableNode))
        .map(truth::node)
        .anyMatch(node -> {
          boolean unreachable =
              nowNanos - node.lastBeatStoredNanos() > spec.beat().timeout().toNanos();
          return (unreachable && mayNotSelfFence(node, truth))
              || (selfFences && cannotConfirmStop(node, group))
              || (selfFences
                  && unreachable
                  && cannotConfirmLeaseExpiry(truth.node(availableNode), node, spec));
        });
  }

  /**
   * Returns whether the group's first start has to wait for the node that has the group's address.
   * That is the case if the node is powered on, but fails to start a service with {@code runs:
   * everywhere}. The reason could be a server that already runs there outside its unit and serves
   * clients, so Handoff waits until an operator excludes the node.
   */
  static boolean delaysFirstStart(GroupSpec group, String nodeWithAddress, GroundTruth truth) {
    Ledger ledger = truth.ledger();
    NodeGroundTruth node = truth.node(nodeWithAddress);
    return ledger != null
        && ledger.journal().group(group.name()).stage() == JournalState.Stage.NEW
        && !ledger.intent().possiblyExcludes(group.name(), nodeWithAddress)
        && !node.poweredOff().isTrue()
        && group.servicesStartedEverywhere().stream()
            .map(NodeGroundTruth::nameOnMachine)
            .anyMatch(service -> node.isFailing(service));
  }

  /**
   * Returns whether the node cannot stop one of the group's exclusive services, or cannot confirm
   * that it has stopped it.
   */
  private static boolean cannotConfirmStop(NodeGroundTruth node, GroupSpec group) {
    boolean isUnkillableOrOutOfContact =
        node.anythingUnkillable().isTrue() || node.isOutOfContact();
    return group.exclusiveServices().stream()
        .map(NodeGroundTruth::nameOnMachine)
        .anyMatch(service ->
            node.wasRunningAtShutdown(service)
                || (isUnkillableOrOutOfContact && node.runs(service))
                || (node.isUnkillable(service)
                    && node.servicesNotKnownStopped().contains(service)));
  }

  /**
   * Returns whether the controller cannot rely on an unreachable node to self-fence. Either the
   * node's plan lacks the spec's self-fencing, or the plans have changed too recently for the node
   * to have confirmed its new plan before it became unreachable.
   */
  private static boolean mayNotSelfFence(NodeGroundTruth node, GroundTruth truth) {
    return !node.selfFencesAsRequiredBy(currentSpec(truth))
        || truth.plansChangedAtNanos()
            >= node.lastBeatStoredNanos() - GroundTruth.MAX_CONTROLLER_LAG.toNanos();
  }

  /**
   * Returns whether {@code peer} is unable to confirm that the unreachable node has stopped. With a
   * peer link, a node that has lost the state store keeps serving for as long as its peers renew
   * its permission to do so (the lease). The controller therefore waits for a peer to report that
   * the lease has expired. Only a peer that the unreachable node knows can report that. The node
   * learns of its peers from its orders, so the peer's beacon must have been running for some time
   * before the node last read them.
   */
  private static boolean cannotConfirmLeaseExpiry(
      NodeGroundTruth peer, NodeGroundTruth unreachable, ClusterSpec spec) {
    Duration discoveryTime =
        spec.beat().interval().multipliedBy(PEER_DISCOVERY_BEATS).plusSeconds(10);
    return spec.beat().link() != null
        && !peer.hasBeaconRunContinuouslySince(
            unreachable.ordersLastReadNanos() - discoveryTime.toNanos());
  }

  /**
   * Returns whether a failed start excludes the node under {@code when-all-fail: stop}. This
   * includes a start that missed its deadline only because self-fencing delayed it.
   */
  private static boolean isExcludedByFailedStart(
      GroupSpec group, String node, GroundTruth truth, long nowNanos) {
    Ledger ledger = Objects.requireNonNull(truth.ledger());
    return !ledger.spec().keepsTrying()
        && ledger.mayBeExcludedByFailedStart(group, node, truth, nowNanos);
  }

  /**
   * Returns whether a service failure keeps the group off the node until {@code handoff cleanup},
   * because of {@code on-fail} or {@code when-all-fail: stop}.
   */
  private static boolean awaitsCleanup(GroupSpec group, String node, GroundTruth truth) {
    return currentSpec(truth).groups().stream()
        .flatMap(anyGroup -> anyGroup.services().stream())
        .anyMatch(service -> failureKeepsGroupOff(service, group, node, truth));
  }

  private static boolean failureKeepsGroupOff(
      Service service, GroupSpec group, String node, GroundTruth truth) {
    boolean belongsToGroup = group.resource(service.name()).isPresent();
    boolean hasFailedOnNode = hasUnclearedFailure(service, node, truth);
    return (belongsToGroup && hasFailedOnNode && !currentSpec(truth).keepsTrying())
        || service.monitors().stream()
            .anyMatch(monitor ->
                switch (monitor.onFail()) {
                  case STOP, BLOCK ->
                      belongsToGroup
                          && truth.machines().stream()
                              .anyMatch(machine -> hasUnclearedFailure(service, machine, truth));
                  case STANDBY -> hasFailedOnNode;
                  case RESTART, IGNORE -> false;
                });
  }

  /**
   * Returns whether an order or colocation constraint keeps the group off the node, given the
   * current state of the constraint's other group.
   */
  private boolean constraintKeepsGroupOff(
      Constraint constraint, GroupSpec group, String node, GroundTruth truth, long nowNanos) {
    ClusterSpec spec = currentSpec(truth);
    return switch (constraint) {
      case Constraint.Order order when order.mandatory() && order.then().equals(group.name()) ->
          isDown(spec.group(order.first()).orElseThrow(), truth, nowNanos);
      // With a symmetrical order, this group cannot move until the group that depends on it has
      // stopped. It has to wait if that stop is impossible or cannot be confirmed.
      case Constraint.Order order
          when order.mandatory() && order.isSymmetrical() && order.first().equals(group.name()) -> {
        GroupSpec dependent = spec.group(order.then()).orElseThrow();
        yield mayRunElsewhere(dependent, node, truth, nowNanos)
            || truth.machines().stream()
                .anyMatch(machine ->
                    cannotConfirmStop(truth.node(machine), dependent)
                        || isBlocked(dependent, machine, truth));
      }
      case Constraint.Colocation colocation when colocation.group().equals(group.name()) -> {
        GroupSpec primary = spec.group(colocation.with()).orElseThrow();
        boolean primaryRunsOnNode = nodesServing(primary, truth).anyMatch(node::equals);
        if (colocation.score().isInfinity()) {
          yield !primaryRunsOnNode;
        }
        yield colocation.score().isMinusInfinity()
            ? primaryRunsOnNode
            : colocation.score().value() > 0 && isDown(primary, truth, nowNanos);
      }
      default -> false;
    };
  }

  /**
   * Returns whether the service has really failed on the node, the journal has reported the
   * failure, and no cleanup or reboot has cleared it.
   */
  static boolean hasUnclearedFailure(Service service, String node, GroundTruth truth) {
    Ledger ledger = Objects.requireNonNull(truth.ledger());
    return truth.node(node).hasEverFailed(NodeGroundTruth.nameOnMachine(service))
        && ledger
            .unclearedFailures(node, truth)
            .anyMatch(failure ->
                JournalState.namesResourceOrItsGroup(
                    failure.target(), service.name(), ledger.spec()));
  }

  private static boolean isBlocked(GroupSpec group, String node, GroundTruth truth) {
    return group.services().stream()
        .filter(service ->
            service.monitors().stream().anyMatch(monitor -> monitor.onFail() == OnFail.BLOCK))
        .anyMatch(service -> hasUnclearedFailure(service, node, truth));
  }

  /**
   * Returns whether a group that another group depends on is down, or is itself waiting for an
   * earlier group. Using that as an excuse hides nothing, because this group's own downtime is
   * checked separately.
   */
  private boolean isDown(GroupSpec group, GroundTruth truth, long nowNanos) {
    return hasWaitingClient.test(group.name())
        || nodesServing(group, truth).findAny().isEmpty()
        || currentSpec(truth).constraints().stream()
            .filter(constraint ->
                constraint instanceof Constraint.Order order && order.then().equals(group.name()))
            .anyMatch(order -> constraintKeepsGroupOff(order, group, "", truth, nowNanos));
  }

  /**
   * Returns the healthy nodes that run all of the group's services, and that are allowed to keep
   * the group.
   */
  private static Stream<String> nodesServing(GroupSpec group, GroundTruth truth) {
    OperatorIntent intent = Objects.requireNonNull(truth.intent());
    return truth.machines().stream()
        .filter(name -> !intent.possiblyExcludes(group.name(), name))
        .filter(name -> !awaitsCleanup(group, name, truth))
        .filter(name -> {
          NodeGroundTruth node = truth.node(name);
          return !node.isOutOfContact()
              && !node.anyFault().isTrue()
              && group.services().stream()
                  .map(NodeGroundTruth::nameOnMachine)
                  .allMatch(
                      service -> node.fullyStarted(service).isTrue() && !node.isFailing(service));
        });
  }

  private static ClusterSpec currentSpec(GroundTruth truth) {
    return Objects.requireNonNull(truth.intent()).spec();
  }
}
