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
 * Combines the alerts of a recurring problem into one {@code flapping} warning. From the third
 * {@link Incident} in a row, this warning replaces the problem's own alerts, until the problem has
 * been absent for {@link Incident#RECURRENCE_WINDOW}. The latest alert is therefore never an
 * all-clear for a problem that has returned.
 *
 * <p>Only alerts are suppressed. The journal, {@code status} and the controller's decisions see
 * every occurrence. {@link EpisodeTotals} handles occurrences that are too short to become
 * incidents.
 */
public final class Flapping {

  /**
   * The number of consecutive incidents that get their own alerts before the {@code flapping}
   * warning replaces them.
   */
  private static final int MAX_ALERTED_INCIDENTS = 2;

  /**
   * The number of consecutive failovers whose result gets its own alert. It is higher, because that
   * alert names the new owner.
   */
  private static final int MAX_ALERTED_FAILOVERS = 10;

  private Flapping() {}

  /**
   * Returns whether a journal entry's alert is suppressed, because the {@code flapping} warning
   * replaces it.
   */
  public static boolean suppressesAlert(JournalEntry entry) {
    return findFlappingWarning(entry).isPresent();
  }

  /**
   * Raises a {@code flapping} warning for each outbox entry whose alert is suppressed, unless the
   * warning is already active. Returns the updated record.
   */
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

  /**
   * Returns the {@code flapping} warnings that must stay open, because their problems still exist
   * or have occurred recently.
   */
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
    // Check the service's last failure as well as the incidents. A service on a backup can keep
    // crashing beyond its migration-threshold, and those failures open no incident.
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

  /** A recurring problem, with the names and the text that its {@code flapping} warning shows. */
  private record Problem(
      @Nullable String group, @Nullable String service, @Nullable String node, String text) {

    /**
     * Returns the problem that an event starts or ends, or null if the event's alert must be sent
     * even when the event recurs.
     */
    static @Nullable Problem fromEvent(ClusterEvent event, Incident incident) {
      return switch (event) {
        case ClusterEvent.WarningRaised e -> fromWarning(e.warning());
        case ClusterEvent.WarningCleared e -> fromWarning(e.warning());
        case ClusterEvent.NodeUnreachable e -> forUnreachableNode(e.node());
        case ClusterEvent.NodeReturned e -> forUnreachableNode(e.node());
        case ClusterEvent.DriftFound e -> forAddressDrift(e.group());
        case ClusterEvent.OwnerChanged e when e.cause() instanceof Cause.Drift ->
            forAddressDrift(e.group());
        case ClusterEvent.OwnerChanged e when isInLongSeriesOfFailovers(e.cause(), incident) ->
            forRepeatedFailovers(e.group());
        case ClusterEvent.GroupStopped e when isInLongSeriesOfFailovers(e.cause(), incident) ->
            forRepeatedFailovers(e.group());
        case ClusterEvent.HandoverBegun e
            when e.cause().isFailure() && !e.cause().movesOnlyAddresses() ->
            forRepeatedFailovers(e.group());
        case ClusterEvent.Held e when isRepeatedMoveLimitHold(e.hold(), incident) ->
            forRepeatedFailovers(e.group());
        case ClusterEvent.HoldEnded e when isRepeatedMoveLimitHold(e.hold(), incident) ->
            forRepeatedFailovers(e.group());
        // Always send the alert for a recovery after 'handoff cleanup', which resets the fail-count
        // to 0. This alert resolves the earlier one that asked the operator for the cleanup.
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
     * Returns whether a handover is a failover or a restart after a fault, and so many have
     * preceded it that its result needs no alert. The result of a switchover is always sent.
     */
    private static boolean isInLongSeriesOfFailovers(Cause cause, Incident incident) {
      return incident.times() > MAX_ALERTED_FAILOVERS
          && ((cause.isFailure() && !cause.isRollback()) || cause instanceof Cause.NodeEligible);
    }

    /**
     * Returns whether a group has reached its move limit again in the same series of incidents. The
     * first time has its own alert, and only the later alerts are suppressed.
     */
    private static boolean isRepeatedMoveLimitHold(Hold hold, Incident incident) {
      return hold instanceof Hold.MoveLimitReached limit && incident.times() > limit.moves() + 1;
    }

    private static Problem forRepeatedFailovers(@Nullable String group) {
      return new Problem(group, null, null, group + " fails over or restarts");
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
