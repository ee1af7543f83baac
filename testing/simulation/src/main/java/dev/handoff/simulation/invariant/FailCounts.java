package dev.handoff.simulation.invariant;

import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Monitor.OnFail;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which services have a fail-count on one node. A service has a fail-count if the node's
 * last valid heartbeat reports more failures than the controller has cleared in the node's orders.
 * Services are identified by their names in the spec.
 */
final class FailCounts {
  /**
   * A service with a fail-count, and the {@code on-fail} action that is in force for it. The key
   * with a null action stands for any failure of the service.
   */
  private record FailureKey(String service, @Nullable OnFail onFail) {}

  private final Map<FailureKey, TimedCondition> conditionByFailure = new HashMap<>();
  private final Map<String, Long> currentCountByService = new HashMap<>();

  /**
   * Updates the fail-counts after a new heartbeat or new orders. An argument is null if the state
   * store has no heartbeat or no orders for the node.
   */
  void update(@Nullable Beat beat, @Nullable Orders orders, long nowNanos) {
    Set<FailureKey> currentFailures = new HashSet<>();
    currentCountByService.clear();
    for (ResourceReport report : beat == null ? List.<ResourceReport>of() : beat.resources()) {
      long clearedFailures =
          report.failures() == 0 ? 0 : countClearedFailures(report.resource(), beat, orders);
      if (report.failures() > clearedFailures) {
        currentCountByService.put(report.resource(), report.failures() - clearedFailures);
        currentFailures.add(new FailureKey(report.resource(), null));
        currentFailures.add(
            new FailureKey(report.resource(), report.activeOnFail(clearedFailures)));
      }
    }
    currentFailures.forEach(
        key -> conditionByFailure.computeIfAbsent(key, _ -> new TimedCondition()));
    conditionByFailure.forEach(
        (key, condition) -> condition.set(currentFailures.contains(key), nowNanos));
  }

  /**
   * Returns how many of the service's failures the orders have cleared. Orders for an earlier boot
   * of the node clear nothing. Groups that share the service each repeat the same number.
   */
  private static long countClearedFailures(
      String service, @Nullable Beat beat, @Nullable Orders orders) {
    return beat == null || orders == null || !orders.boot().equals(beat.boot())
        ? 0
        : orders.orders().stream()
            .mapToLong(order -> order.forgiven().getOrDefault(service, 0L))
            .max()
            .orElse(0);
  }

  /** Returns the service's fail-count now, which is 0 if it has none. */
  long currentCount(String service) {
    return currentCountByService.getOrDefault(service, 0L);
  }

  /**
   * Returns whether the service had a fail-count at any moment since {@code sinceNanos}.
   *
   * @param onFail the action that must have been in force for the failure, or null to accept any
   *     failure
   */
  boolean hadFailCountSince(String service, @Nullable OnFail onFail, long sinceNanos) {
    TimedCondition condition = conditionByFailure.get(new FailureKey(service, onFail));
    return condition != null && condition.wasTrueAnytimeSince(sinceNanos);
  }
}
