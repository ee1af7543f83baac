package dev.handoff.controller.handover;

import dev.handoff.events.Cause;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of placement for one group.
 *
 * @param node the best node, or null if no node may run the group
 * @param inactive the resources that may not run on that node, or that the spec stops
 * @param cause why the current owner is no longer the best node. It has no meaning if the owner is
 *     still the best node
 * @param reasons why no node may run the whole group, one line for each node
 * @param awaits a group that must run before this group starts and is not running yet, or null if
 *     there is none
 * @param follows a group whose restart or move forces this group to restart now, or null if there
 *     is none
 * @param switchover whether the group leaves an owner that is still serving. The group then returns
 *     to that owner if the addresses fail to move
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
  /**
   * Returns a placement that neither waits for another group nor restarts with one, and that is not
   * marked as a switchover.
   */
  public static PlacementDecision withoutOrdering(
      @Nullable String node, List<String> inactive, Cause cause, List<String> reasons) {
    return new PlacementDecision(node, inactive, cause, reasons, null, null, false);
  }

  PlacementDecision withOrdering(@Nullable String awaitedGroup, @Nullable String restartingGroup) {
    return withAwaits(awaitedGroup).withFollows(restartingGroup);
  }
}
