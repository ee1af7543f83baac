package dev.handoff.ui.status;

import dev.handoff.controller.history.Handover;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.WarningDefinition;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.text.FailCounts;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.text.Timestamps;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Describes events for readers who are new to clusters. */
public final class JournalMessages {

  private JournalMessages() {}

  /** Returns one line, without a newline. */
  public static String of(JournalEntry entry) {
    return switch (entry.details()) {
      case ClusterEvent.SpecApplied h ->
          "the spec is stored"
              + (h.by() == null ? "" : " by " + h.by())
              + ": "
              + String.join(", ", h.changes());
      case ClusterEvent.OperatorActed h ->
          (h.by() == null ? "the operator" : h.by()) + " asked for: " + h.command().describe();
      case ClusterEvent.ClusterDestroyed h ->
          "the cluster is deleted: " + h.deletionPolicy().describe() + addresses(h);
      case ClusterEvent.NodeReturned h -> h.node() + " is online";
      case ClusterEvent.NodeUnreachable h ->
          h.node() + " is unreachable: no heartbeat for " + TimeText.span(h.unreachableFor());
      case ClusterEvent.ProbeChanged h ->
          h.describe() + (h.before() == null ? "" : " (was " + h.before() + ")");
      case ClusterEvent.PrimaryChanged h -> h.describe();
      case ClusterEvent.MemberChanged h -> h.describe();
      case ClusterEvent.NodeShutDown h -> h.node() + " is shutting down cleanly";
      case ClusterEvent.ResourceFailed h ->
          h.resource() + " failed on " + h.node() + because(h.detail()) + counted(h);
      case ClusterEvent.ResourceRecovered h -> recovered(h);
      case ClusterEvent.ResourceKilled h -> h.describe();
      case ClusterEvent.WarningRaised h ->
          Kebab.of(h.warning().severity()) + ": " + h.warning().describe();
      case ClusterEvent.UnknownEvent h -> h.describe();
      case ClusterEvent.WarningCleared h when h.closedBecause() != null ->
          "alert closed, because " + h.closedBecause() + ": " + h.warning().title();
      case ClusterEvent.WarningCleared h ->
          WarningDefinition.describeEnd(h.warning().severity()) + ": " + h.warning().title();
      case ClusterEvent.ConstraintExpiring h -> expires(h);
      case ClusterEvent.HandoverBegun h -> begun(h);
      case ClusterEvent.OwnerChanged h -> changed(h, Handover.Timing.of(entry, h));
      case ClusterEvent.GroupStopped h ->
          h.group() + " is stopped (" + h.cause().describe() + ")" + reasons(h.reasons());
      case ClusterEvent.GroupPartiallyActive h ->
          "%s: %s (%s)"
                  .formatted(
                      h.group()
                          + (h.cause().isWantedStop() || h.stopped().isEmpty()
                              ? ""
                              : " is not served"),
                      h.parts(),
                      h.cause().describe())
              + reasons(h.reasons());
      case ClusterEvent.StartFailed h ->
          h.group() + " did not start on " + h.node() + ": " + h.detail();
      case ClusterEvent.AddressMoveRefused h ->
          "%s could not be moved%s, retrying: %s"
              .formatted(h.address(), h.to() == null ? "" : " to " + h.to(), h.detail());
      case ClusterEvent.DriftFound h ->
          h.address()
              + (h.foundAt() == null ? " was not associated" : " was found at " + h.foundAt())
              + "; moving it back to the owner of "
              + h.group();
      case ClusterEvent.FallbackBegun h ->
          "%s falls back to %s: %s"
              .formatted(
                  h.group(), String.join(", ", new TreeSet<>(h.gateways().values())), h.reason());
      case ClusterEvent.FallbackEnded h ->
          h.to() == null
              ? h.group() + " no longer has a fallback"
              : h.group() + " leaves the NAT gateway for " + h.to();
      case ClusterEvent.Held h ->
          about(h.group())
              + "on hold: "
              + h.hold().describe()
              + (h.hold() instanceof Hold.MoveLimitReached
                  ? " ('handoff cleanup " + h.group() + "' ends that)"
                  : "");
      case ClusterEvent.HoldEnded h ->
          about(h.group()) + "no longer on hold: " + h.hold().describeEnd();
    };
  }

  private static String recovered(ClusterEvent.ResourceRecovered h) {
    String after = h.lasted().isZero() ? "" : " after " + TimeText.span(h.lasted());
    return h.resource() + " runs on " + h.node() + " again" + after;
  }

  private static String expires(ClusterEvent.ConstraintExpiring h) {
    String kind = h.ban() ? "the ban of " : "the move of ";
    String where = h.ban() ? " from " : " to ";
    String then = h.goesTo() == null ? "it stays" : "it goes to " + h.goesTo() + " then";
    return kind
        + h.group()
        + where
        + h.node()
        + " ends at "
        + Timestamps.iso(h.until())
        + "; "
        + then;
  }

  private static String begun(ClusterEvent.HandoverBegun h) {
    String why = " (" + h.cause().describe() + ")";
    if (h.to() == null) {
      return h.group() + " has to stop" + why;
    }
    return h.from() == null
        ? h.group() + " goes to " + h.to() + why
        : h.group() + " leaves " + h.from() + " and goes to " + h.to() + why;
  }

  private static String changed(ClusterEvent.OwnerChanged h, Handover.Timing timing) {
    String addresses = h.addresses().isEmpty() ? "" : " with " + String.join(", ", h.addresses());
    return "%s runs on %s%s, %s after the %s"
        .formatted(
            h.group(),
            h.to(),
            addresses,
            TimeText.span(timing.total()),
            h.cause().isFailure() ? "fault" : "decision");
  }

  private static String because(@Nullable String detail) {
    return detail == null ? "" : " (" + detail + ")";
  }

  private static String counted(ClusterEvent.ResourceFailed h) {
    if (h.onFail() != null) {
      return switch (h.onFail()) {
        case STOP -> ": it stays stopped until cleanup";
        case STANDBY -> ": " + h.node() + " is on standby until cleanup";
        case BLOCK -> ": it is left as it is until cleanup";
        case RESTART, IGNORE -> "";
      };
    }
    if (h.failCount() >= ResourceReport.FATAL) {
      return ": it may not run there until the fail-count is reset";
    }
    if (!FailCounts.isFinite(h.threshold()) || h.failCount() > h.threshold()) {
      return ": failure " + h.failCount();
    }
    return Meta.isAtThreshold(h.failCount(), h.threshold())
        ? ": failure " + h.failCount() + " of " + h.threshold() + ", so it has to leave"
        : ": failure " + h.failCount() + " of " + h.threshold() + ", so it is restarted there";
  }

  /** Leaves out the commands that would have helped then. Status has the ones that help now. */
  private static String reasons(List<String> reasons) {
    return reasons.isEmpty()
        ? ""
        : ": " + String.join("; ", reasons).replaceAll(" \\(fix: [^)]*\\)", "");
  }

  private static String about(@Nullable String group) {
    return group == null ? "the cluster is " : group + " is ";
  }

  private static String addresses(ClusterEvent.ClusterDestroyed h) {
    StringBuilder text = new StringBuilder();
    h.addresses()
        .forEach((shown, where) -> text.append("; ").append(shown).append(" ").append(where));
    return text.toString();
  }
}
