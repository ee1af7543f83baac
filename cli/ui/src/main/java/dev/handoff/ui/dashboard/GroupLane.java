package dev.handoff.ui.dashboard;

import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.history.Interruptions;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.dashboard.DashboardTimeline.SpanKind;
import dev.handoff.ui.dashboard.LaneBuilder.State;
import dev.handoff.ui.status.ClusterView.GroupView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Draws a group's lane. {@link Interruptions} alone decides when the group was served, and the
 * journal's handovers only add by which node.
 */
final class GroupLane {

  private GroupLane() {}

  /**
   * Returns the lane.
   *
   * @param entries the journal entries, oldest first
   */
  static LaneBuilder draw(
      GroupView group, List<JournalEntry> entries, Interruptions interruptions, Instant now) {
    LaneBuilder lane = drawOwners(group, entries);
    lane.paintOver(
        SpanKind.SERVED,
        Instant.MIN,
        interruptions.knownSince(group.name()).orElse(null),
        State.of(
            SpanKind.UNKNOWN, "not known: the journal has no record of outages for this time"));
    Instant lastEnd = Instant.MIN;
    for (Interruption each : interruptions.of(group.name())) {
      SpanKind kind =
          switch (each.kind()) {
            case PLANNED -> SpanKind.PLANNED;
            case UNPLANNED -> SpanKind.DOWN;
            case UNKNOWN -> SpanKind.UNKNOWN;
          };
      String text = describeDuration(each, now) + ": " + each.description();
      lane.paint(each.since(), each.until(), State.of(kind, text));
      lastEnd = Objects.requireNonNullElse(each.until(), now);
    }
    // The status can see a fault before the controller does, for example if all nodes are silent.
    ServiceStatus status = group.availability();
    if (status.outage() != null) {
      Instant since = Objects.requireNonNullElse(status.since(), now);
      lane.paintOver(
          SpanKind.SERVED,
          Collections.max(List.of(since, lastEnd)),
          null,
          State.of(SpanKind.UNKNOWN, status.describeAsSentence(group.name())));
    }
    return lane;
  }

  /** Describes the kind and length of an interruption, such as "unplanned outage of 12 s". */
  static String describeDuration(Interruption interruption, Instant now) {
    Instant until = interruption.until();
    return (interruption.kind() == Interruption.Kind.UNKNOWN
            ? "not known for "
            : Kebab.of(interruption.kind()) + " outage of ")
        + TimeText.formatDuration(
            Duration.between(interruption.since(), Objects.requireNonNullElse(until, now)))
        + (until == null ? " so far" : "");
  }

  /**
   * Returns a lane in which the group is served by its owner at all times since its first start.
   */
  private static LaneBuilder drawOwners(GroupView group, List<JournalEntry> entries) {
    List<Handover> handovers =
        HandoverFinder.findAll(entries).stream()
            .filter(handover -> handover.group().equals(group.name()))
            .toList();
    LaneBuilder lane = new LaneBuilder();
    if (handovers.isEmpty() && group.epoch() > 0) {
      lane.paint(Instant.MIN, null, servedBy(group.owner()));
    } else if (!handovers.isEmpty()
        && !(handovers.getFirst().cause() instanceof Cause.FirstStart)) {
      lane.paint(Instant.MIN, null, servedBy(handovers.getFirst().from()));
    }
    for (Handover handover : handovers) {
      Handover.Timing timing = handover.course();
      Instant ended = handover.ended();
      // In a switchover, the old owner may serve until the new one does.
      if (handover.from() == null || handover.cause().isFailure()) {
        lane.paint(handover.begun(), null, servedBy(handover.to()));
      } else if (timing != null) {
        lane.paint(handover.begun().plus(timing.serve()), null, servedBy(handover.to()));
      } else if (ended != null && handover.outcome() != Handover.Outcome.OVERTAKEN) {
        lane.paint(ended, null, servedBy(handover.to()));
      }
    }
    drawFallbacks(lane, group.name(), entries);
    return lane;
  }

  private static void drawFallbacks(LaneBuilder lane, String group, List<JournalEntry> entries) {
    State atGateway = State.of(SpanKind.SERVED, "served by the NAT gateway");
    Instant since = null;
    for (JournalEntry entry : entries) {
      if (entry.details() instanceof ClusterEvent.FallbackBegun begun
          && begun.group().equals(group)) {
        since = Objects.requireNonNullElse(since, entry.at());
      } else if (entry.details() instanceof ClusterEvent.FallbackEnded ended
          && ended.group().equals(group)) {
        lane.paint(Objects.requireNonNullElse(since, Instant.MIN), entry.at(), atGateway);
        since = null;
      }
    }
    if (since != null) {
      lane.paint(since, null, atGateway);
    }
  }

  private static State servedBy(@Nullable String node) {
    return new State(SpanKind.SERVED, node, node == null ? "served" : "served by " + node);
  }
}
