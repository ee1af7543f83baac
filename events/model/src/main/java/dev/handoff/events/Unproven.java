package dev.handoff.events;

import dev.handoff.events.json.OmittedIfFalse;
import java.util.List;

/**
 * The parts of a service's definition that have not passed on any node yet. They may contain a
 * typo, so their failures cause no stop, restart or failover.
 *
 * @param monitors the zero-based indexes of the unproven monitors in the service's list
 * @param added whether the whole service is unproven: it was added to a group that has run before,
 *     but has not run yet itself
 */
public record Unproven(String service, List<Integer> monitors, @OmittedIfFalse boolean added) {
  public Unproven {
    monitors = List.copyOf(monitors);
  }
}
