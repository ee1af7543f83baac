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
 * Adds up the episodes of a condition that are each shorter than its delay, until it has been gone
 * for as long as that delay. For example, an owner drops clients for 40 s of every minute. That
 * pages once, and the page stays open. Between episodes the condition is no {@link ActiveWarning},
 * so decisions and {@code status} see only the present.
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

  /** Returns what the record has to keep. */
  List<Episodes> allEpisodes() {
    return List.copyOf(episodesByKey.values());
  }

  /** Forgets the conditions that have not returned in time, and returns the warnings to clear. */
  List<Warning> removeExpired() {
    List<Warning> cleared = new ArrayList<>();
    for (Episodes past : allEpisodes()) {
      IncidentSubject key = past.warning().key();
      boolean present =
          recordAfterDecision.warnings().stream().anyMatch(a -> a.warning().key().equals(key));
      // Every node is unreachable. That must not be mailed as the end of a warning.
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

  /** Returns a new episode. It counts as raised if the alert of the earlier ones is still open. */
  ActiveWarning startEpisode(Warning warning) {
    Episodes past = episodesByKey.get(warning.key());
    return ActiveWarning.unannounced(warning, now, past == null ? null : past.raised(), List.of());
  }

  /**
   * Returns the total time of a condition that is not raised yet, once it has reached the delay.
   */
  Optional<Duration> totalIfAlertIsDue(ActiveWarning active, Duration delay) {
    return Optional.of(totalWithCurrentEpisode(active, delay))
        .filter(
            total -> total.raised() == null && episodesByKey.containsKey(active.warning().key()))
        .filter(total -> total.lasted().compareTo(total.delay()) >= 0)
        .map(Episodes::lasted);
  }

  /** Returns the warning for a total, which says that the condition comes and goes. */
  static Warning asRecurring(Warning warning) {
    String detail = warning.detail() + "; this keeps returning";
    return Warning.of(warning.kind(), warning.group(), warning.resource(), warning.node(), detail);
  }

  /** Forgets the earlier episodes of a condition. */
  void forgetEpisodes(Warning warning) {
    episodesByKey.remove(warning.key());
  }

  /** Ends an episode, and returns whether that ends its condition too. */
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
   * Returns whether a handover resets the total. For example, an operator moves a service that
   * needs 20 s to start three times in a row. That must not page.
   */
  private boolean isGroupInHandover(Warning warning) {
    String group = Objects.requireNonNull(warning.group());
    return Stream.of(recordBeforeDecision, recordAfterDecision)
        .anyMatch(record -> record.group(group).phase().handoverUnderWay() != null);
  }
}
