package dev.handoff.controller.evaluation;

import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.record.Alerting;
import dev.handoff.events.Incident;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.JournalEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits how fast a cluster's alerts are sent, and decides which go first. SNS suspends an email
 * subscription that gets more than ten messages in a second, which would silence every cluster of
 * the installation.
 *
 * <p>The times of the latest alerts are stored in the cluster record, so the limit also holds
 * across evaluations. Alerts over the limit stay in the outbox.
 */
final class AlertPace {

  static final Duration WINDOW = Duration.ofSeconds(1);

  /** Half of SNS's limit, which leaves room for the alarms or for a second cluster. */
  private static final int MAX_ALERTS_PER_WINDOW = 5;

  /** The times of the latest alerts that this evaluation knows of, including its own. */
  private List<Instant> sends = new ArrayList<>();

  /** Returns how many alerts may be sent now. */
  int allowance(Alerting stored, Instant now) {
    return MAX_ALERTS_PER_WINDOW - recentSends(stored, now).size();
  }

  /** Records that the topic has just accepted an alert. */
  void recordSend(Alerting stored, Instant now) {
    sends = new ArrayList<>(recentSends(stored, now));
    sends.add(now);
  }

  /** Returns the stored state with this evaluation's recent alerts added. */
  Alerting applyTo(Alerting stored, Instant now) {
    List<Instant> recent = recentSends(stored, now);
    return recent.equals(withinWindow(stored.recentSends(), now))
        ? stored
        : stored.withRecentSends(recent);
  }

  /**
   * Returns the times of the alerts in the last {@link #WINDOW}. Each evaluation adds its alerts to
   * the list that it has read, so the longer list is the more complete one.
   */
  private List<Instant> recentSends(Alerting stored, Instant now) {
    List<Instant> known = withinWindow(sends, now);
    List<Instant> recorded = withinWindow(stored.recentSends(), now);
    return known.size() > recorded.size() ? known : recorded;
  }

  /** Returns the times that are close to now. One far in the future comes from a wrong clock. */
  private static List<Instant> withinWindow(List<Instant> times, Instant now) {
    return times.stream()
        .filter(at -> Duration.between(at, now).abs().compareTo(WINDOW) < 0)
        .toList();
  }

  /**
   * Returns the outbox with the critical alerts first. Entries about the same subject keep their
   * order, so a critical alert takes the earlier ones with it. Otherwise the all-clear of one
   * outage could arrive after the page for the next.
   */
  static List<JournalEntry> inSendingOrder(List<JournalEntry> outbox) {
    Set<IncidentSubject> criticalSubjects = new HashSet<>();
    List<JournalEntry> urgent = new ArrayList<>();
    List<JournalEntry> others = new ArrayList<>();
    for (JournalEntry entry : outbox.reversed()) {
      Incident incident = entry.incident();
      if (Alerts.isCritical(entry)
          || (incident != null && criticalSubjects.contains(incident.about()))) {
        urgent.addFirst(entry);
        if (incident != null) {
          criticalSubjects.add(incident.about());
        }
      } else {
        others.addFirst(entry);
      }
    }
    urgent.addAll(others);
    return urgent;
  }
}
