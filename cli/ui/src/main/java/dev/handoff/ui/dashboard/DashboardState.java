package dev.handoff.ui.dashboard;

import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.history.Interruptions;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.ConstraintView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard's data, except for the heartbeats.
 *
 * @param where the cluster's location, for display
 * @param suspension why no group fails over, or null if groups can
 * @param powerOffs why Handoff has powered a node off, by node name
 * @param beat the heartbeat interval and timeout
 * @param handovers handovers of the last day, newest first
 * @param journal events of the last day, newest first
 * @param cut whether the last day has more journal entries than were read
 */
record DashboardState(
    String where,
    ClusterView view,
    Headline headline,
    @Nullable String suspension,
    List<ConstraintLine> constraints,
    Map<String, String> powerOffs,
    BeatSpec beat,
    DashboardTimeline timeline,
    List<HandoverSummary> handovers,
    List<EventLine> journal,
    boolean cut) {

  static final Duration WINDOW = Duration.ofDays(1);

  DashboardState {
    constraints = List.copyOf(constraints);
    powerOffs = Map.copyOf(powerOffs);
    handovers = List.copyOf(handovers);
    journal = List.copyOf(journal);
  }

  /**
   * A handover as the dashboard lists it.
   *
   * @param failover whether a failure caused the handover
   * @param text a one-line summary
   * @param downtime the outage that the handover belongs to, or null if none is recorded
   */
  record HandoverSummary(
      Handover handover, boolean failover, String text, @Nullable String downtime) {

    static HandoverSummary of(Handover handover, Interruptions interruptions, Instant now) {
      Instant end = Objects.requireNonNullElse(handover.ended(), now);
      String downtime =
          interruptions.of(handover.group()).reversed().stream()
              .filter(each -> each.kind() != Interruption.Kind.UNKNOWN)
              .filter(each -> !each.since().isAfter(end))
              .filter(each -> each.until() == null || !each.until().isBefore(handover.begun()))
              .map(each -> GroupLane.describeDuration(each, now))
              .findFirst()
              .orElse(null);
      return new HandoverSummary(handover, handover.isFailover(), handover.describe(), downtime);
    }
  }

  /**
   * A runtime constraint as the details of its node list it.
   *
   * @param failure whether a failure has created it
   */
  record ConstraintLine(String node, boolean failure, String text) {

    static ConstraintLine of(ConstraintView constraint) {
      Instant until = constraint.until();
      return new ConstraintLine(
          constraint.node(),
          constraint.kind().isFailure(),
          "%s: %s%s; undo: %s"
              .formatted(
                  constraint.group(),
                  constraint.describe(),
                  until == null ? "" : ", until " + TimeText.formatTimestamp(until),
                  constraint.undo()));
    }
  }

  /**
   * Builds the dashboard's data from a cluster's status, record and journal.
   *
   * @param entries the journal entries of the last day, oldest first, which were read after the
   *     record
   * @param cut whether older entries of the last day are left out
   */
  static DashboardState of(
      String location,
      ClusterView view,
      ClusterRecord record,
      List<JournalEntry> entries,
      boolean cut) {
    // Without the older entries, a lane could only guess what happened before the first one.
    Instant from = cut && !entries.isEmpty() ? entries.getFirst().at() : view.at().minus(WINDOW);
    Interruptions interruptions = new Interruptions(record, entries, view.at());
    List<Handover> handovers = HandoverFinder.findAll(entries);
    return new DashboardState(
        location,
        view,
        Headline.of(view),
        view.describeFailoverSuspension().orElse(null),
        view.runtimeConstraints().stream().map(ConstraintLine::of).toList(),
        describePowerOffs(view),
        record.spec().beat(),
        DashboardTimeline.of(view, entries, interruptions, from),
        handovers.reversed().stream()
            .map(handover -> HandoverSummary.of(handover, interruptions, view.at()))
            .toList(),
        entries.reversed().stream().map(entry -> EventLine.of(entry, handovers)).toList(),
        cut);
  }

  private static Map<String, String> describePowerOffs(ClusterView view) {
    return view.nodes().stream()
        .flatMap(node -> Stream.ofNullable(node.poweredOff()))
        .collect(
            Collectors.toMap(
                off -> off.node(), off -> off.describeAction() + ", because " + off.reason()));
  }
}
