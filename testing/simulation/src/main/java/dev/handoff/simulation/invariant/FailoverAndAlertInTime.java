package dev.handoff.simulation.invariant;

import dev.handoff.events.Alert;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks invariant 15: even while faults last, a client is served if any node can serve it, and
 * otherwise a person is alerted. This extends the promises "Served" and "Told" to all combinations
 * of faults. At every unanswered request, the checker enforces two limits:
 *
 * <ul>
 *   <li>If a node is <em>available</em>, the group must be served within {@link
 *       TimeLimits#failoverLimit}. An available node is healthy, reaches the state store, and is
 *       not excluded by an operator.
 *   <li>Whatever keeps the group down, a critical alert must be open within {@link
 *       TimeLimits#alertLimit}.
 * </ul>
 *
 * <p>Neither limit runs while no monitor can detect the failure, while an operator keeps the group
 * down, while the controller cannot work, or while a new check is unproven ({@link
 * Excuse#UNPROVEN_CHECK}). Six more excuses allow the downtime but still require the alert, because
 * Handoff waits on purpose: {@link Excuse#MAY_RUN_ELSEWHERE}, {@link Excuse#KEPT_DOWN}, {@link
 * Excuse#RESTART_BACKOFF}, {@link Excuse#RETRY_PAUSE}, {@link Excuse#HELD_BY_SCORE} and {@link
 * Excuse#ONLY_ALERTS}. When such a reason ends, the limit starts again. After a retry pause, it
 * allows the timeouts of only one node.
 *
 * <p>Only the alert is required while the cloud's API fails, and after a restore of the record
 * until an operator has applied the spec again. Both limits are checked only under the initial
 * spec. Violations are printed as {@code served-during-faults}.
 */
final class FailoverAndAlertInTime implements Invariant {

  /** The state of an ongoing outage of one address. */
  private static final class Outage {
    final String group;

    /**
     * For each node that could serve the group, since when it has been able to without
     * interruption.
     */
    final Map<String, Long> availableSinceNanos = new HashMap<>();

    /**
     * For each available node, the last time at which an excuse allowed the group to stay off that
     * node. The failover limit is measured from then.
     */
    final Map<String, Long> lastExcusedNanos = new HashMap<>();

    /**
     * The last time at which Handoff could not detect the failure, or was not supposed to act on
     * it.
     */
    long lastUnableToActNanos;

    /** The last time at which an alert about this outage was open. */
    long lastAlertOpenNanos;

    /** Whether an excuse has been counted for this outage. Each outage counts at most once. */
    boolean isExcuseCounted;

    /**
     * The slowest heartbeat settings that a node with the address may have followed during the
     * outage. An unreachable node may have applied any plan since its last heartbeat, so the
     * controller must wait for the longest timeout of those plans.
     */
    BeatSpec slowestBeatSettings;

    private @Nullable OutageLimits limits;

    Outage(String group, BeatSpec slowestBeatSettings) {
      this.group = group;
      this.slowestBeatSettings = slowestBeatSettings;
    }

    void includeBeatSettings(BeatSpec other) {
      slowestBeatSettings =
          other.timeout().compareTo(slowestBeatSettings.timeout()) > 0
              ? other
              : slowestBeatSettings;
    }

    OutageLimits findTimeLimits(ClusterSpec spec, GroupSpec group) {
      if (limits == null
          || !limits.spec().equals(spec)
          || !limits.slowestBeatSettings().equals(slowestBeatSettings)) {
        ClusterSpec specWithSlowestBeat =
            slowestBeatSettings.equals(spec.beat()) ? spec : spec.withBeat(slowestBeatSettings);
        limits =
            new OutageLimits(
                spec,
                slowestBeatSettings,
                TimeLimits.alertLimit(specWithSlowestBeat, group),
                TimeLimits.failoverLimit(specWithSlowestBeat, group));
      }
      return limits;
    }
  }

  /**
   * The time limits of an outage, together with the spec and the heartbeat settings from which they
   * were computed. The limits are needed at every unanswered request, so they are computed again
   * only if the spec or the settings change.
   */
  private record OutageLimits(
      ClusterSpec spec, BeatSpec slowestBeatSettings, Duration alert, Duration failover) {}

  private final Map<String, Outage> outageByAddress = new HashMap<>();
  private final OpenAlerts criticalAlerts = new OpenAlerts(OpenAlerts::isCritical);
  private final OpenAlerts probeAlerts = new OpenAlerts(FailoverAndAlertInTime::isAboutProbe);
  private final OpenAlerts unprovenCheckAlerts =
      new OpenAlerts(alert -> alert.text().contains("is unproven"));
  private final OutsideCheckExpectations outsideCheck = new OutsideCheckExpectations();
  private final RetryPauses retryPauses = new RetryPauses(criticalAlerts::hasAnyAbout);
  private final ControllerDisruptions disruptions = new ControllerDisruptions();
  private final PermittedDowntime permittedDowntime =
      new PermittedDowntime(group ->
          outageByAddress.values().stream().anyMatch(outage -> outage.group.equals(group)));

  /**
   * When each service that has failed before was last started on each node. The key is the start
   * fact, which is equal for all starts of one service on one node.
   */
  private final Map<Fact.ServiceChanged, Long> lastRestartNanos = new HashMap<>();

  private long lastEvaluationNanos;
  private long lastEvaluationEndNanos;

  /**
   * When a request last went unanswered under a spec other than the initial one. The limits are
   * measured only under the initial spec, so they cannot start before this time.
   */
  private long lastOutageUnderOtherSpecNanos;

  /** When the record was last restored from a backup. */
  private long recordRestoredNanos;

  /**
   * When an operator applied the spec again after the last restore, or {@code Long.MAX_VALUE} if
   * that has not happened yet. No failover is promised between the restore and that moment.
   */
  private long specReappliedNanos;

  @Override
  public String name() {
    return "served-during-faults";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    long nowNanos = violations.nowNanos();
    disruptions.observe(fact, nowNanos);
    outsideCheck.observe(fact, truth, nowNanos);
    retryPauses.observe(fact, truth, nowNanos);
    switch (fact) {
      case Fact.Received received ->
          List.of(criticalAlerts, probeAlerts, unprovenCheckAlerts)
              .forEach(open -> open.receive(received.alert()));
      case Fact.FunctionBegan _ -> lastEvaluationNanos = nowNanos;
      case Fact.FunctionEnded _ -> lastEvaluationEndNanos = nowNanos;
      case Fact.ServiceChanged start
          when start.running() && truth.node(start.node()).hasRealFailureCause(start.service()) ->
          lastRestartNanos.put(start, nowNanos);
      case Fact.RecordRestored _ -> {
        recordRestoredNanos = nowNanos;
        specReappliedNanos = Long.MAX_VALUE;
      }
      case Fact.CommandSucceeded(_, _, OperatorCommand.Apply _, long sentNanos)
          when sentNanos >= recordRestoredNanos ->
          specReappliedNanos = Math.min(specReappliedNanos, nowNanos);
      case Fact.OutageEnded ended -> outageByAddress.remove(ended.address());
      case Fact.RequestUnanswered request -> checkUnansweredRequest(request, truth, violations);
      default -> {}
    }
  }

  private void checkUnansweredRequest(
      Fact.RequestUnanswered request, GroundTruth truth, Violations violations) {
    OperatorIntent intent = Objects.requireNonNull(truth.intent());
    if (!truth.isInitialSpec(intent.spec())) {
      outageByAddress.remove(request.address());
      lastOutageUnderOtherSpecNanos = violations.nowNanos();
      return;
    }
    GroupSpec group = intent.spec().group(request.group()).orElseThrow();
    long nowNanos = violations.nowNanos();
    Outage outage =
        outageByAddress.computeIfAbsent(
            request.address(), _ -> new Outage(group.name(), intent.spec().beat()));
    if (request.node() != null) {
      long lastBeatNanos = truth.node(request.node()).lastBeatStoredNanos();
      truth.beatSettingsSince(request.node(), lastBeatNanos).forEach(outage::includeBeatSettings);
    }
    OutageLimits limits = outage.findTimeLimits(intent.spec(), group);
    boolean lacksGateway = GatewayRules.lacksRequiredGateway(group, request.node(), truth);
    boolean isDroppedByFirewall = request.trafficDropped() && !lacksGateway;
    boolean isUndetectable =
        request.undetectable()
            || (isDroppedByFirewall && !outsideCheck.canDetectOutage(request, truth));
    if (isUndetectable
        || isKeptDownByOperator(intent, group)
        || isControllerAwaitingAlarm(truth, nowNanos)) {
      outage.lastUnableToActNanos = nowNanos;
    }
    if (hasUnprovenCheck(request, group, truth)) {
      outage.lastUnableToActNanos = nowNanos;
      countExcuseOnce(outage, Excuse.UNPROVEN_CHECK, violations);
    }
    outage.lastUnableToActNanos =
        Math.max(outage.lastUnableToActNanos, truth.lastDriftNanos(request.address()));
    if (criticalAlerts.hasAnyAbout(group.name())
        || (lacksGateway && probeAlerts.hasAnyAbout(group.name()))) {
      outage.lastAlertOpenNanos = nowNanos;
    }
    long detectableSinceNanos =
        Math.max(
            Math.max(request.outageBeganNanos(), lastOutageUnderOtherSpecNanos),
            outage.lastUnableToActNanos);
    if (intent.spec().topic() != null) {
      checkAlertLimit(request, outage, limits.alert(), detectableSinceNanos, truth, violations);
    }
    checkFailoverLimit(request, outage, limits.failover(), detectableSinceNanos, truth, violations);
  }

  /** Reports a violation if a detectable outage has had no open alert for longer than the limit. */
  private void checkAlertLimit(
      Fact.RequestUnanswered request,
      Outage outage,
      Duration limit,
      long detectableSinceNanos,
      GroundTruth truth,
      Violations violations) {
    long unreportedSinceNanos =
        Math.max(
            Math.max(detectableSinceNanos, outage.lastAlertOpenNanos),
            disruptions.alertsDelayedUntilNanos());
    Duration unreportedFor = Duration.ofNanos(violations.nowNanos() - unreportedSinceNanos);
    long dueNanos = unreportedSinceNanos + limit.toNanos();
    if (unreportedFor.compareTo(limit) > 0
        && !hasNoNodeInvokedControllerSince(dueNanos, truth, violations.nowNanos())) {
      violations.report(
          "%s is not served, and for %s no critical alert has said so"
              .formatted(request.address(), unreportedFor));
    }
  }

  /**
   * Reports a violation if the controller could have moved the group to an available node for
   * longer than the limit, and had no excuse during that time.
   */
  private void checkFailoverLimit(
      Fact.RequestUnanswered request,
      Outage outage,
      Duration usualLimit,
      long detectableSinceNanos,
      GroundTruth truth,
      Violations violations) {
    long nowNanos = violations.nowNanos();
    ClusterSpec spec = Objects.requireNonNull(truth.intent()).spec();
    GroupSpec group = spec.group(request.group()).orElseThrow();
    Duration limit =
        disruptions.wasCloudSlowSince(request.outageBeganNanos())
            ? usualLimit.plus(TimeLimits.SLOW_CLOUD_ALLOWANCE)
            : usualLimit;
    long controllerAbleSinceNanos =
        Math.max(
            detectableSinceNanos,
            Math.max(disruptions.handoversBlockedUntilNanos(), specReappliedNanos));
    outage.availableSinceNanos.keySet().retainAll(request.availableNodes());
    for (String availableNode : request.availableNodes()) {
      long availableSinceNanos =
          outage.availableSinceNanos.computeIfAbsent(availableNode, _ -> nowNanos);
      long failoverPossibleForNanos =
          nowNanos - Math.max(controllerAbleSinceNanos, availableSinceNanos);
      boolean isOverdue = failoverPossibleForNanos > limit.toNanos();
      Excuse excuse =
          findExcuse(
              request,
              group,
              availableNode,
              availableSinceNanos,
              failoverPossibleForNanos,
              truth,
              nowNanos);
      if (excuse != null) {
        outage.lastExcusedNanos.merge(
            availableNode, nowNanos - limitAlreadyUsedNanos(excuse, spec, group), Math::max);
        if (isOverdue) {
          countExcuseOnce(outage, excuse, violations);
        }
      } else if (isOverdue
          && nowNanos - outage.lastExcusedNanos.getOrDefault(availableNode, 0L) > limit.toNanos()) {
        violations.report(
            "%s is not served, although %s could have served it for more than %s"
                .formatted(group.name(), availableNode, limit));
      }
    }
  }

  /**
   * Returns the excuse for not moving the group to an available node now, or null if there is none.
   */
  private @Nullable Excuse findExcuse(
      Fact.RequestUnanswered request,
      GroupSpec group,
      String availableNode,
      long availableSinceNanos,
      long failoverPossibleForNanos,
      GroundTruth truth,
      long nowNanos) {
    boolean lacksGateway = GatewayRules.lacksRequiredGateway(group, request.node(), truth);
    boolean isDroppedByFirewall = request.trafficDropped() && !lacksGateway;
    if (isDroppedByFirewall
        && !outsideCheck.mustMoveGroup(group, request.node(), availableNode, truth, nowNanos)) {
      return Excuse.ONLY_ALERTS;
    }
    Excuse permittedBySpec = permittedDowntime.findExcuse(group, availableNode, truth, nowNanos);
    if (permittedBySpec != null) {
      return permittedBySpec;
    }
    if (awaitsNodeWithAddress(group, truth)) {
      return Excuse.KEPT_DOWN;
    }
    if (lacksGateway && GatewayRules.isHeldByScore(request, availableNode, truth)) {
      return Excuse.HELD_BY_SCORE;
    }
    if (failoverPossibleForNanos < NoRestartLoop.RESTART_PAUSE.toNanos()
        && isInRestartPause(request, group, availableNode, truth, nowNanos)) {
      return Excuse.RESTART_BACKOFF;
    }
    return retryPauses.mayWaitForNextAttempt(
            group, availableNode, availableSinceNanos, truth, nowNanos)
        ? Excuse.RETRY_PAUSE
        : null;
  }

  /**
   * Returns whether the group's first start has to wait for a node that has one of its addresses.
   * The addresses move together, so the clients of the other addresses wait too.
   */
  private static boolean awaitsNodeWithAddress(GroupSpec group, GroundTruth truth) {
    return truth.machines().stream()
        .filter(node -> PermittedDowntime.delaysFirstStart(group, node, truth))
        .anyMatch(
            node -> group.addresses().stream().anyMatch(address -> truth.pointsTo(address, node)));
  }

  /**
   * Returns how many nanoseconds of the failover limit count as already used when an excuse ends.
   * After a retry pause, Handoff has to try only one node, so it does not get the time for the
   * other nodes again. After any other excuse, it gets the whole limit.
   */
  private static long limitAlreadyUsedNanos(Excuse excuse, ClusterSpec spec, GroupSpec group) {
    return excuse == Excuse.RETRY_PAUSE
        ? TimeLimits.failoverLimit(spec, group)
            .minus(TimeLimits.singleAttemptLimit(spec, group))
            .toNanos()
        : 0;
  }

  /**
   * Returns whether the outage is due to the three-minute pause between restarts, which {@link
   * NoRestartLoop} requires. A service must have failed on the available node. On that node or on
   * the one with the address, the service must also be running but failing, less than three minutes
   * after a restart.
   */
  private boolean isInRestartPause(
      Fact.RequestUnanswered request,
      GroupSpec group,
      String availableNode,
      GroundTruth truth,
      long nowNanos) {
    for (Service service : group.services()) {
      String name = NodeGroundTruth.nameOnMachine(service);
      for (String node :
          List.of(availableNode, request.node() == null ? availableNode : request.node())) {
        Long startNanos =
            lastRestartNanos.get(new Fact.ServiceChanged(request.cluster(), node, name, true));
        if (startNanos != null
            && nowNanos - startNanos < NoRestartLoop.RESTART_PAUSE.toNanos()
            && truth.node(node).runs(name)
            && truth.node(node).isFailing(name)
            && PermittedDowntime.hasUnclearedFailure(service, availableNode, truth)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether the alert is the warning that a probe fails. Handoff cannot know whether
   * clients depend on the probe's target, so this warning takes the place of a critical alert.
   */
  private static boolean isAboutProbe(Alert alert) {
    return alert.json().contains("\"probe-fails\"");
  }

  private static void countExcuseOnce(Outage outage, Excuse excuse, Violations violations) {
    if (!outage.isExcuseCounted) {
      outage.isExcuseCounted = true;
      violations.excuse(excuse);
    }
  }

  /**
   * Returns whether the outage began around a spec change, and an open alert says that the spec's
   * new check has never passed. Handoff cannot tell a broken service from a mistyped check, so it
   * only warns. That is no excuse if the group has a service with {@code runs: everywhere} and
   * another node is available, because the check can pass on that node.
   */
  private boolean hasUnprovenCheck(
      Fact.RequestUnanswered request, GroupSpec group, GroundTruth truth) {
    long marginNanos = GroundTruth.MAX_CONTROLLER_LAG.toNanos();
    return truth.specChangedBetween(
            request.outageBeganNanos() - marginNanos, request.outageBeganNanos() + marginNanos)
        && (request.availableNodes().isEmpty()
            || group.exclusiveServices().equals(group.services()))
        && unprovenCheckAlerts.hasAnyAbout(group.name());
  }

  /**
   * Returns whether the operators are responsible for the downtime: the cluster is in maintenance
   * mode or being destroyed, or every node is excluded for the group.
   */
  private static boolean isKeptDownByOperator(OperatorIntent intent, GroupSpec group) {
    return intent.isInMaintenance()
        || intent.isBeingDestroyed()
        || intent.spec().nodes().stream()
            .allMatch(node -> intent.possiblyExcludes(group.name(), node.name()));
  }

  /**
   * Returns whether the controller has had no chance to send an alert since it became due. That
   * happens on Oracle Cloud, which has no schedule, while all nodes are out of contact. The limit
   * does not start again, so the next evaluation must send the alert.
   */
  private boolean hasNoNodeInvokedControllerSince(long dueNanos, GroundTruth truth, long nowNanos) {
    ClusterSpec spec = truth.initialSpec();
    long lastBeatDueNanos = nowNanos - spec.beat().timeout().toNanos();
    return Objects.requireNonNull(spec.topic()).startsWith("ocid1.")
        && lastEvaluationEndNanos < dueNanos
        && truth.machines().stream()
            .allMatch(node -> truth.node(node).wasOutOfContactSince(lastBeatDueNanos));
  }

  /**
   * Returns whether nothing is currently invoking the controller. On Oracle Cloud, the nodes invoke
   * it instead of a schedule. If all nodes are out of contact, no evaluation runs until the cloud's
   * alarm triggers one.
   */
  private boolean isControllerAwaitingAlarm(GroundTruth truth, long nowNanos) {
    return nowNanos - lastEvaluationNanos > TimeLimits.SCHEDULE_INTERVAL.plusSeconds(1).toNanos()
        && truth.machines().stream().map(truth::node).allMatch(NodeGroundTruth::isOutOfContact);
  }
}
