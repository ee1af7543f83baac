package dev.handoff.controller.alert;

import static dev.handoff.controller.alert.Phrases.place;
import static dev.handoff.events.text.TimeText.span;

import dev.handoff.controller.alert.AlertContent.Command;
import dev.handoff.controller.history.Handover;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.ResourceReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The alerts about where a group runs. */
final class GroupAlerts {

  private GroupAlerts() {}

  /**
   * Reports the start of a failover, unless its cause has its own alert: an unreachable node, a
   * failed start, or a failure that needs an operator.
   */
  static @Nullable AlertContent begun(JournalEntry entry, ClusterEvent.HandoverBegun begun) {
    boolean needsAlert =
        switch (begun.cause()) {
          case Cause.NodeLeft _,
              Cause.NodeIsolated _,
              Cause.NodeRebooted _,
              Cause.NodeTerminated _ ->
              true;
          case Cause.BetterNode better -> better.isUnplanned();
          case Cause.ServiceFailed failed -> failed.failCount() < ResourceReport.FATAL;
          default -> false;
        };
    if (!needsAlert || begun.from() == null || begun.to() == null) {
      return null;
    }
    String way = begun.from() + " -> " + begun.to();
    String why = " (" + begun.cause().describe() + ")";
    return AlertContent.of(
            Severity.WARNING,
            place(entry, begun.group()) + ": failing over " + way + why,
            """
            %s is moving to %s. Another alert follows when it is served again, or if
            the failover fails.\
            """
                .formatted(begun.group(), begun.to()),
            new Command("status --watch", "shows the progress"))
        .orShorter(begun.group() + ": failing over " + way + why, begun.group() + ": " + way + why)
        .about(begun.group(), null)
        .because(List.of(cause(begun.cause())));
  }

  static @Nullable AlertContent moved(JournalEntry entry, ClusterEvent.OwnerChanged changed) {
    Incident incident = entry.incident();
    if (changed.cause() instanceof Cause.Drift && incident != null && !incident.shouldAlert()) {
      return null;
    }
    if (changed.cause() instanceof Cause.FallbackEnded && incident == null) {
      return null; // The end of the fallback has its own alert.
    }
    boolean unplanned = changed.cause().isUnplanned();
    String what =
        switch (changed.addresses().size()) {
          case 0 -> "";
          case 1, 2 -> " " + String.join(", ", changed.addresses());
          default -> " " + changed.addresses().size() + " addresses";
        };
    String way = way(changed) + span(Handover.Timing.of(entry, changed).total());
    String why = " (" + changed.cause().describe() + ")";
    String group = changed.group();
    return AlertContent.of(
            unplanned ? Severity.WARNING : Severity.INFO,
            place(entry, group) + ":" + what + way + why,
            summary(changed),
            commands(changed))
        .orShorter(
            group + ":" + what + way + why,
            place(entry, group) + ":" + way + why,
            group + ":" + way + why,
            group + ":" + way)
        .about(group, changed.to())
        .because(because(changed))
        .when(timeline(entry, changed));
  }

  private static String way(ClusterEvent.OwnerChanged changed) {
    String from = changed.from();
    return switch (changed.cause()) {
      case Cause.Drift _ -> " back at " + changed.to() + " after at most ";
      case Cause.CalledOff _ -> " stays on " + changed.to() + " after ";
      case Cause.NodeEligible _ when from == null || from.equals(changed.to()) ->
          " again on " + changed.to() + " after ";
      case Cause _ when from == null || from.equals(changed.to()) -> " on " + changed.to() + " in ";
      default -> " moved " + from + " -> " + changed.to() + " in ";
    };
  }

  private static String summary(ClusterEvent.OwnerChanged changed) {
    return "%s%s serves %s (epoch %d)."
        .formatted(
            changed.cause().isUnplanned() ? "Resolved: " : "",
            changed.to(),
            changed.group(),
            changed.epoch());
  }

  private static List<String> because(ClusterEvent.OwnerChanged changed) {
    List<String> why = new ArrayList<>(List.of(cause(changed.cause())));
    if (changed.addresses().size() > 2) { // The subject names up to two.
      why.add("addresses: " + String.join(", ", changed.addresses()));
    }
    if (changed.cause() instanceof Cause.Operator(String _, Instant until, String lift)
        && lift != null) {
      why.add(
          "in force: "
              + (until == null ? "until it is lifted" : "until " + Phrases.moment(until))
              + "; lifted by: "
              + lift);
    }
    return why;
  }

  private static List<String> timeline(JournalEntry entry, ClusterEvent.OwnerChanged changed) {
    Instant decided = entry.at().minus(changed.serve());
    Instant failed = decided.minus(changed.detect());
    Incident incident = entry.incident();
    Timeline timeline = new Timeline();
    if (incident != null && incident.since().isBefore(failed)) {
      timeline.add(incident.since(), "incident began");
    }
    if (changed.cause().isUnplanned() && changed.detect().isPositive()) {
      timeline.add(failed, "last known healthy");
    }
    timeline.add(decided, "decided");
    if (!changed.addresses().isEmpty()) {
      timeline.add(
          decided.plus(changed.move()),
          (changed.addresses().size() == 1 ? "address" : "addresses")
              // The first owner may have had them all along.
              + (changed.cause() instanceof Cause.FirstStart ? " in place" : " moved"));
    }
    timeline.add(entry.at(), "served by " + changed.to());
    return timeline.lines();
  }

  private static Command[] commands(ClusterEvent.OwnerChanged changed) {
    Command explain =
        new Command("explain " + changed.group(), "shows why it is there and what would move it");
    return changed.cause() instanceof Cause.ServiceFailed failed
        ? new Command[] {
          explain,
          new Command(
              "cleanup " + failed.resource() + " " + failed.node(),
              "after the fix: lets " + failed.node() + " run it again")
        }
        : new Command[] {explain};
  }

  static AlertContent stopped(JournalEntry entry, ClusterEvent.GroupStopped stopped) {
    String group = stopped.group();
    String why = " (" + stopped.cause().describe() + ")";
    String subject = place(entry, group) + ": stopped" + why;
    if (stopped.cause().isWantedStop()) {
      return AlertContent.of(
              Severity.INFO,
              subject,
              "The stop was requested: " + stopped.cause().describe() + ".",
              new Command("explain " + group, "shows what would start it"))
          .about(group, null);
    }
    List<String> reasons =
        stopped.reasons().isEmpty() ? List.of("no node may run it") : stopped.reasons();
    String noNodeSubject = place(entry, group) + ": stopped, no node may run it" + why;
    return AlertContent.of(
            Severity.CRITICAL,
            stopped.cause() instanceof Cause.NoEligibleNode ? subject : noNodeSubject,
            """
            No node serves %s. It starts automatically as soon as a node may run it. The
            reason for each node is listed below, with a fix if there is one.\
            """
                .formatted(group),
            new Command("explain " + group, "shows what would start it"),
            new Command("cleanup " + group, "after the fix: clears its failures"))
        .orShorter(subject, group + ": stopped" + why)
        .about(group, null)
        .because(bulleted(reasons));
  }

  static AlertContent incomplete(JournalEntry entry, ClusterEvent.GroupPartiallyActive incomplete) {
    String group = incomplete.group();
    boolean wanted = incomplete.cause() instanceof Cause.TargetRoleStopped;
    String parts = incomplete.parts();
    String why = " (" + incomplete.cause().describe() + ")";
    AlertContent content =
        wanted
            ? AlertContent.of(
                Severity.INFO,
                place(entry, group) + ": " + parts + why,
                "Its target-role in the spec is stopped.")
            : AlertContent.of(
                Severity.CRITICAL,
                place(entry, group) + ": " + parts + why,
                """
                %s %s: no node may run the whole group. It resumes automatically
                as soon as one may.\
                """
                    .formatted(
                        group, incomplete.stopped().isEmpty() ? "is blocked" : "is not served"),
                new Command("cleanup " + group, "after the fix: clears its failures"),
                new Command("explain " + group, "shows what else would help"));
    return content
        .orShorter(group + ": " + parts + why, group + ": runs only in part" + why)
        .about(group, incomplete.node())
        .because(bulleted(incomplete.reasons()));
  }

  static List<String> bulleted(List<String> lines) {
    return lines.stream().map(line -> "- " + line).toList();
  }

  /** Describes the cause, including its node. */
  static String cause(Cause cause) {
    return switch (cause) {
      case Cause.ServiceFailed failed -> cause.describe() + " on " + failed.node();
      case Cause.NodeRebooted rebooted ->
          rebooted.node() + " rebooted and starts nothing without a new order";
      case Cause.NodeIsolated isolated ->
          isolated.node()
              + " gets no replies from the store in time, so isolation has stopped its services";
      case Cause.NodeLeft left -> left.node() + " announced its shutdown";
      case Cause.Drift _ -> "the address was moved outside this cluster's control";
      default -> cause.describe();
    };
  }
}
