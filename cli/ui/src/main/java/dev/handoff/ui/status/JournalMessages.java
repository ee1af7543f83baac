package dev.handoff.ui.status;

import dev.handoff.controller.history.Handover;
import dev.handoff.controller.selection.IneligibilityReasons;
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

/** Describes journal events in plain language, for readers who are new to clusters. */
public final class JournalMessages {

  private JournalMessages() {}

  /** Returns a one-line description of a journal entry, without a line terminator. */
  public static String describe(JournalEntry entry) {
    return switch (entry.details()) {
      case ClusterEvent.SpecApplied event ->
          "the spec is stored"
              + (event.by() == null ? "" : " by " + event.by())
              + ": "
              + String.join(", ", event.changes());
      case ClusterEvent.OperatorActed event ->
          (event.by() == null ? "the operator" : event.by())
              + " asked for: "
              + event.command().describe();
      case ClusterEvent.ClusterDestroyed event ->
          "the cluster is deleted: "
              + event.deletionPolicy().describe()
              + describeAddressLocations(event);
      case ClusterEvent.NodeReturned event -> event.node() + " is online";
      case ClusterEvent.NodeUnreachable event ->
          event.node()
              + " is unreachable: no heartbeat for "
              + TimeText.formatDuration(event.unreachableFor());
      case ClusterEvent.NodePoweredOff event -> event.describe();
      case ClusterEvent.OutageEnded event ->
          "%s was down for %s (%s outage: %s)"
              .formatted(
                  event.group(),
                  TimeText.formatDuration(event.lasted()),
                  event.planned() ? "planned" : "unplanned",
                  event.describeCause());
      case ClusterEvent.UnknownTimeEnded event ->
          "for %s, it was not known whether %s served (%s)"
              .formatted(
                  TimeText.formatDuration(event.lasted()),
                  event.group() == null ? "the groups were" : event.group() + " was",
                  event.why().describe());
      case ClusterEvent.ProbeChanged event ->
          event.describe() + (event.before() == null ? "" : " (was " + event.before() + ")");
      case ClusterEvent.PrimaryChanged event -> event.describe();
      case ClusterEvent.MemberChanged event -> event.describe();
      case ClusterEvent.NodeShutDown event -> event.node() + " is shutting down cleanly";
      case ClusterEvent.ResourceFailed event ->
          event.resource()
              + " failed on "
              + event.node()
              + formatDetailSuffix(event.detail())
              + describeFailureConsequence(event);
      case ClusterEvent.ResourceRecovered event -> describeRecovery(event);
      case ClusterEvent.ResourceKilled event -> event.describe();
      case ClusterEvent.WarningRaised event ->
          Kebab.of(event.warning().severity()) + ": " + event.warning().describe();
      case ClusterEvent.UnknownEvent event -> event.describe();
      case ClusterEvent.WarningCleared event when event.closedBecause() != null ->
          "alert closed, because " + event.closedBecause() + ": " + event.warning().title();
      case ClusterEvent.WarningCleared event ->
          WarningDefinition.describeEnd(event.warning().severity())
              + ": "
              + event.warning().title();
      case ClusterEvent.ConstraintExpiring event -> describeExpiringConstraint(event);
      case ClusterEvent.RetryBegun event -> event.describe();
      case ClusterEvent.HandoverBegun event -> describeHandoverStart(event);
      case ClusterEvent.OwnerChanged event ->
          describeOwnerChange(event, Handover.Timing.of(entry, event));
      case ClusterEvent.GroupStopped event ->
          event.group()
              + " is stopped ("
              + event.cause().describe()
              + ")"
              + formatReasonsSuffix(event.reasons());
      case ClusterEvent.GroupPartiallyActive event ->
          "%s: %s (%s)"
                  .formatted(
                      event.group()
                          + (event.cause().isRequestedStop() || event.stopped().isEmpty()
                              ? ""
                              : " is not served"),
                      event.describeResources(),
                      event.cause().describe())
              + formatReasonsSuffix(event.reasons());
      case ClusterEvent.StartFailed event ->
          event.group() + " did not start on " + event.node() + ": " + event.detail();
      case ClusterEvent.AddressMoveRefused event ->
          "%s could not be moved%s, retrying: %s"
              .formatted(
                  event.address(), event.to() == null ? "" : " to " + event.to(), event.detail());
      case ClusterEvent.DriftFound event ->
          event.address()
              + (event.foundAt() == null
                  ? " was not associated"
                  : " was found at " + event.foundAt())
              + "; moving it back to the owner of "
              + event.group();
      case ClusterEvent.FallbackBegun event ->
          "%s falls back to %s: %s"
              .formatted(
                  event.group(),
                  String.join(", ", new TreeSet<>(event.gateways().values())),
                  event.reason());
      case ClusterEvent.FallbackEnded event ->
          event.to() == null
              ? event.group() + " no longer has a fallback"
              : event.group() + " leaves the NAT gateway for " + event.to();
      case ClusterEvent.Held event ->
          groupOrClusterPrefix(event.group())
              + "on hold: "
              + event.hold().describe()
              + (event.hold() instanceof Hold.MoveLimitReached
                  ? " ('handoff cleanup " + event.group() + "' ends that)"
                  : "");
      case ClusterEvent.HoldEnded event ->
          groupOrClusterPrefix(event.group()) + "no longer on hold: " + event.hold().describeEnd();
    };
  }

  private static String describeRecovery(ClusterEvent.ResourceRecovered event) {
    String after =
        event.lasted().isZero() ? "" : " after " + TimeText.formatDuration(event.lasted());
    return event.resource() + " runs on " + event.node() + " again" + after;
  }

  private static String describeExpiringConstraint(ClusterEvent.ConstraintExpiring event) {
    String kind = event.ban() ? "the ban of " : "the move of ";
    String where = event.ban() ? " from " : " to ";
    String then = event.goesTo() == null ? "it stays" : "it goes to " + event.goesTo() + " then";
    return kind
        + event.group()
        + where
        + event.node()
        + " ends at "
        + Timestamps.iso(event.until())
        + "; "
        + then;
  }

  private static String describeHandoverStart(ClusterEvent.HandoverBegun event) {
    String why = " (" + event.cause().describe() + ")";
    if (event.to() == null) {
      return event.group() + " has to stop" + why;
    }
    return event.from() == null
        ? event.group() + " goes to " + event.to() + why
        : event.group() + " leaves " + event.from() + " and goes to " + event.to() + why;
  }

  private static String describeOwnerChange(
      ClusterEvent.OwnerChanged event, Handover.Timing timing) {
    String addresses =
        event.addresses().isEmpty() ? "" : " with " + String.join(", ", event.addresses());
    return "%s runs on %s%s, %s after the %s"
        .formatted(
            event.group(),
            event.to(),
            addresses,
            TimeText.formatDuration(timing.total()),
            event.cause().isFailure() || event.downSince() != null ? "fault" : "decision");
  }

  private static String formatDetailSuffix(@Nullable String detail) {
    return detail == null ? "" : " (" + detail + ")";
  }

  private static String describeFailureConsequence(ClusterEvent.ResourceFailed event) {
    if (event.onFail() != null) {
      return switch (event.onFail()) {
        case STOP -> ": it stays stopped until cleanup";
        case STANDBY -> ": " + event.node() + " is on standby until cleanup";
        case BLOCK -> ": it is left as it is until cleanup";
        case RESTART, IGNORE -> "";
      };
    }
    if (event.failCount() >= ResourceReport.FATAL) {
      return ": it may not run there until the fail-count is reset";
    }
    if (!FailCounts.isFinite(event.threshold()) || event.failCount() > event.threshold()) {
      return ": failure " + event.failCount();
    }
    return Meta.isAtThreshold(event.failCount(), event.threshold())
        ? ": failure " + event.failCount() + " of " + event.threshold() + ", so it has to leave"
        : ": failure "
            + event.failCount()
            + " of "
            + event.threshold()
            + ", so it is restarted there";
  }

  /**
   * Formats the reasons as a suffix for a message, without their "(fix: ...)" hints. The hints in a
   * past entry may be outdated, and {@code handoff status} shows the current ones.
   */
  private static String formatReasonsSuffix(List<String> reasons) {
    return reasons.isEmpty()
        ? ""
        : ": " + IneligibilityReasons.removeRemedies(String.join("; ", reasons));
  }

  private static String groupOrClusterPrefix(@Nullable String group) {
    return group == null ? "the cluster is " : group + " is ";
  }

  private static String describeAddressLocations(ClusterEvent.ClusterDestroyed event) {
    StringBuilder text = new StringBuilder();
    event
        .addresses()
        .forEach(
            (address, location) -> text.append("; ").append(address).append(" ").append(location));
    return text.toString();
  }
}
