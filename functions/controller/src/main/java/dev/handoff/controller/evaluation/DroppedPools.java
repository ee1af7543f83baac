package dev.handoff.controller.evaluation;

import dev.handoff.controller.port.Pools;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import java.util.List;

/**
 * Takes the hooks off a pool that the controller stops following. Nobody would complete its launch
 * hook any more, so Auto Scaling would abandon every new instance.
 */
final class DroppedPools {

  private DroppedPools() {}

  /**
   * Removes the hooks of the pools that a command drops, by destroying the cluster or by a new
   * spec. Call it before the commit: a command that is repeated after an unknown result no longer
   * shows which pools it has dropped.
   *
   * @return what to append to the reply; empty if no pool is dropped
   */
  static String removeHooks(Pools pools, ClusterRecord before, ClusterRecord next) {
    List<String> keptScalingGroups =
        managedPools(next).stream().map(PoolSpec::autoScalingGroup).toList();
    StringBuilder replySuffix = new StringBuilder();
    for (PoolSpec pool : managedPools(before)) {
      if (!keptScalingGroups.contains(pool.autoScalingGroup())) {
        replySuffix.append("; ").append(removeHooksOfPool(pools, before, pool));
      }
    }
    return replySuffix.toString();
  }

  private static String removeHooksOfPool(Pools pools, ClusterRecord record, PoolSpec pool) {
    // Auto Scaling abandons the instances that wait when their hook is deleted.
    for (NodeSpec node : record.spec().nodes()) {
      var member = record.members().get(node.name());
      if (pool.name().equals(node.pool()) && member != null && member.awaitsLaunchHook()) {
        pools.completeHook(pool, node, Pools.Hook.LAUNCH);
      }
    }
    String group = pool.autoScalingGroup();
    return pools.removeHooks(pool) instanceof Pools.Result.Failed(String detail)
        ? ("the Auto Scaling group %s abandons every new instance until you run: aws autoscaling"
                + " delete-lifecycle-hook --auto-scaling-group-name '%1$s' --lifecycle-hook-name"
                + " handoff-launch (%2$s)")
            .formatted(group, detail)
        : "the Auto Scaling group " + group + " no longer has Handoff's hooks";
  }

  private static List<PoolSpec> managedPools(ClusterRecord record) {
    return record.deletion() == null ? record.spec().pools() : List.of();
  }
}
