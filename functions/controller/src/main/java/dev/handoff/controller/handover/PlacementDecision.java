package dev.handoff.controller.handover;

import dev.handoff.events.Cause;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of placement for one group.
 *
 * @param node the best node; null: the group may run nowhere
 * @param inactive the resources that may not run there, or that the spec stops
 * @param cause why the present owner is no longer the best node; meaningless while it is
 * @param reasons why no node may run the whole group, one line for each node
 * @param awaits a group that has to run before this one starts, and does not; null: none
 * @param follows a group that restarts or moves now, so that this one must restart; null: none
 * @param switchover whether this takes the group from an owner that serves, and to which it returns
 *     if the addresses do not move
 */
@RecordBuilder
public record PlacementDecision(
    @Nullable String node,
    List<String> inactive,
    Cause cause,
    List<String> reasons,
    @Nullable String awaits,
    @Nullable String follows,
    boolean switchover)
    implements PlacementDecisionBuilder.With {
  /** Returns the placement of a group that no other group affects. */
  public static PlacementDecision withoutOrdering(
      @Nullable String node, List<String> inactive, Cause cause, List<String> reasons) {
    return new PlacementDecision(node, inactive, cause, reasons, null, null, false);
  }

  PlacementDecision withOrdering(@Nullable String awaitedGroup, @Nullable String restartingGroup) {
    return withAwaits(awaitedGroup).withFollows(restartingGroup);
  }
}
