package dev.handoff.controller.warning;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.eligibility.Obstacle;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.Notice;
import dev.handoff.events.Warning;
import dev.handoff.events.Warning.Kind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Says how long a condition must last before it is alerted; docs/reference/alerts.md lists it. */
record Patience(ClusterRecord record, Map<String, LivenessVerdict> verdicts, Instant now) {

  private static final Duration REMINDER = Duration.ofDays(1);

  /**
   * Just under the schedule's minute. One run of the schedule sees a condition and the next one
   * alerts it, so a person knows within two minutes.
   */
  private static final Duration ONE_SCHEDULE = Duration.ofSeconds(50);

  /** The spec may be applied before the beacons are installed, and no client is waiting yet. */
  private static final Duration INSTALLATION = Duration.ofMinutes(10);

  /** Whether an alert is due: the first one, or the daily reminder. */
  boolean isOver(ActiveWarning active) {
    if (active.raised() != null) {
      return !now.isBefore(active.raised().plus(REMINDER));
    }
    Warning warning = active.warning();
    // A restart may take this long, and is no reason for an alert.
    Duration restart =
        Optional.ofNullable(warning.group())
            .flatMap(record.spec()::group)
            .map(group -> group.stopTime().plus(group.startTime()))
            .orElse(Duration.ZERO);
    Predicate<Duration> lasted = time -> !now.isBefore(active.since().plus(time));
    return switch (warning.kind()) {
      case FAILURE_NOT_HANDLED,
          NEVER_PASSED,
          NOT_REACHED,
          FAILS_EVERYWHERE,
          OWNER_UNREACHABLE,
          MAINTENANCE_ENDING,
          FAILSAFE,
          DECISION_LOOP ->
          true;
      case ADDRESS_UNREADABLE, MOVE_REFUSED -> lasted.test(Duration.ofSeconds(90));
      // After a planned failover by Redis Sentinel, both nodes say "master" for 11 s.
      case SEVERAL_PRIMARIES -> lasted.test(Duration.ofSeconds(15));
      case MOVE_FAILED -> lasted.test(ONE_SCHEDULE);
      // Terraform may take a tag away and put it back, so two dry runs have to agree.
      case FAILOVER_DENIED -> lasted.test(Duration.ofSeconds(30));
      case LINK_DOWN -> lasted.test(Duration.ofMinutes(5));
      case ADDRESS_CONTESTED -> active.occurrences().size() >= Warnings.CONTESTED_AFTER;
      case CHECK_UNAVAILABLE, PLAN_REFUSED, CANNOT_START -> lasted.test(restart.plusSeconds(30));
      case GROUP_DOWN ->
          lasted.test(
              record.awaitsBeacons(Objects.requireNonNull(warning.group()))
                  ? INSTALLATION
                  : ONE_SCHEDULE);
      // A failure-timeout or a reboot usually ends it within the longer time.
      case CANNOT_FAIL_OVER ->
          lasted.test(active.isAnnounced() ? Duration.ofMinutes(15) : ONE_SCHEDULE);
      case CANNOT_LEAVE ->
          !mayWaitForSuccessor(warning.node()) || lasted.test(Duration.ofMinutes(4));
      case MAINTENANCE -> lasted.test(Duration.ofHours(2));
      case STANDBY, BAN -> lasted.test(REMINDER);
    };
  }

  /** A lifecycle hook holds the instance while its successor boots. A spot notice does not. */
  private boolean mayWaitForSuccessor(@Nullable String node) {
    return node != null && record.noticeOf(node) == Notice.LIFECYCLE && !record.maintenance();
  }

  /** Whether a person has been told why a group cannot fail over, or has caused that. */
  boolean isAnnounced(Warning warning) {
    GroupSpec group =
        Optional.ofNullable(warning.group()).flatMap(record.spec()::group).orElse(null);
    return warning.kind() == Kind.CANNOT_FAIL_OVER
        && group != null
        && record.spec().nodes().stream()
            .map(NodeSpec::name)
            .filter(node -> !node.equals(record.group(group.name()).owner()))
            .allMatch(node -> isKnownToBeOut(group, node));
  }

  /** The alert of a failover names the failure. One on a standby has no alert of its own. */
  private boolean isKnownToBeOut(GroupSpec group, String node) {
    Beat beat =
        Optional.ofNullable(verdicts.get(node)).flatMap(LivenessVerdict::heard).orElse(null);
    if (beat == null
        || record.isInTransit(node)
        || record.warnings().stream().anyMatch(other -> node.equals(other.warning().node()))) {
      return true;
    }
    List<Obstacle.Kind> kinds =
        new Eligibility(record, group, beat).obstacles().stream().map(Obstacle::kind).toList();
    return kinds.contains(Obstacle.Kind.INTENDED)
        || (kinds.contains(Obstacle.Kind.FAILED) && !kinds.contains(Obstacle.Kind.NOT_READY));
  }
}
