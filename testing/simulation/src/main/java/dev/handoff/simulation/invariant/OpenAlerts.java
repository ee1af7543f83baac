package dev.handoff.simulation.invariant;

import dev.handoff.events.Alert;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tracks the open alerts of one kind, such as critical alerts. An alert is open from its delivery
 * until a later alert resolves its incident.
 *
 * <p>Each alert is classified once, on arrival, because the checkers ask for the open alerts at
 * every unanswered request.
 */
public final class OpenAlerts {

  private final Predicate<Alert> isOfThisKind;
  private final Map<String, List<Alert>> openAlertsByIncident = new HashMap<>();

  public OpenAlerts(Predicate<Alert> isOfThisKind) {
    this.isOfThisKind = isOfThisKind;
  }

  public void receive(Alert alert) {
    String incident = alert.attributes().getOrDefault("incident", alert.id());
    if ("true".equals(alert.attributes().get("resolves"))) {
      openAlertsByIncident.remove(incident);
    } else if (isOfThisKind.test(alert)) {
      openAlertsByIncident.computeIfAbsent(incident, _ -> new ArrayList<>()).add(alert);
    }
  }

  /** Returns whether an open alert names this group, or concerns the whole cluster. */
  public boolean hasAnyAbout(String group) {
    return openAlertsByIncident.values().stream()
        .flatMap(List::stream)
        .anyMatch(alert -> alert.attributes().getOrDefault("group", group).equals(group));
  }

  public static boolean isCritical(Alert alert) {
    return "critical".equals(alert.attributes().get("severity"));
  }
}
