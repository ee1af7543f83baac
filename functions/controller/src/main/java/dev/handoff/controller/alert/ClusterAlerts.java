package dev.handoff.controller.alert;

import static dev.handoff.events.text.TimeText.span;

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

/** The alerts about nodes, holds, and the whole cluster. */
final class ClusterAlerts {

  private ClusterAlerts() {}

  /** The alert about an unreachable node is not repeated after a hold has ended. */
  static @Nullable AlertContent unreachable(
      JournalEntry entry, ClusterEvent.NodeUnreachable unreachable) {
    Incident incident = entry.incident();
    if (incident != null && !incident.id().equals(entry.id())) {
      return null;
    }
    return AlertContent.of(
            Severity.WARNING,
            unreachable.node() + " is unreachable",
            "%s has sent no heartbeat for %s. Handoff moves nothing to this node until it is back."
                .formatted(unreachable.node(), span(unreachable.unreachableFor())))
        .withGroupAndNode(null, unreachable.node());
  }

  /** The return of a node is alerted only if it was alerted as unreachable. */
  static @Nullable AlertContent returned(JournalEntry entry, ClusterEvent.NodeReturned returned) {
    Incident incident = entry.incident();
    if (incident == null) {
      return null;
    }
    Duration away = Duration.between(incident.since(), entry.at());
    return AlertContent.of(
            Severity.INFO,
            "%s is back after %s".formatted(returned.node(), span(away)),
            "The node is reachable again, and can run groups if its services are healthy.")
        .withGroupAndNode(null, returned.node());
  }

  /** A hold is alerted each time, because the next one may be the one that lasts. */
  static AlertContent held(ClusterEvent.Held held) {

    Hold hold = held.hold();
    return AlertContent.of(
            held.group() == null ? Severity.CRITICAL : Severity.WARNING,
            summarize(hold),
            meaning(hold))
        .withWhy(
            switch (hold) {
              case Hold.FenceRefused refused -> List.of("the cloud's answer: " + refused.detail());
              case Hold.RecordTooLarge large -> List.of(large.detail());
              default -> List.of();
            })
        .withGroupAndNode(held.group(), null);
  }

  private static String meaning(Hold hold) {
    return switch (hold) {
      case Hold.AllUnreachable _ -> WarningKind.ALL_UNREACHABLE.definition().meaning();
      case Hold.MoveLimitReached h ->
          """
          The group has moved too often, so it does not move to a preferred node before %s. It
          still fails over if its node fails.\
          """
              .formatted(Phrases.moment(h.until()));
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

  static AlertContent holdEnded(JournalEntry entry, ClusterEvent.HoldEnded ended) {

    Incident incident = entry.incident();
    String after =
        incident == null ? "" : " after " + span(Duration.between(incident.since(), entry.at()));
    return AlertContent.of(
            Severity.INFO,
            ended.hold().describeEnd() + after,
            "This ends the alert '" + summarize(ended.hold()) + "'.")
        .withGroupAndNode(ended.group(), null);
  }

  private static String summarize(Hold hold) {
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

  static AlertContent expires(JournalEntry entry, ClusterEvent.ConstraintExpiring expiring) {
    String left = span(Duration.between(entry.at(), expiring.until()));
    String then = expiring.goesTo() == null ? "stays where it is" : "moves to " + expiring.goesTo();
    String what = expiring.ban() ? "ban from " + expiring.node() : "move to " + expiring.node();
    return AlertContent.of(
            expiring.goesTo() == null ? Severity.INFO : Severity.WARNING,
            "the %s ends in %s, and it then %s".formatted(what, left, then),
            "The manual %s ends at %s. The spec alone then decides where %s runs, so it %s."
                .formatted(what, Phrases.moment(expiring.until()), expiring.group(), then))
        .withShorterSubjects("the %s ends in %s".formatted(what, left))
        .withGroupAndNode(expiring.group(), expiring.node());
  }

  static AlertContent destroyed(ClusterEvent.ClusterDestroyed destroyed) {
    List<String> addresses = new ArrayList<>();
    destroyed.addresses().forEach((shown, where) -> addresses.add("- " + shown + ": " + where));
    return AlertContent.of(
            Severity.WARNING,
            "nothing fails over any more; the cluster was destroyed",
            "%s has run 'handoff destroy': %s."
                .formatted(
                    destroyed.by() == null ? "An operator" : destroyed.by(),
                    destroyed.deletionPolicy().describe()))
        .withWhy(addresses);
  }

  static AlertContent unknown(ClusterEvent.UnknownEvent event) {
    return AlertContent.of(
            Severity.WARNING, event.describe(), "This version of Handoff does not know that event.")
        .withGroupAndNode(event.group(), event.node());
  }
}
