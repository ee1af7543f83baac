package dev.handoff.oci.compute;

import com.oracle.bmc.core.Compute;
import com.oracle.bmc.core.model.Instance;
import com.oracle.bmc.core.model.Instance.LifecycleState;
import com.oracle.bmc.core.requests.GetInstanceRequest;
import com.oracle.bmc.core.requests.InstanceActionRequest;
import com.oracle.bmc.model.BmcException;
import dev.handoff.controller.port.Fence;
import dev.handoff.controller.port.Time;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.attempt.RetryPolicy;
import dev.handoff.oci.attempt.RetryScope;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Fences nodes by powering off their instances with the {@code STOP} action, which does not wait
 * for the operating system. {@code SOFTSTOP} would wait 15 minutes for an unresponsive machine.
 */
public final class OciFence implements Fence {

  private static final int CONFLICT = 409;

  private final Function<Duration, Compute> clientForTimeout;
  private final RetryPolicy retries;

  /**
   * Creates the OCI fencing adapter.
   *
   * @param clientForTimeout returns the Compute client that has a given read timeout
   */
  public OciFence(Function<Duration, Compute> clientForTimeout, OciTimeouts limits, Time time) {
    this.clientForTimeout = clientForTimeout;
    retries = new RetryPolicy(limits, time);
  }

  @Override
  public Fenced powerOff(NodeSpec node, BooleanSupplier isEvaluationCurrent) {
    String id = node.instance();
    if (id == null) {
      return new Fenced.Refused(
          "node " + node.name() + " has no 'instance' (ocid1.instance.…) in the spec");
    }
    RetryScope scope = retries.newChangeScope(isEvaluationCurrent);
    OciResult<Instance> state =
        scope
            .read(
                "GetInstance",
                () ->
                    computeClient()
                        .getInstance(GetInstanceRequest.builder().instanceId(id).build()))
            .then(response -> stopInstanceIfNeeded(response.getInstance(), scope));
    return switch (state) {
      case OciResult.Done<Instance>(Instance instance) ->
          toFencingResult(instance.getLifecycleState());
      case OciResult.Refused<Instance> refused -> new Fenced.Refused(refused.detail());
      case OciResult.Stale<Instance>(String detail) -> new Fenced.NotYet(detail);
      case OciResult.GivenUp<Instance>(String detail) -> new Fenced.NotYet(detail);
      case OciResult.NotCurrent<Instance> _ -> new Fenced.NotYet("the call was withdrawn");
    };
  }

  /**
   * Sends the STOP action unless the instance is already off or terminating, and returns the
   * instance with its latest known state.
   */
  private OciResult<Instance> stopInstanceIfNeeded(Instance instance, RetryScope scope) {
    return switch (instance.getLifecycleState()) {
      case Stopped, Terminating, Terminated -> new OciResult.Done<>(instance);
      // Send STOP even if the instance is already stopping, because it may be in a graceful
      // SOFTSTOP, which can take 15 minutes.
      case Stopping, Running, Starting, Moving, Provisioning, CreatingImage, UnknownEnumValue ->
          scope.changeUnconditionally("InstanceAction STOP", () -> sendStopAction(instance));
    };
  }

  /**
   * Sends the STOP action and returns the updated instance. After a conflict (409), returns the
   * given instance instead of failing, because a conflict only means that the instance is changing
   * state.
   */
  private Instance sendStopAction(Instance instance) {
    try {
      return computeClient()
          .instanceAction(
              InstanceActionRequest.builder().instanceId(instance.getId()).action("STOP").build())
          .getInstance();
    } catch (BmcException e) {
      if (e.getStatusCode() == CONFLICT) {
        return instance;
      }
      throw e;
    }
  }

  private Compute computeClient() {
    return clientForTimeout.apply(retries.attemptTimeout());
  }

  private static Fenced toFencingResult(LifecycleState state) {
    return switch (state) {
      case Stopped, Terminated -> new Fenced.Off();
      case UnknownEnumValue ->
          new Fenced.NotYet("it is in a state that this version does not know");
      case Stopping, Terminating, Running, Starting, Moving, Provisioning, CreatingImage ->
          new Fenced.NotYet("it is " + state.getValue());
    };
  }
}
