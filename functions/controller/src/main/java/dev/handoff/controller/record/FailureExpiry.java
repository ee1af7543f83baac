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
 * Computes when the failures of a service on a node expire, which is usually {@code
 * failure-timeout} after the last failure.
 *
 * <p>If a service fails on all nodes, the expiry backs off. Otherwise each expiry would move the
 * group to a node where it will probably fail again, and interrupt the clients that are still
 * served. The timeout is extended by how long the problem had lasted at the node's last failure,
 * which doubles the time between attempts. The expiry also waits until {@code limits.max-moves}
 * allows another move.
 */
public final class FailureExpiry {

  /**
   * The upper limit of the backoff, as a multiple of {@code failure-timeout}. It ensures that a
   * repaired node is tried again even if nobody runs {@code handoff cleanup}.
   */
  private static final int MAX_BACKOFF_FACTOR = 8;

  private FailureExpiry() {}

  /**
   * Returns when a service's failures on a node expire, by the controller's clock, or null if they
   * do not expire with time alone.
   */
  public static @Nullable Instant of(
      ClusterRecord record, String service, String node, NodeRecord.Failures failures) {
    // Take the earliest expiry among the groups that share the service, because they also share one
    // fail-count.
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
   * Returns whether an external service is down on a node where it should run. A whole outage of an
   * external service counts as one failure, so that failure must not expire until the service
   * passes its monitors again.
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
