package dev.handoff.controller.warning;

import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.handover.Step;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.Incident;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Raises a warning when its condition has lasted for the warning's delay, repeats the warning
 * daily, and clears it when the condition ends.
 */
public final class Warnings {

  /**
   * The maximum number of tracked warnings, which keeps the cluster record small. Outages and
   * warnings that are already raised are exempt from the limit.
   */
  private static final int MAX_ACTIVE_WARNINGS = 30;

  /** The action that one evaluation takes for a tracked warning. */
  private sealed interface Change {
    /** The warning stays as it is, whether or not it has been raised. */
    record Keep() implements Change {}

    /**
     * Sends the warning's alert, because the condition has lasted for its delay, has become more
     * severe, or is due for its daily reminder.
     */
    record Raise(Warning warning) implements Change {}

    /**
     * Sends the warning's alert, because several short episodes of the condition add up to the
     * warning's delay.
     */
    record RaiseAsRecurring(Warning warning, Duration total) implements Change {}

    /** Ends the warning's current episode, because its condition is no longer true. */
    record End(Duration delay) implements Change {}
  }

  private final ClusterRecord record;
  private final EpisodeTotals totals;
  private final ClusterLiveness liveness;
  private final Instant now;

  private Warnings(
      ClusterRecord record, EpisodeTotals totals, ClusterLiveness liveness, Instant now) {
    this.record = record;
    this.totals = totals;
    this.liveness = liveness;
    this.now = now;
  }

  /**
   * Returns the record that results from a decision, with its warnings updated and with events for
   * the raised and cleared warnings. While the whole cluster is on hold, only outages are checked.
   */
  public static ClusterRecord update(Snapshot snapshot, Decision decision) {
    Instant now = snapshot.now();
    ClusterRecord record = decision.next();
    for (Step step : decision.steps().values()) {
      for (ClusterEvent event : step.events()) {
        record =
            event instanceof ClusterEvent.DriftFound drift
                ? recordAddressDrift(record, drift, now)
                : record;
      }
    }
    ClusterLiveness liveness = decision.liveness();
    Serving serving = new Serving(record, snapshot.evidence().readings(), snapshot.places(), now);
    Outages outages = new Outages(record, serving, liveness);
    Findings findings = new Findings();
    outages.findConditions().forEach(findings::addPresent);
    if (record.hold() == null) {
      new Conditions(record, liveness, now, findings).check(snapshot.places());
    } else {
      findings.addNotChecked(active -> !isOutage(active.warning()));
    }
    if (record.hold() instanceof Hold.AllUnreachable) {
      findings.addPresent(Warning.of(WarningKind.ALL_UNREACHABLE, null, null, null, ""));
    }
    Flapping.findConditions(record, now).forEach(findings::addPresent);

    var totals = new EpisodeTotals(snapshot.record(), record, now);
    for (Warning expired : totals.removeExpired()) {
      record = Pages.clearWarning(record, expired, now);
    }
    record = new Warnings(record, totals, liveness, now).applyFindings(findings);
    record = record.withAlerting(record.alerting().withEpisodes(totals.allEpisodes()));
    return Flapping.raiseWarnings(Pages.resolveRecovered(record, outages, now), now);
  }

  /**
   * Returns whether the record's outbox contains a {@code group-down} alert that is waiting to be
   * sent.
   */
  public static boolean hasUnsentGroupDownAlert(ClusterRecord record) {
    return record.outbox().stream()
        .anyMatch(entry ->
            entry.details() instanceof ClusterEvent.WarningRaised(Warning warning, _)
                && warning.kind() == WarningKind.GROUP_DOWN);
  }

  /** Returns the record with its warnings raised, kept or cleared according to the findings. */
  private ClusterRecord applyFindings(Findings findings) {
    Map<IncidentSubject, Warning> current = new LinkedHashMap<>();
    findings.present().forEach(warning -> current.put(warning.key(), warning));
    if (current.isEmpty() && record.warnings().isEmpty()) {
      return record;
    }
    Map<IncidentSubject, ActiveWarning> tracked = new LinkedHashMap<>();
    record.warnings().forEach(active -> tracked.put(active.warning().key(), active));
    current.forEach((key, warning) -> tracked.putIfAbsent(key, totals.startEpisode(warning)));
    ClusterRecord next = record;
    List<ActiveWarning> kept = new ArrayList<>();
    WarningDelay warningDelay =
        new WarningDelay(record.withWarnings(List.copyOf(tracked.values())), liveness, now);
    tracked.replaceAll((_, active) -> warningDelay.updateAnnouncement(active));
    for (ActiveWarning active : tracked.values()) {
      if (kept.size() >= MAX_ACTIVE_WARNINGS
          && active.raised() == null
          && !isOutage(active.warning())) {
        continue;
      }
      switch (decideChange(active, findings, warningDelay)) {
        case Change.Keep _ -> kept.add(active);
        case Change.Raise(Warning warning) -> {
          next = Pages.raiseWarning(next, warning, Duration.between(active.since(), now), now);
          kept.add(active.withAlert(warning, now));
          if (active.raised() == null) {
            // Forget the earlier short episodes, because this episode alone was long enough to
            // raise the warning. The warning is then cleared when this episode ends.
            totals.forgetEpisodes(warning);
          }
        }
        case Change.RaiseAsRecurring(Warning warning, Duration total) -> {
          next = Pages.raiseWarning(next, EpisodeTotals.asRecurring(warning), total, now);
          kept.add(active.withAlert(warning, now));
        }
        case Change.End(Duration delay) -> {
          if (totals.endEpisode(active, delay) && active.raised() != null) {
            next = Pages.clearWarning(next, active.warning(), now);
          }
        }
      }
    }
    return next.withWarnings(kept);
  }

  /** Decides whether to keep, raise or end one tracked warning. */
  private Change decideChange(ActiveWarning active, Findings findings, WarningDelay warningDelay) {
    if (findings.keepsOpen(active)) {
      return new Change.Keep();
    }
    Warning warning;
    if (active.occurrences().stream()
        .anyMatch(at -> now.isBefore(at.plus(Incident.RECURRENCE_WINDOW)))) {
      warning = active.warning();
    } else if (findings.answerFor(active) instanceof Findings.Answer.Present(Warning current)) {
      warning = current;
    } else {
      return new Change.End(warningDelay.delayBeforeFirstAlert(active, active.warning()));
    }
    if (warningDelay.isAlertDue(active, warning)) {
      return new Change.Raise(warning);
    }
    Optional<Duration> total =
        totals.totalIfAlertIsDue(active, warningDelay.delayBeforeFirstAlert(active, warning));
    // A failed read is no evidence that the condition has returned, so it completes no total. Reads
    // that keep failing raise the warning by their own duration.
    return total.isPresent() && !isOwnerUnreadable(warning)
        ? new Change.RaiseAsRecurring(warning, total.get())
        : new Change.Keep();
  }

  private boolean isOwnerUnreadable(Warning warning) {
    return warning.group() != null && liveness.isUnreadable(record.group(warning.group()).owner());
  }

  private static boolean isOutage(Warning warning) {
    return warning.kind() == WarningKind.GROUP_DOWN
        || warning.kind() == WarningKind.ALL_UNREACHABLE;
  }

  /**
   * Returns the record with the drift counted towards the address's {@code address-contested}
   * warning.
   */
  private static ClusterRecord recordAddressDrift(
      ClusterRecord record, ClusterEvent.DriftFound drift, Instant now) {
    String detail =
        "its last place was: " + Objects.requireNonNullElse(drift.foundAt(), "unassigned");
    Warning warning =
        Warning.of(WarningKind.ADDRESS_CONTESTED, drift.group(), drift.address(), null, detail);
    List<ActiveWarning> warnings = new ArrayList<>(record.warnings());
    ActiveWarning previous =
        warnings.stream()
            .filter(active -> active.warning().key().equals(warning.key()))
            .findFirst()
            .orElse(ActiveWarning.unannounced(warning, now, null, List.of()));
    List<Instant> times =
        Stream.concat(Stream.of(now), previous.occurrences().stream())
            .limit(warning.kind().definition().occurrences())
            .toList();
    warnings.remove(previous);
    warnings.add(ActiveWarning.unannounced(warning, previous.since(), previous.raised(), times));
    return record.withWarnings(warnings);
  }

  /**
   * Returns the record with a {@code decision-loop} warning, for an evaluation that has reached its
   * limit of decision rounds. The warning is raised immediately, because a later evaluation may get
   * stuck in the same loop.
   *
   * @param steps a description of the steps that the last round decided
   */
  public static ClusterRecord raiseDecisionLoopWarning(
      ClusterRecord record, String steps, Instant now) {
    Warning warning = Warning.of(WarningKind.DECISION_LOOP, null, null, null, steps);
    List<ActiveWarning> warnings = new ArrayList<>(record.warnings());
    Optional<ActiveWarning> previous =
        warnings.stream()
            .filter(active -> active.warning().kind() == WarningKind.DECISION_LOOP)
            .findFirst();
    previous.ifPresent(warnings::remove);
    warnings.add(
        ActiveWarning.unannounced(
            warning,
            previous.map(ActiveWarning::since).orElse(now),
            previous.map(ActiveWarning::raised).orElse(now),
            List.of(now)));
    ClusterRecord next = record.withWarnings(warnings);
    return previous.isPresent() ? next : Pages.raiseWarning(next, warning, Duration.ZERO, now);
  }
}
