package dev.handoff.ui.dashboard;

import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.alert.PagedEntry;
import dev.handoff.controller.history.Handover;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.status.JournalMessages;
import java.time.Instant;
import java.util.List;

/**
 * A journal entry as the dashboard lists it.
 *
 * @param event the kind of event, for example {@code owner-changed}
 * @param critical whether the entry has caused a critical alert
 * @param keywords what other parts of the page call this event, so that a search finds it
 */
record EventLine(
    long number, Instant at, String event, String text, boolean critical, String keywords) {

  static EventLine of(JournalEntry entry, List<Handover> handovers) {
    return new EventLine(
        entry.number(),
        entry.at(),
        Kebab.of(entry.details().getClass()),
        JournalMessages.describe(entry),
        Alerts.isCritical(entry),
        PagedEntry.anchorFor(entry.details()) + " " + findKeywords(entry, handovers));
  }

  private static String findKeywords(JournalEntry entry, List<Handover> handovers) {
    return switch (entry.details()) {
      case ClusterEvent.HandoverBegun e -> describeHandover(e.group(), e.epoch(), handovers);
      case ClusterEvent.OwnerChanged e -> describeHandover(e.group(), e.epoch(), handovers);
      case ClusterEvent.OutageEnded _ -> "downtime not served";
      case ClusterEvent.ResourceFailed _, ClusterEvent.StartFailed _ -> "a service failed";
      case ClusterEvent.NodeShutDown _ -> "shut down";
      case ClusterEvent.WarningRaised _, ClusterEvent.WarningCleared _ -> "alert";
      default -> "";
    };
  }

  private static String describeHandover(String group, long epoch, List<Handover> handovers) {
    return handovers.stream()
        .filter(handover -> handover.group().equals(group) && handover.epoch() <= epoch)
        .reduce((_, later) -> later)
        .map(handover -> "handover " + nameKindOf(handover) + " " + handover.describe())
        .orElse("handover");
  }

  private static String nameKindOf(Handover handover) {
    if (handover.isFailover()) {
      return "failover";
    }
    return handover.from() == null ? "start" : "switchover";
  }
}
