package dev.handoff.config;

import java.util.Map;

/**
 * Where a file declares its groups. A check that needs placement cannot run in this module, and
 * uses this to point to a group.
 */
public record GroupPlaces(String file, Map<String, Place> placesByGroup) {
  public GroupPlaces {
    placesByGroup = Map.copyOf(placesByGroup);
  }

  /** Returns the line for a warning, which begins with the position of the group. */
  public String formatWarning(String group, String message) {
    Place place = placesByGroup.getOrDefault(group, Place.START);
    return new SpecProblem(file, place.line(), place.column(), "warning: " + message, "")
        .toString();
  }
}
