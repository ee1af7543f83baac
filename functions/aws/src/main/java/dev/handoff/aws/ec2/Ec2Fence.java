package dev.handoff.aws.ec2;

import dev.handoff.controller.port.Fence;
import dev.handoff.dispatch.address.AddressKind.RetryMode;
import dev.handoff.dispatch.address.ChangeResult;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.StopInstancesRequest;
import software.amazon.awssdk.services.ec2.model.TerminateInstancesRequest;

/**
 * Fences nodes by powering off their EC2 instances. Members of a pool (an Auto Scaling group) are
 * terminated, and all other instances are stopped. The operating system is not asked to shut down
 * first, because an unreachable machine may take minutes to do so. An instance that hangs in {@code
 * stopping}, for example on a broken host, is stopped with {@code Force}, as EC2's reference of
 * StopInstances recommends.
 */
public final class Ec2Fence implements Fence {

  /**
   * The heartbeat age after which an instance that EC2 does not list is assumed to be terminated.
   *
   * <p>EC2 may take some minutes to list a new instance, and keeps listing a terminated instance
   * for about an hour. The value lies between these two times, with a margin for a wrong node
   * clock.
   */
  static final Duration ASSUME_TERMINATED_AFTER = Duration.ofMinutes(30);

  static final String INSTANCE_NOT_FOUND_CODE = "InvalidInstanceID.NotFound";

  private final Ec2Calls calls;
  private final Function<String, Optional<Duration>> beatAge;

  /**
   * Creates the EC2 fencing adapter.
   *
   * @param beatAge takes an instance id and returns the age of that instance's last heartbeat, or
   *     empty if there is no heartbeat or it cannot be read
   */
  public Ec2Fence(Ec2Calls calls, Function<String, Optional<Duration>> beatAge) {
    this.calls = calls;
    this.beatAge = beatAge;
  }

  @Override
  public Fenced powerOff(NodeSpec node, BooleanSupplier isEvaluationCurrent) {
    String instanceId = node.instance();
    if (instanceId == null) {
      return new Fenced.Refused("node " + node.name() + " has no 'instance' (i-…) in the spec");
    }
    ChangeResult stopResult =
        node.isPoolMember()
            ? calls.callMutating(
                TerminateInstancesRequest.builder()
                    .instanceIds(instanceId)
                    .skipOsShutdown(true)
                    .build(),
                Ec2Client::terminateInstances,
                isEvaluationCurrent)
            : calls.callMutating(
                StopInstancesRequest.builder().instanceIds(instanceId).build(),
                Ec2Fence::stopInstance,
                isEvaluationCurrent);
    if (!(stopResult instanceof ChangeResult.Done || stopResult instanceof ChangeResult.Refused)) {
      return new Fenced.NotYet(stopResult.detail());
    }
    // Read the instance's state even if EC2 refused the stop, because the instance may already be
    // off. For example, EC2 refuses to stop a one-time spot instance even after reclaiming it. A
    // missing permission also causes a refusal, whatever the instance's state.
    return switch (calls.readInstance(instanceId, RetryMode.UNTIL_TIMEOUT)) {
      case Listing.Complete<Instance>(var byId) ->
          toFencingResult(instanceId, byId.get(instanceId), stopResult);
      case Listing.Unreadable<Instance>(String code, _) when code.equals(INSTANCE_NOT_FOUND_CODE) ->
          resultForUnlistedInstance(instanceId);
      case Listing.Unreadable<Instance>(_, String detail) ->
          resultForUnconfirmedStop(stopResult, detail);
    };
  }

  /**
   * Stops an instance without an OS shutdown, and then forces the stop if the instance was already
   * stopping. These are two calls, because EC2 does not document combining {@code SkipOsShutdown}
   * with {@code Force}.
   */
  private static void stopInstance(Ec2Client ec2, StopInstancesRequest request) {
    boolean wasStopping =
        ec2
            .stopInstances(request.toBuilder().skipOsShutdown(true).build())
            .stoppingInstances()
            .stream()
            .anyMatch(change ->
                change.previousState() != null
                    && change.previousState().name() == InstanceStateName.STOPPING);
    if (wasStopping) {
      ec2.stopInstances(request.toBuilder().force(true).build());
    }
  }

  private Fenced toFencingResult(
      String instanceId, @Nullable Instance instance, ChangeResult stopResult) {
    if (instance == null) {
      return resultForUnlistedInstance(instanceId);
    }
    String state = "it is " + instance.state().nameAsString();
    return switch (instance.state().name()) {
      case STOPPED, TERMINATED -> new Fenced.Off();
      // Report NotYet even if EC2 refused our stop call, because the instance will be off soon.
      // Another caller may have stopped it.
      case STOPPING, SHUTTING_DOWN -> new Fenced.NotYet(state);
      case PENDING, RUNNING, UNKNOWN_TO_SDK_VERSION -> resultForUnconfirmedStop(stopResult, state);
    };
  }

  /**
   * Returns the fencing result for an instance that is not known to be off: {@code Refused} if EC2
   * refused the stop permanently, and otherwise {@code NotYet}, because a later attempt may
   * succeed.
   */
  private static Fenced resultForUnconfirmedStop(ChangeResult stopResult, String state) {
    if (stopResult.isRefusedWith("UnsupportedOperation")) {
      return new Fenced.Refused(
          stopResult.detail()
              + "; EC2 cannot stop such an instance, for example a one-time spot instance: terminate it");
    }
    return stopResult instanceof ChangeResult.Refused
            && !stopResult.isRefusedWith("IncorrectInstanceState")
        ? new Fenced.Refused(stopResult.detail())
        : new Fenced.NotYet(state);
  }

  /**
   * Returns the fencing result for an instance that EC2 does not list: {@code Off} if the instance
   * has a sufficiently old heartbeat, and otherwise {@code Refused}.
   *
   * <p>EC2 responds the same way to an instance that was terminated long ago and to a mistyped id.
   * If the id is mistyped, the real machine may still be running. An old heartbeat proves that the
   * id is correct, because only the instance's own credentials can write its heartbeat.
   */
  private Fenced resultForUnlistedInstance(String instanceId) {
    return beatAge
            .apply(instanceId)
            .filter(age -> age.compareTo(ASSUME_TERMINATED_AFTER) >= 0)
            .isPresent()
        ? new Fenced.Off()
        : new Fenced.Refused(
            "EC2 does not list %s; correct 'instance' in the spec, or remove the node if its machine is gone"
                .formatted(instanceId));
  }
}
