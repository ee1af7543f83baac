package dev.handoff.controller.handover;

import dev.handoff.events.Cause;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What placement says about one group.
 *
 * @param node the best node for it; null: it may run nowhere
 * @param inactive those of its resources that may not run there, or are not wanted
 * @param ownerAllowed whether the present owner may run it at all, best or not
 * @param cause why the present owner is not the best any more; meaningless while it is
 * @param reasons for each node why it was not chosen, for people
 */
public record PlacementDecision(
    @Nullable String node,
    List<String> inactive,
    boolean ownerAllowed,
    Cause cause,
    List<String> reasons) {

  public PlacementDecision {
    inactive = List.copyOf(inactive);
    reasons = List.copyOf(reasons);
  }

  /** Whether all of its resources may run there. */
  boolean whole() {
    return inactive.isEmpty();
  }
}
