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
 * Powers instances off: it terminates a member of a pool, and stops any other. The operating system
 * is not asked to shut down first, because an unreachable machine may take minutes to do so. An
 * instance that hangs in {@code stopping}, as on a broken host, is stopped with {@code Force}, as
 * EC2's reference of StopInstances recommends.
 */
public final class Ec2Fence implements Fence {

  /**
   * EC2 lists a terminated instance for about an hour, and may not list a new one for some minutes.
   * This lies between the two, with room for a node whose clock is wrong.
   */
  static final Duration ASSUME_TERMINATED_AFTER = Duration.ofMinutes(30);

  static final String INSTANCE_NOT_FOUND_CODE = "InvalidInstanceID.NotFound";

  private final Ec2Calls calls;
  private final Function<String, Optional<Duration>> beatAge;

  /**
   * Creates the fence.
   *
   * @param beatAge takes an instance id, and returns the age of the last beat that this instance
   *     wrote; empty if there is none, or it cannot be read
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
    // The state decides, even after a refusal. EC2 refuses to stop a one-time spot instance also
    // when it has just reclaimed it, and a role without the permission may find the machine off.
    return switch (calls.readInstance(instanceId, RetryMode.UNTIL_TIMEOUT)) {
      case Listing.Complete<Instance>(var byId) ->
          toFencingResult(instanceId, byId.get(instanceId), stopResult);
      case Listing.Unreadable<Instance>(String code, _) when code.equals(INSTANCE_NOT_FOUND_CODE) ->
          resultForUnlistedInstance(instanceId);
      case Listing.Unreadable<Instance>(_, String detail) ->
          resultForUnconfirmedStop(stopResult, detail);
    };
  }

  /** EC2 does not document both ways to stop in one call. */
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
      // It will be off soon, also if another caller asked for that.
      case STOPPING, SHUTTING_DOWN -> new Fenced.NotYet(state);
      case PENDING, RUNNING, UNKNOWN_TO_SDK_VERSION -> resultForUnconfirmedStop(stopResult, state);
    };
  }

  /**
   * The machine is not known to be off. Asking again helps unless the stop was refused for good.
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
   * EC2 answers alike for an instance that was terminated long ago, and for a mistyped id, behind
   * which the real machine may still serve. Only the instance's own credentials can write its beat,
   * so an old beat proves that the id is right.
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
