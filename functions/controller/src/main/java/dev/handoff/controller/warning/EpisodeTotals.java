package dev.handoff.controller.warning;

import dev.handoff.controller.handover.Sequencing;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Episodes;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition.Trait;
import dev.handoff.events.WarningKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds up the short episodes of an intermittent condition, so that its warning is raised even if no
 * single episode lasts for the warning's delay. For example, an owner that drops clients for 40 s
 * of every minute causes one page, which stays open. The total of a group's outages shrinks while
 * the group is served. Any other total, and one that has raised its warning, is reset once the
 * condition has been absent for the length of the delay.
 *
 * <p>Between episodes, the condition has no {@link ActiveWarning}, so the controller's decisions
 * and {@code status} see only the current state.
 */
final class EpisodeTotals {

  /**
   * The seconds of service that make up for one second of outage. Short outages therefore page if
   * they keep costing clients more than about 5 % of the time.
   */
  private static final int SERVICE_PER_OUTAGE = 20;

  private final ClusterRecord recordBeforeDecision;
  private final ClusterRecord recordAfterDecision;
  private final Instant now;
  private final Map<IncidentSubject, Episodes> episodesByKey = new LinkedHashMap<>();

  EpisodeTotals(
      ClusterRecord recordBeforeDecision, ClusterRecord recordAfterDecision, Instant now) {
    this.recordBeforeDecision = recordBeforeDecision;
    this.recordAfterDecision = recordAfterDecision;
    this.now = now;
    recordAfterDecision.alerting().episodes().stream()
        .filter(past -> past.raised() != null || !isResetByHandover(past.warning()))
        .forEach(past -> episodesByKey.put(past.warning().key(), past));
  }

  /** Returns the past episodes of all conditions, to be saved in the cluster record. */
  List<Episodes> allEpisodes() {
    return List.copyOf(episodesByKey.values());
  }

  /**
   * Removes the totals of conditions that have been absent for long enough. Returns the warnings
   * that were raised for these totals, which the caller must clear.
   */
  List<Warning> removeExpired() {
    List<Warning> cleared = new ArrayList<>();
    for (Episodes past : allEpisodes()) {
      IncidentSubject key = past.warning().key();
      boolean present =
          recordAfterDecision.warnings().stream().anyMatch(a -> a.warning().key().equals(key));
      // Keep a raised warning while the cluster is on hold, because most conditions are not checked
      // then. Otherwise the loss of all nodes, for example, would send an all-clear.
      boolean held = past.raised() != null && recordAfterDecision.hold() != null;
      if (!present && !held && hasExpired(past)) {
        episodesByKey.remove(key);
        if (past.raised() != null) {
          cleared.add(past.warning());
        }
      }
    }
    return cleared;
  }

  /**
   * Returns the active warning for a new episode of a condition. It is marked as already raised if
   * the alert for the earlier episodes is still open.
   */
  ActiveWarning startEpisode(Warning warning) {
    Episodes past = episodesByKey.get(warning.key());
    return ActiveWarning.unannounced(warning, now, past == null ? null : past.raised(), List.of());
  }

  /**
   * Returns the total duration of a condition's episodes if the total has reached the warning's
   * delay. Returns empty if it has not, if this is the first episode, or if the warning has already
   * been raised.
   */
  Optional<Duration> totalIfAlertIsDue(ActiveWarning active, Duration delay) {
    return Optional.of(totalWithCurrentEpisode(active, delay))
        .filter(
            total -> total.raised() == null && episodesByKey.containsKey(active.warning().key()))
        .filter(total -> total.lasted().compareTo(total.delay()) >= 0)
        .map(Episodes::lasted);
  }

  /** Returns a copy of the warning whose detail adds that the condition keeps returning. */
  static Warning asRecurring(Warning warning) {
    String detail = warning.detail() + "; this keeps returning";
    return Warning.of(warning.kind(), warning.group(), warning.resource(), warning.node(), detail);
  }

  /** Forgets the earlier episodes of a condition. */
  void forgetEpisodes(Warning warning) {
    episodesByKey.remove(warning.key());
  }

  /**
   * Ends the current episode of a condition. Returns true if the condition is over, or false if the
   * episode was short and has been added to the condition's total.
   */
  boolean endEpisode(ActiveWarning active, Duration delay) {
    Warning warning = active.warning();
    Episodes total = totalWithCurrentEpisode(active, delay);
    boolean wasRaisedAlone = active.raised() != null && !episodesByKey.containsKey(warning.key());
    if (!warning.kind().hasTrait(Trait.ADDS_UP) || wasRaisedAlone || isResetByHandover(warning)) {
      forgetEpisodes(warning);
      return true;
    }
    Optional<Instant> lossOfOwner = findLossOfOwner(warning);
    if (now.isBefore(active.since().plus(total.delay()))
        || (lossOfOwner.isPresent() && active.raised() == null)) {
      Duration unnoticed =
          lossOfOwner
              .filter(active.since()::isAfter)
              .map(lost -> Duration.between(lost, active.since()))
              .orElse(Duration.ZERO);
      episodesByKey.put(warning.key(), total.withLasted(total.lasted().plus(unnoticed)));
      return false;
    }
    // A long episode that has raised nothing was not observed between two scheduled evaluations. It
    // may have been one failed read, so it leaves the total of a group's outages as it is.
    if (active.raised() != null || !shrinksWithService(total)) {
      forgetEpisodes(warning);
    }
    return true;
  }

  /**
   * Returns when the owner was lost, if the warning is about an outage that the failover from that
   * owner has just ended. Clients have lost the time until the detection too, which is about half
   * of a proxy's outage.
   */
  private Optional<Instant> findLossOfOwner(Warning warning) {
    String group = Objects.requireNonNull(warning.group());
    return Optional.ofNullable(recordBeforeDecision.group(group).phase().handoverUnderWay())
        .filter(_ -> warning.kind() == WarningKind.GROUP_DOWN)
        .filter(handover -> handover.cause() instanceof Cause.NodeUnreachable)
        .map(Phase.Handover::faultSince);
  }

  private Episodes totalWithCurrentEpisode(ActiveWarning active, Duration delay) {
    Episodes past = episodesByKey.get(active.warning().key());
    Duration lasted = Duration.between(active.since(), now);
    return new Episodes(
        active.warning(),
        past == null ? lasted : lasted.plus(totalLeftAt(active.since(), past)),
        past == null ? delay : Collections.max(List.of(delay, past.delay())),
        now,
        active.raised());
  }

  private boolean hasExpired(Episodes past) {
    return shrinksWithService(past)
        ? !totalLeftAt(now, past).isPositive()
        : !now.isBefore(past.ended().plus(past.delay()));
  }

  /**
   * Returns how much of the past episodes still counts, if none has begun before the given time.
   */
  private static Duration totalLeftAt(Instant time, Episodes past) {
    Duration served = Duration.between(past.ended(), time);
    return shrinksWithService(past) && served.isPositive()
        ? past.lasted().minus(served.dividedBy(SERVICE_PER_OUTAGE))
        : past.lasted();
  }

  private static boolean shrinksWithService(Episodes past) {
    return past.warning().kind() == WarningKind.GROUP_DOWN && past.raised() == null;
  }

  /**
   * Returns whether a handover of the warning's group, before or after this evaluation's decision,
   * resets the total. Only a planned handover resets the total of outages. Otherwise, for example,
   * three switchovers in a row of a service that needs 20 s to start would page the operator.
   */
  private boolean isResetByHandover(Warning warning) {
    String group = Objects.requireNonNull(warning.group());
    return Stream.of(recordBeforeDecision, recordAfterDecision)
        .anyMatch(record ->
            warning.kind() == WarningKind.GROUP_DOWN
                ? hasPlannedHandover(record, group)
                : record.group(group).phase().handoverUnderWay() != null);
  }

  private static boolean hasPlannedHandover(ClusterRecord record, String group) {
    Phase.Handover handover = record.group(group).phase().handoverUnderWay();
    return handover != null
        && switch (handover.cause()) {
          case Cause.NodeEligible _, Cause.OptionalRetry _, Cause.Cancelled _ -> false;
          // A restart after another group is planned if that group's handover is. Follow only the
          // orders of the current spec, which has no cycle, so that the recursion ends.
          case Cause.OrderedAfter(String first) ->
              Sequencing.groupsRestartedBy(record.spec(), first).contains(group)
                  && hasPlannedHandover(record, first);
          case Cause other -> !other.isFailure();
        };
  }
}
