package dev.handoff.controller.handover;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Cause;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Dates the fault of a group's owner from what the nodes have reported. */
public record FaultAge(
    ClusterRecord record, GroupSpec group, ClusterLiveness liveness, Instant now) {

  /** Returns how long ago the fault began, or zero if that is not known. */
  public Duration of(@Nullable String owner, Cause cause) {
    return ownerHeartbeatAge(owner).plus(timeFromFaultToReport(cause));
  }

  /**
   * Returns the time between the start of a fault and the heartbeat that reported it. For example,
   * when a proxy hangs, the downtime begins with the first failed health check, not the last. A
   * slow shutdown, a failing outside check and a database election cause similar delays.
   */
  private Duration timeFromFaultToReport(Cause cause) {
    Optional<Duration> time =
        switch (cause) {
          case Cause.ServiceFailed failed ->
              Stream.of(
                      livenessOf(failed.node())
                          .lastBeat()
                          .flatMap(beat -> beat.resource(failed.resource()))
                          .map(ResourceReport::failingFor),
                      timeSpentRestarting(failed))
                  .flatMap(Optional::stream)
                  .max(Duration::compareTo);
          case Cause.NodeShutDown shutDown ->
              livenessOf(shutDown.node()).lastBeat().map(beat -> beat.beacon().shutdownTook());
          case Cause.OutsideCheckFailed(String node) ->
              record
                  .node(node)
                  .readiness(group.name())
                  .failingSince()
                  .filter(now::isAfter)
                  .map(since -> Duration.between(since, now));
          // If the new owner failed the outside check, count from the start of the switchover.
          // Clients have had no answer since then, even though the node reported the group as
          // running.
          case Cause.TakeoverFailed(String node, _, _) ->
              record
                  .node(node)
                  .readiness(group.name())
                  .outsideCheckFinding()
                  .flatMap(_ -> record.findFailedProbation(group.name(), node))
                  .map(probation -> Duration.between(probation.since(), now))
                  .filter(Duration::isPositive);
          case Cause.NewPrimary _ ->
              ActiveWarning.find(record, WarningKind.GROUP_DOWN, group.name())
                  .map(active -> Duration.between(active.since(), now))
                  .filter(Duration::isPositive);
          default -> Optional.empty();
        };
    return time.orElse(Duration.ZERO);
  }

  /**
   * Returns how long the owner has been trying to restart the failed service without success.
   * Returns empty if the service has recovered since, or if the group was not fully running on this
   * node.
   */
  private Optional<Duration> timeSpentRestarting(Cause.ServiceFailed failed) {
    return record
        .findOpenIncident(new IncidentSubject.Resource(failed.resource(), failed.node()))
        .filter(_ -> record.group(group.name()).isSettled(group))
        .map(restart -> Duration.between(restart.since(), now))
        .filter(Duration::isPositive);
  }

  /**
   * Returns the age of the owner's last heartbeat, or zero if the age is unknown or so implausible
   * that the owner's clock must be wrong.
   */
  private Duration ownerHeartbeatAge(@Nullable String owner) {
    return switch (livenessOf(owner)) {
      case LivenessVerdict.Unreachable unreachable -> unreachable.unreachableFor();
      case LivenessVerdict.Suspect _ -> Duration.ZERO;
      case LivenessVerdict other ->
          other
              .lastBeat()
              .map(beat -> Duration.between(beat.sent(), now))
              .filter(age -> age.isPositive() && age.compareTo(MissedBeat.MAX_SILENCE) <= 0)
              .orElse(Duration.ZERO);
    };
  }

  private LivenessVerdict livenessOf(@Nullable String node) {
    LivenessVerdict verdict = liveness.verdictOf(node);
    return verdict == null ? new LivenessVerdict.NeverHeard() : verdict;
  }
}
