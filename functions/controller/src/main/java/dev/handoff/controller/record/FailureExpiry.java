package dev.handoff.controller.record;

import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.Meta;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says when the failures of a service on a node stop counting: usually {@code failure-timeout}
 * after the last one.
 *
 * <p>An expiry is no recovery. While a service fails on all nodes, each expiry moves its group to a
 * node where it will probably fail again, and interrupts the clients that still get answers. So a
 * node then waits as much longer as the trouble had lasted when it failed, which doubles the time
 * between turns. Such a turn also needs a move of {@code limits.max-moves}.
 */
public final class FailureExpiry {

  /** A node that was repaired without a cleanup gets its turn after so many failure-timeouts. */
  private static final int MAX_BACKOFF_FACTOR = 8;

  private FailureExpiry() {}

  /** Returns the time by the controller's clock; null: time alone does not end them. */
  public static @Nullable Instant of(
      ClusterRecord record, String service, String node, NodeRecord.Failures failures) {
    // Groups that share a service share its fail-count, so it ends when the first of them is due.
    return record.spec().groupsOf(service).stream()
        .flatMap(
            group -> Stream.ofNullable(expiryTimeInGroup(record, group, service, node, failures)))
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  private static @Nullable Instant expiryTimeInGroup(
      ClusterRecord record,
      GroupSpec group,
      String service,
      String node,
      NodeRecord.Failures failures) {
    if (isExternalServiceDown(record, group, service, node, failures)) {
      return null;
    }
    Meta meta = group.options(service).meta();
    Instant normalExpiry = failures.expiry(meta.failureTimeout());
    Instant lastFailure = failures.last();
    Assignment assignment = record.group(group.name());
    ActiveWarning failsEverywhere =
        ActiveWarning.findRaised(record, WarningKind.FAILS_EVERYWHERE, group.name()).orElse(null);
    if (normalExpiry == null
        || lastFailure == null
        || failsEverywhere == null
        || node.equals(assignment.owner())
        || !meta.isAtThreshold(failures.count())) {
      return normalExpiry;
    }
    Duration problemDuration = Duration.between(failsEverywhere.since(), lastFailure);
    Duration maxBackoff = meta.failureTimeout().multipliedBy(MAX_BACKOFF_FACTOR - 1);
    Instant delayedExpiry =
        problemDuration.isNegative()
            ? normalExpiry
            : normalExpiry.plus(Collections.min(List.of(problemDuration, maxBackoff)));
    Limits limits = record.spec().limits();
    List<Instant> moves = assignment.moves();
    return moves.size() < limits.maxMoves()
        ? delayedExpiry
        : Collections.max(
            List.of(
                delayedExpiry, moves.get(moves.size() - limits.maxMoves()).plus(limits.window())));
  }

  /**
   * Returns whether an external service is down on a node where it should run. An external service
   * has one failure for a whole outage, so that lasts until it passes.
   */
  private static boolean isExternalServiceDown(
      ClusterRecord record,
      GroupSpec group,
      String serviceName,
      String node,
      NodeRecord.Failures failures) {
    return group.isExternal(serviceName)
        && failures.passingSince() == null
        && (node.equals(record.group(group.name()).owner())
            || group.exclusiveServices().stream()
                .noneMatch(service -> service.name().equals(serviceName)));
  }
}
