package dev.handoff.controller.warning;

import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Episodes;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition.Trait;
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
 * of every minute causes one page, which stays open. The total is reset once the condition has been
 * absent for the length of the delay.
 *
 * <p>Between episodes, the condition has no {@link ActiveWarning}, so the controller's decisions
 * and {@code status} see only the current state.
 */
final class EpisodeTotals {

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
        .filter(past -> past.raised() != null || !isGroupInHandover(past.warning()))
        .forEach(past -> episodesByKey.put(past.warning().key(), past));
  }

  /** Returns the past episodes of all conditions, to be saved in the cluster record. */
  List<Episodes> allEpisodes() {
    return List.copyOf(episodesByKey.values());
  }

  /**
   * Removes the totals of conditions that have been absent for their warning's delay. Returns the
   * warnings that were raised for these totals, which the caller must clear.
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
      if (!present && !held && !now.isBefore(past.ended().plus(past.delay()))) {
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
    boolean isShort =
        now.isBefore(active.since().plus(total.delay()))
            && (active.raised() == null || episodesByKey.containsKey(warning.key()));
    if (warning.kind().hasTrait(Trait.ADDS_UP) && isShort && !isGroupInHandover(warning)) {
      episodesByKey.put(warning.key(), total);
      return false;
    }
    forgetEpisodes(warning);
    return true;
  }

  private Episodes totalWithCurrentEpisode(ActiveWarning active, Duration delay) {
    Episodes past = episodesByKey.get(active.warning().key());
    Duration lasted = Duration.between(active.since(), now);
    return new Episodes(
        active.warning(),
        past == null ? lasted : lasted.plus(past.lasted()),
        past == null ? delay : Collections.max(List.of(delay, past.delay())),
        now,
        active.raised());
  }

  /**
   * Returns whether the warning's group has a handover in progress, before or after this
   * evaluation's decision. A handover resets the total outage time. Otherwise, for example, three
   * switchovers in a row of a service that needs 20 s to start would page the operator.
   */
  private boolean isGroupInHandover(Warning warning) {
    String group = Objects.requireNonNull(warning.group());
    return Stream.of(recordBeforeDecision, recordAfterDecision)
        .anyMatch(record -> record.group(group).phase().handoverUnderWay() != null);
  }
}
