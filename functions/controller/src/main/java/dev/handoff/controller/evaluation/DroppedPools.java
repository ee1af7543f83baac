package dev.handoff.controller.evaluation;

import dev.handoff.controller.port.Pools;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import java.util.List;

/**
 * Removes Handoff's lifecycle hooks from a pool that the controller no longer manages. Otherwise
 * nobody would complete the launch hook, and Auto Scaling would abandon every new instance.
 */
final class DroppedPools {

  private DroppedPools() {}

  /**
   * Removes the lifecycle hooks of the pools that a new spec or a {@code destroy} command drops.
   * Call this method before the commit: if the commit's result is unknown and the command is
   * repeated, the record may no longer list the dropped pools.
   *
   * @return the text to append to the command's reply, or an empty string if no pool is dropped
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
    // Complete the pending launch hooks first, because Auto Scaling abandons an instance that is
    // still waiting when its hook is deleted.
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
