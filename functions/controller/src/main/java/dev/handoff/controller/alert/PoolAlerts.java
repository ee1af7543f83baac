package dev.handoff.controller.alert;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Severity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the alerts about the members of a pool (an Auto Scaling group). The successful replacement
 * of a node causes only one alert.
 */
final class PoolAlerts {
  private PoolAlerts() {}

  static @Nullable AlertContent forMemberChanged(
      JournalEntry entry, ClusterEvent.MemberChanged changed) {
    String subject = changed.describe();
    Incident incident = entry.incident();
    AlertContent content =
        switch (changed.change()) {
          case ADDED, READY, DRAINING -> null;
          case REPLACES ->
              AlertContent.of(
                  Severity.INFO, subject, "The new node can take over. No action is needed.");
          case REMOVED ->
              incident == null
                  ? null
                  : AlertContent.of(
                      Severity.INFO,
                      subject,
                      "The unreachable node is gone. Its Auto Scaling group replaces it.");
          case UNFIT ->
              AlertContent.of(
                      Severity.WARNING,
                      "the new node " + changed.node() + " cannot take over",
                      "Handoff does not report the new node as ready, so Auto Scaling will terminate it and keep the old nodes.")
                  .withWhy(List.of(String.valueOf(changed.detail())));
        };
    return content == null ? null : content.withGroupAndNode(null, changed.node());
  }
}
