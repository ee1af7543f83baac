package dev.handoff.simulation.invariant;

import dev.handoff.events.Alert;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The alerts that a person has received, and whose incidents no later alert has resolved. */
final class OpenAlerts {

  private final Map<String, List<Alert>> byIncident = new HashMap<>();

  void receive(Alert alert) {
    String incident = alert.attributes().getOrDefault("incident", alert.id());
    if ("true".equals(alert.attributes().get("resolves"))) {
      byIncident.remove(incident);
    } else {
      byIncident.computeIfAbsent(incident, _ -> new ArrayList<>()).add(alert);
    }
  }

  /** Returns the open alerts that name this group, or no group. */
  Stream<Alert> about(String group) {
    return byIncident.values().stream()
        .flatMap(List::stream)
        .filter(alert -> alert.attributes().getOrDefault("group", group).equals(group));
  }

  static boolean isCritical(Alert alert) {
    return "critical".equals(alert.attributes().get("severity"));
  }
}
