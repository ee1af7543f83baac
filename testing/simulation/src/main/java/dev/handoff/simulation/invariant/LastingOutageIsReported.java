package dev.handoff.simulation.invariant;

import dev.handoff.events.Alert;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks invariant 12: a group that stays down although no fault is active has an open alert, and
 * the alert names the command to run next. If the spec retries failed nodes or lets failures
 * expire, an alert is not enough, and the group must recover by itself.
 *
 * <p>The checker has no named excuses. It does not require the automatic recovery if an operator or
 * an {@code on-fail} setting may be keeping the group down, if the spec has a colocation, or if a
 * node was recently out of contact. It checks only under the initial spec. Violations are printed
 * as {@code served-or-reported}.
 */
final class LastingOutageIsReported implements Invariant {

  /**
   * The time allowed on top of the recovery limit. It covers the delay before a warning is raised,
   * and twice the ten minutes by which the controller's clock can be wrong.
   */
  private static final Duration EXTRA_ALLOWANCE = Duration.ofMinutes(35);

  private final OpenAlerts actionableAlerts =
      new OpenAlerts(LastingOutageIsReported::asksOperatorToAct);
  private final Map<String, Long> lastServedNanos = new HashMap<>();

  /**
   * When the last fault ended or will end, or when the last command or pool change happened,
   * whichever is latest. Downtime is measured from then.
   */
  private long undisturbedSinceNanos;

  @Override
  public String name() {
    return "served-or-reported";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    switch (fact) {
      case Fact.FaultBegan began ->
          undisturbedSinceNanos = Math.max(undisturbedSinceNanos, began.fault().untilNanos());
      case Fact.CommandSent _, Fact.FaultsStopped _, Fact.PoolScaled _ ->
          undisturbedSinceNanos = Math.max(undisturbedSinceNanos, violations.nowNanos());
      case Fact.Received received -> actionableAlerts.receive(received.alert());
      case Fact.FunctionBegan _ when violations.nowNanos() > undisturbedSinceNanos ->
          checkGroupsThatAreDown(truth, violations);
      default -> {}
    }
  }

  /**
   * Returns whether an alert asks an operator to act. It must suggest a {@code handoff} command,
   * and be either critical or the warning {@code failure-not-handled}.
   */
  private static boolean asksOperatorToAct(Alert alert) {
    return alert.text().matches("(?s).*\nWhat to do\n.*handoff [^\n]* --cluster .*")
        && (OpenAlerts.isCritical(alert) || alert.json().contains("failure-not-handled"));
  }

  private void checkGroupsThatAreDown(GroundTruth truth, Violations violations) {
    OperatorIntent intent = truth.intent();
    if (intent == null || !truth.isInitialSpec(intent.spec())) {
      return;
    }
    List<NodeSpec> nodes = intent.spec().nodes();
    if (!nodes.isEmpty() && nodes.stream().map(NodeSpec::name).allMatch(intent::isOnStandby)) {
      // Operators have agreed to this outage, so the manual promises no page for it.
      return;
    }
    for (GroupSpec group : intent.spec().groups()) {
      List<Service> services = group.withResources(group.resourcesNeededByClients()).services();
      if (nodes.stream()
          .anyMatch(node ->
              services.stream()
                  .map(NodeGroundTruth::nameOnMachine)
                  .allMatch(truth.node(node.name())::runs))) {
        lastServedNanos.put(group.name(), violations.nowNanos());
        continue;
      }
      Duration downtime =
          Duration.ofNanos(
              violations.nowNanos()
                  - Math.max(
                      undisturbedSinceNanos, lastServedNanos.getOrDefault(group.name(), 0L)));
      if (downtime.compareTo(
              TimeLimits.recoveryLimit(intent.spec())
                  .plus(EXTRA_ALLOWANCE)
                  .plus(group.meta().failureTimeout()))
          <= 0) {
        continue;
      }
      if (!actionableAlerts.hasAnyAbout(group.name())) {
        violations.report(
            group.name() + " is down for " + downtime + ", and no open alert says so");
      } else if (shouldRecoverByItself(intent, group, truth, violations.nowNanos())) {
        violations.report(
            group.name() + " is down for " + downtime + ", although it needs no cleanup");
      }
    }
  }

  /**
   * Returns whether the group should recover without an operator, because its failures are retried
   * or expire, and nothing else can be keeping it down.
   */
  private static boolean shouldRecoverByItself(
      OperatorIntent intent, GroupSpec group, GroundTruth truth, long nowNanos) {
    ClusterSpec spec = intent.spec();
    long sinceNanos = nowNanos - EXTRA_ALLOWANCE.toNanos();
    return (spec.keepsTrying() || group.meta().failureTimeout().isPositive())
        && !intent.isInMaintenance()
        && spec.nodes().stream()
            .noneMatch(node -> intent.possiblyExcludes(group.name(), node.name()))
        && spec.nodes().stream()
            .noneMatch(node -> truth.node(node.name()).wasOutOfContactSince(sinceNanos))
        && spec.constraints().stream().noneMatch(Constraint.Colocation.class::isInstance)
        && spec.groups().stream()
            .flatMap(anyGroup -> anyGroup.services().stream())
            .flatMap(service -> service.monitors().stream())
            .allMatch(monitor -> monitor.onFail() == OnFail.RESTART);
  }
}
