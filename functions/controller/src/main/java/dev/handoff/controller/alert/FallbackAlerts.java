package dev.handoff.controller.alert;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Severity;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the alerts about routes that fall back to their NAT gateways or return to a node. */
final class FallbackAlerts {
  private FallbackAlerts() {}

  /**
   * Returns the alert for routes that fall back to their NAT gateway, or null if this entry only
   * continues an open incident.
   */
  static @Nullable AlertContent forFallbackBegun(
      JournalEntry entry, ClusterEvent.FallbackBegun event) {
    Incident incident = entry.incident();
    if (incident != null && !incident.id().equals(entry.id())) {
      return null;
    }
    List<String> why = new ArrayList<>(List.of(event.reason()));
    event.gateways().forEach((route, gateway) -> why.add(route + " goes to " + gateway));
    return AlertContent.of(
            Severity.WARNING,
            "is falling back to the NAT gateway (" + event.reason() + ")",
"""
Open connections break, and new ones have the gateway's public address. The routes come back
once a node has been healthy for a minute.\
""")
        .withAddresses(List.copyOf(event.gateways().keySet()))
        .withGroupAndNode(event.group(), null)
        .withWhy(why);
  }

  static AlertContent forFallbackEnded(JournalEntry entry, ClusterEvent.FallbackEnded event) {
    Incident incident = entry.incident();
    String after =
        incident == null
            ? ""
            : " after " + TimeText.formatDuration(Duration.between(incident.since(), entry.at()));
    String to = event.to();
    return AlertContent.of(
            Severity.INFO,
            (to == null ? "the fallback has ended" : "it leaves the NAT gateway for " + to) + after,
            to == null
                ? "The spec no longer has a managed route with 'fallback' in this group."
                : to + " is healthy, and gets the routes back. Open connections break once more.")
        .withGroupAndNode(event.group(), to);
  }
}
