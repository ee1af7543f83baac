package dev.handoff.events;

import dev.handoff.events.json.OmittedIfFalse;
import java.util.List;

/**
 * The parts of a service's definition that have not passed on any node yet. They may be mistyped,
 * so their failures stop, restart and move nothing.
 *
 * @param monitors the positions of such monitors in the service's list, counted from zero
 * @param added whether the service itself has never run, and was added to a group that had
 */
public record Unproven(String service, List<Integer> monitors, @OmittedIfFalse boolean added) {
  public Unproven {
    monitors = List.copyOf(monitors);
  }
}
