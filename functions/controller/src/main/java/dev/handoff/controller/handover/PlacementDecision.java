package dev.handoff.controller.handover;

import dev.handoff.events.Cause;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of placement for one group.
 *
 * @param node the best node; null: the group may run nowhere
 * @param inactive the resources that may not run there, or that the spec stops
 * @param cause why the present owner is no longer the best node; meaningless while it is
 * @param reasons why no node may run the whole group, one line for each node
 */
public record PlacementDecision(
    @Nullable String node, List<String> inactive, Cause cause, List<String> reasons) {

  /** Returns a copy with a more exact cause. */
  public PlacementDecision because(Cause exact) {
    return new PlacementDecision(node, inactive, exact, reasons);
  }
}
