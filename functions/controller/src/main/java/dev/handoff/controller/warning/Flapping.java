package dev.handoff.controller.warning;

import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Severity;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition.Trait;
import dev.handoff.events.WarningKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * <em>A condition that keeps returning is one condition.</em> From its third {@link Incident} in a
 * row, one warning {@code flapping} replaces its alerts, until it has been gone for {@link
 * Incident#RECURRENCE_WINDOW}. So the last mail never says that a problem is over while it is back.
 *
 * <p>Only mails are left out. The journal, {@code status} and decisions see every occurrence.
 * {@link EpisodeTotals} handles occurrences that are too short to become incidents.
 */
public final class Flapping {

  /** So many incidents in a row have their own alerts. */
  private static final int MAX_ALERTED_INCIDENTS = 2;

  private Flapping() {}

  /** Returns whether the warning {@code flapping} replaces the alert of an entry. */
  public static boolean suppressesAlert(JournalEntry entry) {
    return findFlappingWarning(entry).isPresent();
  }

  /** Returns the record with a raised warning for each entry of the outbox that needs one. */
  static ClusterRecord raiseWarnings(ClusterRecord record, Instant now) {
    ClusterRecord next = record;
    for (JournalEntry entry : record.outbox()) {
      Warning warning =
          findFlappingWarning(entry).filter(w -> isStillFlapping(record, w, now)).orElse(null);
      if (warning != null
          && next.warnings().stream().noneMatch(a -> a.warning().key().equals(warning.key()))) {
        var active = ActiveWarning.unannounced(warning, now, now, List.of());
        next =
            next.withWarnings(Stream.concat(next.warnings().stream(), Stream.of(active)).toList())
                .withEvent(now, new ClusterEvent.WarningRaised(warning, Duration.ZERO));
      }
    }
    return next;
  }

  /** Returns the raised warnings whose problems are present, or have been recently. */
  static List<Warning> findConditions(ClusterRecord record, Instant now) {
    return record.warnings().stream()
        .map(ActiveWarning::warning)
        .filter(warning ->
            warning.kind() == WarningKind.FLAPPING && isStillFlapping(record, warning, now))
        .toList();
  }

  private static boolean isStillFlapping(ClusterRecord record, Warning warning, Instant now) {
    String node = warning.node();
    String service = warning.resource();
    // A backup's service goes on crashing beyond its threshold, where that begins no incident.
    Instant lastFailure =
        node == null || service == null ? null : record.node(node).failures(service).last();
    return (lastFailure != null && now.isBefore(lastFailure.plus(Incident.RECURRENCE_WINDOW)))
        || record.incidents().stream()
            .anyMatch(i -> i.about().equals(warning.about()) && !i.isExpired(now));
  }

  private static Optional<Warning> findFlappingWarning(JournalEntry entry) {
    Incident incident = entry.incident();
    return incident == null || incident.times() <= MAX_ALERTED_INCIDENTS
        ? Optional.empty()
        : Optional.ofNullable(Problem.fromEvent(entry.details(), incident))
            .map(p -> p.toFlappingWarning(incident));
  }

  /** What keeps returning, as the warning names it. */
  private record Problem(
      @Nullable String group, @Nullable String service, @Nullable String node, String text) {

    /** Returns the problem that an event begins or ends; null: the event is news each time. */
    static @Nullable Problem fromEvent(ClusterEvent event, Incident incident) {
      return switch (event) {
        case ClusterEvent.WarningRaised e -> fromWarning(e.warning());
        case ClusterEvent.WarningCleared e -> fromWarning(e.warning());
        case ClusterEvent.NodeUnreachable e -> forUnreachableNode(e.node());
        case ClusterEvent.NodeReturned e -> forUnreachableNode(e.node());
        case ClusterEvent.DriftFound e -> forAddressDrift(e.group());
        case ClusterEvent.OwnerChanged e when e.cause() instanceof Cause.Drift ->
            forAddressDrift(e.group());
        // The end of each failover is still sent, because it names the new owner.
        case ClusterEvent.HandoverBegun e
            when e.cause().isFailure() && !e.cause().movesOnlyAddresses() ->
            forRepeatedFailovers(e.group());
        case ClusterEvent.Held e when isRepeatedMoveLimitHold(e.hold(), incident) ->
            forRepeatedFailovers(e.group());
        case ClusterEvent.HoldEnded e when isRepeatedMoveLimitHold(e.hold(), incident) ->
            forRepeatedFailovers(e.group());
        // A recovery after a cleanup resolves the alert that has asked for that cleanup.
        case ClusterEvent.ResourceRecovered e when e.failCount() > 0 ->
            new Problem(null, e.resource(), e.node(), e.resource() + " fails on " + e.node());
        default -> null;
      };
    }

    private static @Nullable Problem fromWarning(Warning warning) {
      WarningKind kind = warning.kind();
      boolean alwaysSent =
          kind.definition().severity() == Severity.CRITICAL
              || kind.hasTrait(Trait.REMINDER)
              || kind == WarningKind.FLAPPING;
      return alwaysSent
          ? null
          : new Problem(warning.group(), null, warning.node(), warning.title());
    }

    /**
     * Returns whether failovers have gone on beyond the one that could first meet the move limit.
     */
    private static boolean isRepeatedMoveLimitHold(Hold hold, Incident incident) {
      return hold instanceof Hold.MoveLimitReached limit && incident.times() > limit.moves() + 1;
    }

    private static Problem forRepeatedFailovers(@Nullable String group) {
      return new Problem(group, null, null, group + " fails over");
    }

    private static Problem forUnreachableNode(String node) {
      return new Problem(null, null, node, node + " is unreachable");
    }

    private static Problem forAddressDrift(String group) {
      return new Problem(group, null, null, "something else moves an address of " + group);
    }

    Warning toFlappingWarning(Incident incident) {
      return new Warning(WarningKind.FLAPPING, group, service, node, text, false, incident.about());
    }
  }
}
