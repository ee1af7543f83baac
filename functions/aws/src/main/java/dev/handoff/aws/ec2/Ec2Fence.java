package dev.handoff.aws.ec2;

import dev.handoff.aws.ec2.Ec2Calls.Filter;
import dev.handoff.aws.ec2.Ec2Calls.Listing;
import dev.handoff.aws.ec2.Ec2Calls.RetryPolicy;
import dev.handoff.controller.port.Fence;
import dev.handoff.controller.port.Time;
import dev.handoff.events.spec.NodeSpec;
import java.util.List;
import java.util.Map;

/**
 * Powers instances off. The operating system is not asked to shut down first, because an
 * unreachable machine may take minutes to do so. An instance that hangs in {@code stopping}, as on
 * a broken host, is stopped with {@code Force}, as EC2's reference of StopInstances recommends.
 */
public final class Ec2Fence implements Fence {

  private static final String SKIP_SHUTDOWN = "SkipOsShutdown";
  private static final String FORCE = "Force";

  private final Ec2Calls calls;

  public Ec2Fence(Ec2Query query, Ec2Timeouts limits, Time time) {
    calls = new Ec2Calls(query, limits, time);
  }

  @Override
  public Fenced powerOff(NodeSpec node) {
    String instance = node.instance();
    if (instance == null) {
      return new Fenced.Refused("node " + node.name() + " has no 'instance' (i-…) in the spec");
    }
    return stop(instance, SKIP_SHUTDOWN);
  }

  /** Stops an instance in one of the two ways; EC2 does not document both in one call. */
  private Fenced stop(String instance, String way) {
    Map<String, String> parameters = Map.of("InstanceId.1", instance, way, "true");
    return switch (calls.change("StopInstances", parameters, () -> true)) {
      case Ec2Result.Done(Xml body) when way.equals(SKIP_SHUTDOWN) && wasStopping(body) ->
          stop(instance, FORCE);
      // The reply shows the state at the moment of the call, which is stopping at best.
      case Ec2Result.Done done -> stateOf(instance);
      case Ec2Result.Refused refused when refused.code().equals("IncorrectInstanceState") ->
          stateOf(instance);
      case Ec2Result.Refused refused -> new Fenced.Refused(refused.detail());
      case Ec2Result.GivenUp givenUp -> new Fenced.NotYet(givenUp.detail());
      case Ec2Result.NotCurrent stopped ->
          throw new IllegalStateException("fencing cannot be superseded");
    };
  }

  /** Returns whether the instance was already stopping. */
  private static boolean wasStopping(Xml reply) {
    return reply.items("instancesSet").stream()
        .anyMatch(item -> item.text("previousState", "name").equals("stopping"));
  }

  /** Reads the instance state. Only stopped and terminated count as off. */
  private Fenced stateOf(String instance) {
    Listing listing =
        calls.list(
            "DescribeInstances",
            "reservationSet",
            List.of(new Filter("instance-id", List.of(instance))),
            RetryPolicy.REPEATED);
    return switch (listing) {
      case Listing.Unreadable(String detail) -> new Fenced.NotYet(detail);
      case Listing.Complete(List<Xml> reservations) ->
          fenced(
              reservations.stream()
                  .flatMap(reservation -> reservation.items("instancesSet").stream())
                  .map(item -> item.text("instanceState", "name"))
                  .findFirst()
                  .orElse(""));
    };
  }

  private static Fenced fenced(String state) {
    return switch (state) {
      case "stopped", "terminated" -> new Fenced.Off();
      case "" -> new Fenced.NotYet("EC2 did not report its state");
      default -> new Fenced.NotYet("it is " + state);
    };
  }
}
