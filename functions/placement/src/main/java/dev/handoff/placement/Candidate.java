package dev.handoff.placement;

import dev.handoff.events.spec.SortedCopy;
import java.util.Map;

/**
 * A node that resources could run on.
 *
 * @param attributes what location rules test; {@code #uname} is the name and need not be listed
 */
public record Candidate(String name, Availability availability, Map<String, String> attributes) {

  public Candidate {
    attributes = SortedCopy.of(attributes);
  }

  /** Whether a node can take resources, and what happens to those that it runs. */
  public enum Availability {
    ONLINE,
    /** The operator wants the node empty. */
    STANDBY,
    /** What runs there stays and is not managed; nothing new arrives. */
    MAINTENANCE,
    /** The node shuts down: what runs there is stopped or moved. */
    LEAVING,
    /** Lost or switched off: nothing counts as running there. */
    OFFLINE
  }
}
