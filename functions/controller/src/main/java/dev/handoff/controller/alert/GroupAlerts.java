package dev.handoff.controller.alert;

import static dev.handoff.events.text.TimeText.formatDuration;

import dev.handoff.controller.history.Handover;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Requester;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the alerts about groups that move, start or stop. */
final class GroupAlerts {

  private GroupAlerts() {}

  /**
   * Returns the alert for the start of a failover. Returns null if the handover is not a failover
   * between two nodes, or if its cause has a separate alert. An unreachable node, a failed start
   * and a failure that needs an operator all have separate alerts.
   */
  static @Nullable AlertContent forHandoverBegun(ClusterEvent.HandoverBegun event) {
    boolean needsAlert =
        switch (event.cause()) {
          case Cause.NodeShutDown _,
              Cause.NodeSelfFenced _,
              Cause.NodeRebooted _,
              Cause.NodeTerminated _ ->
              true;
          case Cause.BetterNode better -> better.isFailure();
          case Cause.ServiceFailed failed -> failed.failCount() < ResourceReport.FATAL;
          default -> false;
        };
    if (!needsAlert || event.from() == null || event.to() == null) {
      return null;
    }
    String moveText = event.from() + " -> " + event.to();
    String why = " (" + event.cause().describe() + ")";
    return AlertContent.of(
            Severity.WARNING,
            "is failing over " + moveText + why,
            "Handoff carries out this failover by itself. You need to act only if a critical alert follows.")
        .withShorterSubjects("is failing over" + why)
        .withAddresses(List.of())
        .withGroupAndNode(event.group(), null)
        .withWhy(List.of(describeCause(event.cause())));
  }

  static @Nullable AlertContent forOwnerChanged(
      JournalEntry entry, ClusterEvent.OwnerChanged changed) {
    Incident incident = entry.incident();
    if (changed.cause() instanceof Cause.FallbackEnded && incident == null) {
      // Send no alert here, because FallbackAlerts already reports the end of the fallback.
      return null;
    }
    if (changed.cause() instanceof Cause.OptionalRetry) {
      // The group has served all along, and the end of optional-service-down reports the start.
      return null;
    }
    boolean failover = changed.cause().isFailure();
    String moveText = describeMove(changed).text();
    String why = " (" + changed.cause().describe() + ")";
    String group = changed.group();
    return AlertContent.of(
            failover ? Severity.WARNING : Severity.INFO,
            describeResult(entry, changed) + why,
            summarizeOwnerChange(changed))
        .withShorterSubjects(moveText + why, "is on " + changed.to() + why)
        .withAddresses(changed.addresses().isEmpty() ? List.of(group) : changed.addresses())
        .withGroupAndNode(group, changed.to())
        .withWhy(buildWhySection(changed))
        .withTimeline(
            changed.cause() instanceof Cause.Adopted ? List.of() : buildTimeline(entry, changed));
  }

  /** Returns where the group went and how long that took, as in "is back at a after 29 s". */
  static String describeResult(JournalEntry entry, ClusterEvent.OwnerChanged changed) {
    MoveText move = describeMove(changed);
    if (changed.cause() instanceof Cause.Adopted) {
      // Omit the duration. Someone moved the group outside Handoff, so Handoff does not know how
      // long the move took.
      return move.text();
    }
    String duration = formatDuration(Handover.Timing.of(entry, changed).total());
    return move.text() + " " + move.beforeDuration() + " " + duration;
  }

  /** Where a group went, and the words that introduce how long that took. */
  private record MoveText(String text, String beforeDuration) {}

  private static MoveText describeMove(ClusterEvent.OwnerChanged changed) {
    String from = changed.from();
    String to = changed.to();
    boolean hasNoOtherOrigin = from == null || from.equals(to);
    return switch (changed.cause()) {
      case Cause.Drift _ -> new MoveText("is back at " + to, "after at most");
      case Cause cause when cause.isRollback() -> new MoveText("is back at " + to, "after");
      case Cause.Cancelled _, Cause.Adopted _ -> new MoveText("stays on " + to, "after");
      case Cause.NodeEligible _ when hasNoOtherOrigin ->
          new MoveText("is served again by " + to, "after");
      case Cause _ when hasNoOtherOrigin ->
          new MoveText(
              (changed.addresses().isEmpty() ? "runs on " : "is served by ") + to, "after");
      default -> new MoveText("moved " + from + " -> " + to, "in");
    };
  }

  private static String summarizeOwnerChange(ClusterEvent.OwnerChanged changed) {
    return switch (changed.cause()) {
      case Cause.Operator(_, _, _, Requester requester)
          when requester != null && requester.drill() ->
          "This was a drill. Nothing has failed.";
      case Cause.Drift _ -> "Handoff has moved the address back.";
      case Cause.Adopted _ when changed.from() != null ->
          "When maintenance ended, %s was serving the group, so it has replaced %s as the owner. Handoff has moved and restarted nothing. An automatic failback waits for 'handoff cleanup %s'."
              .formatted(changed.to(), changed.from(), changed.group());
      case Cause.NewPrimary _ ->
          "The address has followed the new primary. If nobody has asked for a switchover, find out why the former one was replaced.";
      case Cause.Cancelled _ -> "The move did not take place.";
      case Cause.MoveFailed _ ->
          "The move has failed, and %s serves clients, even if it is banned. Do not shut it down. Handoff does not try again until you act."
              .formatted(changed.to());
      case Cause.TakeoverFailed failed when failed.returns() ->
          "%1$s could not take over, so the switchover was rolled back, and %2$s serves again. Do not shut down %2$s. If you requested a standby or a move, Handoff has cancelled that request. An automatic failback waits until the failure is cleared."
              .formatted(failed.node(), changed.to());
      case Cause cause when cause.isFailure() ->
          "The failover has finished. Its cause may still need a fix.";
      default -> "";
    };
  }

  private static List<String> buildWhySection(ClusterEvent.OwnerChanged changed) {
    List<String> why = new ArrayList<>(List.of(describeCause(changed.cause())));
    // List the addresses in the body, because the subject has room for only two.
    if (changed.addresses().size() > 2) {
      why.add("addresses: " + String.join(", ", changed.addresses()));
    }
    if (changed.cause() instanceof Cause.Operator(_, _, _, Requester requester)
        && requester != null
        && requester.by() != null) {
      why.add("requested by " + requester.by());
    }
    if (changed.cause() instanceof Cause.Operator(_, Instant until, String undo, _)
        && undo != null) {
      why.add(
          "in force: "
              + (until == null ? "until it is lifted" : "until " + Phrases.formatDateTime(until))
              + "; lifted by: "
              + undo);
    }
    return why;
  }

  private static List<String> buildTimeline(JournalEntry entry, ClusterEvent.OwnerChanged changed) {
    Instant decidedAt = entry.at().minus(changed.serve());
    Instant lastHealthyAt = decidedAt.minus(changed.detect());
    Incident incident = entry.incident();
    Timeline timeline = new Timeline();
    if (changed.downSince() != null) {
      timeline.add(changed.downSince(), "outage began");
    } else {
      if (incident != null && incident.since().isBefore(lastHealthyAt)) {
        timeline.add(incident.since(), "incident began");
      }
      if (changed.cause().isFailure() && changed.detect().isPositive()) {
        timeline.add(lastHealthyAt, "fault began");
      }
    }
    timeline.add(decidedAt, "decided");
    if (!changed.addresses().isEmpty()) {
      timeline.add(
          decidedAt.plus(changed.move()),
          (changed.addresses().size() == 1 ? "address" : "addresses")
              // Write "in place" instead of "moved" after a first start or a cancelled move,
              // because the addresses may have pointed to the owner all along.
              + (changed.cause() instanceof Cause.FirstStart
                      || changed.cause() instanceof Cause.Cancelled
                  ? " in place"
                  : " moved"));
    }
    timeline.add(entry.at(), "served by " + changed.to());
    return timeline.formatLines();
  }

  static AlertContent forGroupStopped(ClusterEvent.GroupStopped event) {
    String group = event.group();
    String why = " (" + event.cause().describe() + ")";
    if (event.cause().isRequestedStop()) {
      return AlertContent.of(Severity.INFO, "is stopped" + why, "The stop was requested.")
          .withAddresses(List.of())
          .withGroupAndNode(group, null);
    }
    List<String> reasons =
        event.reasons().isEmpty() ? List.of("no node may run it") : event.reasons();
    return AlertContent.of(
            Severity.WARNING,
            "no node may run it" + (event.cause() instanceof Cause.NoEligibleNode ? "" : why),
            "The group starts automatically as soon as a node is eligible.")
        .withGroupAndNode(group, null)
        .withWhy(formatAsBullets(reasons));
  }

  /**
   * Returns the alert for a group that runs only in part, or null if it lacks only optional
   * services. The warning {@code optional-service-down} reports those.
   */
  static @Nullable AlertContent forGroupPartiallyActive(ClusterEvent.GroupPartiallyActive event) {
    if (event.onlyOptional()) {
      return null;
    }
    String group = event.group();
    boolean isStoppedBySpec = event.cause() instanceof Cause.TargetRoleStopped;
    String stoppedText =
        ClusterEvent.GroupPartiallyActive.describeUnplaced(event.stopped(), event.blocked());
    String why = " (" + event.cause().describe() + ")";
    String parts =
        "Only a part of the group is in place (" + event.describeResources() + "), because ";
    AlertContent content =
        isStoppedBySpec
            ? AlertContent.of(Severity.INFO, stoppedText + why, parts + "the spec asks for that.")
            : AlertContent.of(
                Severity.WARNING,
                "it runs only in part: " + stoppedText + why,
                parts
                    + "no node is eligible to run the whole group. The rest starts automatically as soon as a node is eligible.");
    return content
        .withShorterSubjects("it runs only in part" + why)
        .withGroupAndNode(group, event.node())
        .withWhy(formatAsBullets(event.reasons()));
  }

  static List<String> formatAsBullets(List<String> lines) {
    return lines.stream().map(line -> "- " + line).toList();
  }

  /** Describes the cause of a handover, including the node on which it occurred. */
  static String describeCause(Cause cause) {
    return switch (cause) {
      case Cause.ServiceFailed failed -> cause.describe() + " on " + failed.node();
      case Cause.NodeRebooted rebooted -> rebooted.node() + " rebooted";
      case Cause.NodeSelfFenced selfFenced ->
          selfFenced.node()
              + " got no replies from the store in time, so self-fencing has stopped its services";
      case Cause.NodeShutDown shutDown -> shutDown.node() + " announced its shutdown";
      case Cause.Drift _ -> "something other than this cluster moved the address";
      default -> cause.describe();
    };
  }
}
