package dev.handoff.controller.alert;

import static dev.handoff.events.text.TimeText.formatDuration;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Severity;
import dev.handoff.events.WarningKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the alerts about nodes, holds and the whole cluster. */
final class ClusterAlerts {

  private ClusterAlerts() {}

  /**
   * Returns the alert for an unreachable node, or null if the node already has an open incident.
   * This avoids a second alert if the node is found unreachable again after a hold has ended.
   */
  static @Nullable AlertContent forNodeUnreachable(
      JournalEntry entry, ClusterEvent.NodeUnreachable event) {
    Incident incident = entry.incident();
    if (incident != null && !incident.id().equals(entry.id())) {
      return null;
    }
    return AlertContent.of(
            Severity.WARNING,
            event.node() + " is unreachable",
            "%s has sent no heartbeat for %s. Handoff moves nothing to this node until it is back."
                .formatted(event.node(), formatDuration(event.unreachableFor())))
        .withGroupAndNode(null, event.node());
  }

  static AlertContent forNodePoweredOff(ClusterEvent.NodePoweredOff event) {
    String confirmation = event.unconfirmed() ? " The cloud has not confirmed it." : "";
    return AlertContent.of(
            Severity.WARNING,
            event.describeAction(),
            "%s, so that %s cannot run twice.%s"
                .formatted(event.describeAction(), event.group(), confirmation))
        .withGroupAndNode(null, event.node())
        .withWhy(List.of(event.reason(), event.describeRemedy()));
  }

  /**
   * Returns the alert for a node that is reachable again, or null if the node was not reported as
   * unreachable before.
   */
  static @Nullable AlertContent forNodeReturned(
      JournalEntry entry, ClusterEvent.NodeReturned event) {
    Incident incident = entry.incident();
    if (incident == null) {
      return null;
    }
    Duration absence = Duration.between(incident.since(), entry.at());
    return AlertContent.of(
            Severity.INFO,
            "%s is back after %s".formatted(event.node(), formatDuration(absence)),
            "The node is reachable again, and can run groups if its services are healthy.")
        .withGroupAndNode(null, event.node());
  }

  /**
   * Returns the alert for a group or cluster that was put on hold. A repeated hold gets an alert
   * too, because any hold may turn out to be a long one.
   */
  static AlertContent forHoldStarted(ClusterEvent.Held event) {

    Hold hold = event.hold();
    return AlertContent.of(
            event.group() == null ? Severity.CRITICAL : Severity.WARNING,
            summarizeHold(hold),
            describeConsequences(hold))
        .withWhy(
            switch (hold) {
              case Hold.FenceRefused refused -> List.of("the cloud's answer: " + refused.detail());
              case Hold.RecordTooLarge large -> List.of(large.detail());
              default -> List.of();
            })
        .withGroupAndNode(event.group(), null);
  }

  private static String describeConsequences(Hold hold) {
    return switch (hold) {
      case Hold.AllUnreachable _ -> WarningKind.ALL_UNREACHABLE.definition().meaning();
      case Hold.MoveLimitReached h ->
          """
          The group has moved too often, so it does not move to a preferred node before %s. It
          still fails over if its node fails.\
          """
              .formatted(Phrases.formatDateTime(h.until()));
      case Hold.StopFailed h ->
          """
          The group has to leave %s, but its service there does not stop. Handoff does not start it
          on another node, because it must not run twice.\
          """
              .formatted(h.node());
      case Hold.FenceRefused h ->
          """
          Handoff does not start the group on another node until %s is off, and the cloud refuses
          to stop that instance.\
          """
              .formatted(h.node());
      case Hold.FenceUnconfirmed h ->
          """
          Handoff does not start the group on another node until the cloud confirms that %s is
          off. Its zone may be down.\
          """
              .formatted(h.node());
      case Hold.RecordBehind _ ->
          "Handoff's latest decisions are missing from the cluster record, usually because someone has restored the record from a backup. Your services keep running, but nothing fails over until you apply your spec again.";
      case Hold.RecordTooLarge _ ->
          "Handoff cannot save a decision, so nothing fails over until the record fits into the store again.";
    };
  }

  static AlertContent forHoldEnded(JournalEntry entry, ClusterEvent.HoldEnded ended) {

    Incident incident = entry.incident();
    String after =
        incident == null
            ? ""
            : " after " + formatDuration(Duration.between(incident.since(), entry.at()));
    return AlertContent.of(
            Severity.INFO,
            ended.hold().describeEnd() + after,
            "This ends the alert '" + summarizeHold(ended.hold()) + "'.")
        .withGroupAndNode(ended.group(), null);
  }

  private static String summarizeHold(Hold hold) {
    return switch (hold) {
      case Hold.AllUnreachable _ -> WarningKind.ALL_UNREACHABLE.definition().title();
      case Hold.MoveLimitReached h ->
          "the move limit holds it after %d %s"
              .formatted(h.moves(), h.moves() == 1 ? "move" : "moves");
      case Hold.StopFailed h -> h.node() + " could not stop it";
      case Hold.FenceRefused h -> h.node() + " could not be powered off";
      case Hold.FenceUnconfirmed h -> h.node() + " is not confirmed to be off";
      case Hold.RecordTooLarge _ -> "the cluster record is too large";
      case Hold.RecordBehind _ -> "its record is out of date, so apply your spec";
    };
  }

  static AlertContent forConstraintExpiring(
      JournalEntry entry, ClusterEvent.ConstraintExpiring expiring) {
    String timeLeft = formatDuration(Duration.between(entry.at(), expiring.until()));
    String consequence =
        expiring.goesTo() == null ? "stays where it is" : "moves to " + expiring.goesTo();
    String constraintText =
        expiring.ban() ? "ban from " + expiring.node() : "move to " + expiring.node();
    return AlertContent.of(
            expiring.goesTo() == null ? Severity.INFO : Severity.WARNING,
            "the %s ends in %s, and it then %s".formatted(constraintText, timeLeft, consequence),
            "The manual %s ends at %s. The spec alone then decides where %s runs, so it %s."
                .formatted(
                    constraintText,
                    Phrases.formatDateTime(expiring.until()),
                    expiring.group(),
                    consequence))
        .withShorterSubjects("the %s ends in %s".formatted(constraintText, timeLeft))
        .withGroupAndNode(expiring.group(), expiring.node());
  }

  static AlertContent forClusterDestroyed(ClusterEvent.ClusterDestroyed event) {
    List<String> addresses = new ArrayList<>();
    event.addresses().forEach((shown, where) -> addresses.add("- " + shown + ": " + where));
    return AlertContent.of(
            Severity.WARNING,
            "nothing fails over any more; the cluster was destroyed",
            "%s has destroyed the cluster: %s."
                .formatted(
                    event.by() == null ? "An operator" : event.by(),
                    event.deletionPolicy().describe()))
        .withWhy(addresses);
  }

  static AlertContent forUnknownEvent(ClusterEvent.UnknownEvent event) {
    return AlertContent.of(
            Severity.WARNING, event.describe(), "This version of Handoff does not know that event.")
        .withGroupAndNode(event.group(), event.node());
  }
}
