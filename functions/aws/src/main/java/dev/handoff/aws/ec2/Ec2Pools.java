package dev.handoff.aws.ec2;

import dev.handoff.controller.port.Pools;
import dev.handoff.dispatch.address.AddressKind.RetryMode;
import dev.handoff.dispatch.address.ChangeResult;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.text.Kebab;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.autoscaling.model.PutLifecycleHookRequest;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.InstanceNetworkInterface;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.ModifyNetworkInterfaceAttributeRequest;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * Implements node pools with EC2 Auto Scaling groups. Calls are not retried, so that retries never
 * delay the handling of an urgent heartbeat.
 */
public final class Ec2Pools implements Pools {
  /** The key of the tag in which Auto Scaling records the name of an instance's group. */
  public static final String GROUP_TAG = "aws:autoscaling:groupName";

  private final Ec2Calls calls;
  private final Supplier<AutoScalingClient> clientFactory;
  private final Tag installationTag;

  /**
   * Creates the adapter for Auto Scaling groups.
   *
   * @param clientFactory creates a new Auto Scaling client for each call. No client is kept,
   *     because calls for lifecycle hooks are rare, and most installations have no hooks
   * @param installation the value of the {@code handoff} tag that a pool's instances must have
   */
  public Ec2Pools(Ec2Calls calls, Supplier<AutoScalingClient> clientFactory, String installation) {
    this.calls = calls;
    this.clientFactory = clientFactory;
    this.installationTag = Tag.builder().key("handoff").value(installation).build();
  }

  /** Returns the name that a lifecycle hook must have. */
  public static String hookName(Hook hook) {
    return "handoff-" + Kebab.of(hook);
  }

  /**
   * Returns the request that creates a lifecycle hook on a pool's Auto Scaling group, with the
   * settings that Handoff expects.
   */
  public static PutLifecycleHookRequest buildPutHookRequest(PoolSpec pool, Hook hook) {
    boolean launch = hook == Hook.LAUNCH;
    return PutLifecycleHookRequest.builder()
        .autoScalingGroupName(pool.autoScalingGroup())
        .lifecycleHookName(hookName(hook))
        .lifecycleTransition("autoscaling:EC2_INSTANCE_" + (launch ? "LAUNCHING" : "TERMINATING"))
        .defaultResult(launch ? "ABANDON" : "CONTINUE")
        .heartbeatTimeout((int) hook.timeout().toSeconds())
        .build();
  }

  @Override
  public Listed list(PoolSpec pool) {
    return switch (calls.listInstancesOfGroup(pool.autoScalingGroup(), RetryMode.ONE)) {
      case Listing.Unreadable(_, String detail) -> new Listed.Unreadable(detail);
      case Listing.Complete(var byId) ->
          new Listed.Running(
              byId.values().stream()
                  .filter(described -> described.tags().contains(installationTag))
                  .flatMap(described ->
                      described.networkInterfaces().stream()
                          .filter(Ec2Pools::isPrimary)
                          .map(eni ->
                              new Instance(
                                  described.instanceId(),
                                  eni.networkInterfaceId(),
                                  described.placement().availabilityZone(),
                                  eni.privateIpAddress(),
                                  Boolean.FALSE.equals(eni.sourceDestCheck()))))
                  .toList());
    };
  }

  /** Returns whether this is the instance's primary network interface (device index 0). */
  public static boolean isPrimary(InstanceNetworkInterface eni) {
    return eni.attachment() != null && Integer.valueOf(0).equals(eni.attachment().deviceIndex());
  }

  @Override
  public State instanceState(NodeSpec member) {
    var listing = calls.readInstance(member.name(), RetryMode.ONE);
    if (listing instanceof Listing.Unreadable<?> failed) {
      return failed.code().equals(Ec2Fence.INSTANCE_NOT_FOUND_CODE)
          ? State.UNLISTED
          : State.UNKNOWN;
    }
    var described = listing.get(member.name());
    if (described == null) {
      return State.UNLISTED;
    }
    return described.state().name() == InstanceStateName.TERMINATED
        ? State.TERMINATED
        : State.EXISTS;
  }

  @Override
  public Result allowForwarding(Instance instance) {
    var request =
        ModifyNetworkInterfaceAttributeRequest.builder()
            .networkInterfaceId(instance.networkInterface())
            .sourceDestCheck(check -> check.value(false))
            .build();
    ChangeResult result = calls.callOnce(request, Ec2Client::modifyNetworkInterfaceAttribute);
    return result instanceof ChangeResult.Done
        ? new Result.Done()
        : new Result.Failed(result.detail());
  }

  @Override
  public Result completeHook(PoolSpec pool, NodeSpec member, Hook hook) {
    return callAutoScaling(
        "CompleteLifecycleAction",
        client ->
            client.completeLifecycleAction(r ->
                r.autoScalingGroupName(pool.autoScalingGroup())
                    .lifecycleHookName(hookName(hook))
                    .instanceId(member.name())
                    .lifecycleActionResult("CONTINUE")));
  }

  @Override
  public Result removeHooks(PoolSpec pool) {
    for (Hook hook : Hook.values()) {
      Result result =
          callAutoScaling(
              "DeleteLifecycleHook",
              client ->
                  client.deleteLifecycleHook(r ->
                      r.autoScalingGroupName(pool.autoScalingGroup())
                          .lifecycleHookName(hookName(hook))));
      if (result instanceof Result.Failed) {
        return result;
      }
    }
    return new Result.Done();
  }

  private Result callAutoScaling(String action, Consumer<AutoScalingClient> request) {
    try (AutoScalingClient client = clientFactory.get()) {
      request.accept(client);
      return new Result.Done();
    } catch (SdkException | UncheckedIOException e) {
      // Assume that a ValidationError means that the lifecycle hook is missing or has no pending
      // action. Auto Scaling has no more specific error code for these cases.
      boolean noHookIsWaiting =
          e instanceof AwsServiceException refused
              && refused.awsErrorDetails() != null
              && "ValidationError".equals(refused.awsErrorDetails().errorCode());
      return noHookIsWaiting
          ? new Result.NoHookWaiting()
          : new Result.Failed(Ec2Failure.of(e).describe(action));
    }
  }
}
