package dev.handoff.commands.doctor;

import dev.handoff.aws.ec2.Ec2Pools;
import dev.handoff.controller.port.Pools.Hook;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.PoolSpec;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.autoscaling.model.LifecycleHook;
import software.amazon.awssdk.services.autoscaling.model.PutLifecycleHookRequest;

/**
 * Checks the Auto Scaling group of a pool.
 *
 * @param spec the cluster's spec, including the pool members that the controller has added as nodes
 * @param installation the installation's name, which the group must have as the value of its tag
 *     {@code handoff}
 */
record PoolChecks(ClusterSpec spec, PoolSpec pool, String installation) {
  private static final String AREA = "pools";

  List<Check> run(AutoScalingClient scaling) {
    String name = pool.autoScalingGroup();
    try {
      List<AutoScalingGroup> groups =
          scaling.describeAutoScalingGroups(r -> r.autoScalingGroupNames(name)).autoScalingGroups();
      return groups.isEmpty()
          ? List.of(
              Check.fail(
                  AREA,
                  describeFinding("does not exist"),
                  "check the account, the region and 'auto-scaling-group' in the spec"))
          : checkGroup(
              groups.getFirst(),
              scaling.describeLifecycleHooks(r -> r.autoScalingGroupName(name)).lifecycleHooks());
    } catch (SdkException e) {
      return List.of(
          Check.warn(
              AREA,
              describeFinding("cannot be read: " + e.getMessage()),
              "to have it checked, ask for the policy " + installation + "-viewer"));
    }
  }

  /**
   * Checks the tag, lifecycle hooks, warm pool and instances of an Auto Scaling group, and returns
   * the results.
   */
  List<Check> checkGroup(AutoScalingGroup group, List<LifecycleHook> hooks) {
    List<Check> checks = new ArrayList<>();
    if (group.tags().stream()
        .noneMatch(tag -> tag.key().equals("handoff") && installation.equals(tag.value()))) {
      checks.add(
          Check.fail(
              AREA,
              describeFinding(
                  "lacks the tag handoff = "
                      + installation
                      + ", so the function may not complete its hooks"),
              "tag the group, and let its launch template tag instances and network interfaces"));
    }
    for (Hook hook : Hook.values()) {
      PutLifecycleHookRequest expectedHook = Ec2Pools.buildPutHookRequest(pool, hook);
      String name = expectedHook.lifecycleHookName();
      boolean isLaunchHook = hook == Hook.LAUNCH;
      String transition = expectedHook.lifecycleTransition();
      if (hooks.stream()
          .noneMatch(found ->
              name.equals(found.lifecycleHookName())
                  && transition.equals(found.lifecycleTransition())
                  && (!isLaunchHook || "ABANDON".equals(found.defaultResult())))) {
        checks.add(
            Check.warn(
                AREA,
                describeFinding(
                    isLaunchHook
                        ? "has no hook "
                            + name
                            + " that abandons, so a bad image can replace a good node"
                        : "has no hook "
                            + name
                            + ", so a node may go before its groups have moved"),
                "handoff enroll --launch-template; or by hand: aws autoscaling put-lifecycle-hook --auto-scaling-group-name '%s' --lifecycle-hook-name %s --lifecycle-transition %s --default-result %s --heartbeat-timeout %d"
                    .formatted(
                        pool.autoScalingGroup(),
                        name,
                        transition,
                        expectedHook.defaultResult(),
                        expectedHook.heartbeatTimeout())));
      }
    }
    if (group.warmPoolConfiguration() != null) {
      checks.add(
          Check.fail(
              AREA,
              describeFinding(
                  "has a warm pool, whose instances count as leaving, so the launch hook abandons them"),
              "aws autoscaling delete-warm-pool --auto-scaling-group-name '%s'"
                  .formatted(pool.autoScalingGroup())));
    }
    List<String> instancesNotInSpec =
        group.instances().stream()
            .filter(instance -> "InService".equals(instance.lifecycleStateAsString()))
            .map(instance -> instance.instanceId())
            .filter(id -> !spec.hasMachine(id))
            .toList();
    if (!instancesNotInSpec.isEmpty()) {
      checks.add(
          Check.warn(
              AREA,
              describeFinding(
                  "has instances that are no nodes: " + String.join(", ", instancesNotInSpec)),
              "run 'handoff enroll', or give them the tag handoff = "
                  + installation
                  + "; the controller looks every minute, and takes at most "
                  + LinkSpec.MAX_NODES
                  + " nodes"));
    }
    return checks.isEmpty()
        ? List.of(Check.ok(AREA, describeFinding("has its hooks, and its instances are nodes")))
        : checks;
  }

  private String describeFinding(String finding) {
    return "%s: the Auto Scaling group %s %s"
        .formatted(spec.cluster(), pool.autoScalingGroup(), finding);
  }
}
