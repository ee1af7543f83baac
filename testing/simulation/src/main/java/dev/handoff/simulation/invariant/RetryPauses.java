package dev.handoff.simulation.invariant;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells {@link FailoverAndAlertInTime} whether a node that has failed before may still be passed
 * over while the group's owner is failing ({@link Excuse#RETRY_PAUSE}).
 *
 * <p>Handoff tries such a node again in an <em>attempt</em>, and the pause between attempts grows
 * from 3 to 30 minutes. See "When is a failed node tried again?" in docs/handbook/moves.md. This
 * class computes the pause from the moves and attempts in the journal. It ignores the due time that
 * the controller announces, because that time could be wrong.
 */
final class RetryPauses {

  /**
   * How long a failing owner gets to recover by itself before the first attempt on another node.
   */
  private static final Duration OWNER_RECOVERY_TIME = Duration.ofSeconds(50);

  private static final Duration FIRST_PAUSE = Duration.ofMinutes(3);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(30);

  /**
   * How long a group must have been served, with no critical alert open, before the controller has
   * certainly reset the pause. The controller requires one minute, and may notice only at its next
   * scheduled evaluation.
   */
  private static final Duration PAUSE_RESET_TIME =
      Duration.ofMinutes(1).plus(TimeLimits.SCHEDULE_INTERVAL);

  private static final long NEVER = Long.MIN_VALUE / 2;

  /**
   * The state of one group's current or latest outage, from the journal and the clients' requests.
   */
  private static final class Outage {
    long beganNanos = NEVER;
    long lastUnansweredNanos = NEVER;

    /**
     * When the owner's time to recover last began: when clients stopped being served, or when
     * maintenance mode ended.
     */
    long failingSinceNanos = NEVER;

    /**
     * When the group's last automatic move or attempt began, even if that was in an earlier outage.
     */
    long lastMoveNanos = NEVER;

    /**
     * The target of the group's latest handover. Another handover to the same node is a restart,
     * and does not count as a move.
     */
    @Nullable String lastTarget;

    final List<Long> attemptTimesNanos = new ArrayList<>();

    /** For each node, when the group last failed there in any way. */
    final Map<String, Long> lastFailureNanosByNode = new HashMap<>();

    /**
     * The nodes that have failed a probation, an outside check or an address move, and have not
     * served the group since.
     */
    final Set<String> nodesThatFailedTakeover = new HashSet<>();

    Duration computePause() {
      Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(attemptTimesNanos.size(), 4));
      return pause.compareTo(MAX_PAUSE) < 0 ? pause : MAX_PAUSE;
    }
  }

  private final Map<String, Outage> outages = new HashMap<>();
  private final Set<String> unservedAddresses = new HashSet<>();
  private final Predicate<String> hasOpenCriticalAlert;

  /**
   * Creates a tracker that knows of no outage yet.
   *
   * @param hasOpenCriticalAlert tests whether a critical alert about the named group is currently
   *     open
   */
  RetryPauses(Predicate<String> hasOpenCriticalAlert) {
    this.hasOpenCriticalAlert = hasOpenCriticalAlert;
  }

  void observe(Fact fact, GroundTruth truth, long nowNanos) {
    Ledger ledger = truth.ledger();
    if (fact instanceof Fact.RequestUnanswered request) {
      recordUnansweredRequest(request, nowNanos);
    } else if (fact instanceof Fact.OutageEnded ended) {
      unservedAddresses.remove(ended.address());
    } else if (fact instanceof Fact.Committed commit && ledger != null) {
      commit.events().forEach(event -> applyJournalEntry(event, ledger, nowNanos));
    }
  }

  private void recordUnansweredRequest(Fact.RequestUnanswered request, long nowNanos) {
    String group = request.group();
    Outage outage = outageOf(group);
    long servedForNanos = nowNanos - outage.lastUnansweredNanos;
    if (unservedAddresses.add(request.address())) {
      outage.failingSinceNanos = nowNanos;
    }
    if (outage.beganNanos == NEVER
        || (servedForNanos > PAUSE_RESET_TIME.toNanos() && !hasOpenCriticalAlert.test(group))) {
      outage.beganNanos = nowNanos;
      outage.attemptTimesNanos.clear();
    }
    outage.lastUnansweredNanos = nowNanos;
  }

  private void applyJournalEntry(ClusterEvent event, Ledger ledger, long nowNanos) {
    switch (event) {
      case ClusterEvent.RetryBegun retry -> {
        outageOf(retry.group()).attemptTimesNanos.add(nowNanos);
        outageOf(retry.group()).lastMoveNanos = nowNanos;
      }
      case ClusterEvent.HandoverBegun begun -> recordHandover(begun, nowNanos);
      case ClusterEvent.FallbackEnded fallbackEnd ->
          outageOf(fallbackEnd.group()).lastMoveNanos = nowNanos;
      case ClusterEvent.OwnerChanged ownerChange ->
          outageOf(ownerChange.group()).nodesThatFailedTakeover.remove(ownerChange.to());
      case ClusterEvent.StartFailed failed ->
          outageOf(failed.group()).lastFailureNanosByNode.put(failed.node(), nowNanos);
      case ClusterEvent.ResourceFailed failed ->
          outageOf(ledger.intent().groupOf(failed.resource()))
              .lastFailureNanosByNode
              .put(failed.node(), nowNanos);
      case ClusterEvent.AddressMoveRefused(String group, _, String to, _) when to != null ->
          recordFailedTakeover(group, to, nowNanos);
      case ClusterEvent.OperatorActed(OperatorCommand.Cleanup(String target, String node), _) ->
          outageOf(ledger.intent().groupOf(target))
              .nodesThatFailedTakeover
              .removeIf(failedNode -> node == null || node.equals(failedNode));
      case ClusterEvent.OperatorActed(OperatorCommand.Maintenance(boolean on, _), _) when !on ->
          outages.values().forEach(outage -> outage.failingSinceNanos = nowNanos);
      default -> {}
    }
  }

  private void recordHandover(ClusterEvent.HandoverBegun begun, long nowNanos) {
    Cause cause = begun.cause();
    boolean isRequestedByOperator =
        cause instanceof Cause.Operator || cause instanceof Cause.NodeStandby;
    Outage outage = outageOf(begun.group());
    if (begun.to() != null && !begun.to().equals(outage.lastTarget)) {
      outage.lastTarget = begun.to();
      outage.lastMoveNanos = isRequestedByOperator ? outage.lastMoveNanos : nowNanos;
    }
    String failedNode = findFailedNode(cause);
    if (failedNode != null) {
      recordFailedTakeover(begun.group(), failedNode, nowNanos);
    }
  }

  private static @Nullable String findFailedNode(Cause cause) {
    return switch (cause) {
      case Cause.OutsideCheckFailed(String node) -> node;
      case Cause.TakeoverFailed(String node, _, _) -> node;
      case Cause.MoveFailed(String to) -> to;
      case Cause.Cancelled(String to, _) -> to;
      default -> null;
    };
  }

  private void recordFailedTakeover(String group, String node, long nowNanos) {
    outageOf(group).nodesThatFailedTakeover.add(node);
    outageOf(group).lastFailureNanosByNode.put(node, nowNanos);
  }

  /**
   * Returns whether a past failure of {@code availableNode} still justifies keeping the group off
   * that node. That is so while the owner has time to recover, during the pause between attempts,
   * and while a slow start on the owner must not be interrupted.
   *
   * <p>It is never so if the owner is offline, or if there have been as many attempts as nodes
   * since this node became available, because one of those attempts should have tried it.
   *
   * @param availableSinceNanos since when the node has been able to serve the group
   */
  boolean mayWaitForNextAttempt(
      GroupSpec group,
      String availableNode,
      long availableSinceNanos,
      GroundTruth truth,
      long nowNanos) {
    Ledger ledger = Objects.requireNonNull(truth.ledger());
    Outage outage = outageOf(group.name());
    String owner = ledger.journal().group(group.name()).owner();
    long attempts =
        outage.attemptTimesNanos.stream().filter(nanos -> nanos > availableSinceNanos).count();
    if (owner == null
        || owner.equals(availableNode)
        || ledger.journal().presence(owner) != JournalState.Presence.ONLINE
        || attempts >= ledger.spec().nodes().size()
        || !hasPastFailure(group, availableNode, truth, nowNanos)) {
      return false;
    }
    return nowNanos - outage.failingSinceNanos < OWNER_RECOVERY_TIME.toNanos()
        || nowNanos - outage.lastMoveNanos < outage.computePause().toNanos()
        || (outage.lastFailureNanosByNode.getOrDefault(availableNode, NEVER) >= outage.beganNanos
            && isStarting(group, truth.node(owner)));
  }

  /**
   * Returns whether an earlier failure on the node counts against the group. Failures of colocated
   * groups count too, because those groups move together.
   */
  private boolean hasPastFailure(GroupSpec group, String node, GroundTruth truth, long nowNanos) {
    Ledger ledger = Objects.requireNonNull(truth.ledger());
    long sinceNanos = outageOf(group.name()).beganNanos;
    return ledger.spec().colocatedWith(Set.of(group.name())).stream()
        .flatMap(name -> ledger.spec().group(name).stream())
        .anyMatch(colocated ->
            outageOf(colocated.name()).nodesThatFailedTakeover.contains(node)
                || ledger.mayBeExcludedByFailedStart(colocated, node, truth, sinceNanos)
                || colocated.services().stream()
                    .anyMatch(service ->
                        truth.node(node).hasFailCount(service, nowNanos)
                            && ledger
                                .unclearedFailures(node, truth)
                                .anyMatch(failure ->
                                    failure.excludesNode()
                                        && failure.target().equals(service.name()))));
  }

  private static boolean isStarting(GroupSpec group, NodeGroundTruth node) {
    return group.services().stream()
        .map(NodeGroundTruth::nameOnMachine)
        .anyMatch(service -> node.runs(service) && !node.fullyStarted(service).isTrue());
  }

  private Outage outageOf(String group) {
    return outages.computeIfAbsent(group, _ -> new Outage());
  }
}
