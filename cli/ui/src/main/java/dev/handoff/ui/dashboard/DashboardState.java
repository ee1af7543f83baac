package dev.handoff.ui.dashboard;

import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.JournalMessages;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The dashboard's data, except for the heartbeats.
 *
 * @param where the cluster's location, for display
 * @param beat the heartbeat interval and timeout
 * @param handovers handovers of the last day, newest first
 * @param journal events of the last day, newest first
 * @param cut whether the last day may have more journal entries than were read
 */
record DashboardState(
    String where,
    ClusterView view,
    Headline headline,
    BeatSpec beat,
    DashboardTimeline timeline,
    List<HandoverSummary> handovers,
    List<Line> journal,
    boolean cut) {

  static final Duration WINDOW = Duration.ofDays(1);

  private static final int MAX_LINES = 300;

  DashboardState {
    handovers = List.copyOf(handovers);
    journal = List.copyOf(journal);
  }

  /**
   * A handover as the dashboard lists it.
   *
   * @param failover whether a failure caused the handover
   * @param text a one-line summary
   */
  record HandoverSummary(Handover handover, boolean failover, String text) {}

  /**
   * A journal entry as the dashboard lists it.
   *
   * @param event the kind of event, for example {@code owner-changed}
   */
  record Line(long number, Instant at, String event, String text) {}

  /**
   * Builds the dashboard's data from a cluster's status and journal.
   *
   * @param entries the newest journal entries, oldest first
   * @param cut whether older entries of the last day are left out
   */
  static DashboardState of(
      String location, ClusterView view, BeatSpec beat, List<JournalEntry> entries, boolean cut) {
    Instant from = view.at().minus(WINDOW);
    List<JournalEntry> shown =
        entries.stream().filter(entry -> entry.at().isAfter(from)).toList().reversed();
    return new DashboardState(
        location,
        view,
        Headline.of(view),
        beat,
        DashboardTimeline.of(view, entries, from),
        HandoverFinder.findAll(entries).reversed().stream()
            .filter(handover -> handover.begun().isAfter(from))
            .map(i -> new HandoverSummary(i, i.isFailover(), i.describe()))
            .toList(),
        shown.stream().limit(MAX_LINES).map(DashboardState::toJournalLine).toList(),
        cut);
  }

  private static Line toJournalLine(JournalEntry entry) {
    return new Line(
        entry.number(),
        entry.at(),
        Kebab.of(entry.details().getClass()),
        JournalMessages.describe(entry));
  }
}
