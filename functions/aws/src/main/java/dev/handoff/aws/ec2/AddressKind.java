package dev.handoff.aws.ec2;

import dev.handoff.aws.ec2.Ec2Calls.RetryPolicy;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Locates, moves and releases one kind of EC2 address. */
interface AddressKind<A extends Address> {

  String HIDDEN = " not found or not permitted";

  /** Locates each address, in as few calls as possible. */
  Map<A, Place> locate(ClusterSpec spec, List<A> addresses, RetryPolicy retryPolicy);

  /**
   * Moves an address to an interface.
   *
   * @param current checked before each mutating call
   */
  Moved move(ClusterSpec spec, A address, Destination to, BooleanSupplier current);

  /**
   * Removes an address from the cluster's interfaces, but not from others.
   *
   * @param current checked before each mutating call
   */
  Moved release(ClusterSpec spec, A address, BooleanSupplier current);

  /** The target of a move. */
  record Destination(NodeSpec node, String networkInterface) {}

  /** Locates one address without retries, for best-effort callers. */
  default Place locateOnce(ClusterSpec spec, A address) {
    return locate(spec, List.of(address), RetryPolicy.ONE_TRY)
        .getOrDefault(address, new Place.Unreadable("no answer"));
  }

  /** Converts the result of a move. If an attempt got no reply, checks whether it took effect. */
  default Moved toMoved(ClusterSpec spec, A address, Destination to, Ec2Result outcome) {
    return toMoved(address, outcome, () -> isThere(spec, address, to));
  }

  /**
   * Converts the result of any call.
   *
   * @param happened checks whether an attempt without a reply took effect
   */
  default Moved toMoved(A address, Ec2Result outcome, BooleanSupplier happened) {
    return switch (outcome) {
      case Ec2Result.Done done -> new Moved.Accepted(address);
      case Ec2Result.Refused refused ->
          refused.doubtful() && happened.getAsBoolean()
              ? new Moved.Accepted(address)
              : new Moved.Refused(address, refused.detail());
      case Ec2Result.GivenUp givenUp ->
          givenUp.doubtful() && happened.getAsBoolean()
              ? new Moved.Accepted(address)
              : new Moved.Unknown(address, givenUp.detail());
      case Ec2Result.NotCurrent stopped ->
          stopped.doubtful()
              ? new Moved.Unknown(
                  address, "no answer to the first try; then a newer evaluation took over")
              : new Moved.NotCurrent(address);
    };
  }

  /** Checks once whether the address is unassigned. */
  default boolean isUnassigned(ClusterSpec spec, A address) {
    return locateOnce(spec, address) instanceof Place.Nowhere;
  }

  private boolean isThere(ClusterSpec spec, A address, Destination to) {
    return locateOnce(spec, address).equals(new Place.AtNode(to.node().name()));
  }

  /** Returns the node that has this interface, or an empty string. */
  static String nodeAt(ClusterSpec spec, String networkInterface) {
    return spec.nodes().stream()
        .filter(node -> networkInterface.equals(node.networkInterface()))
        .map(NodeSpec::name)
        .findFirst()
        .orElse("");
  }
}
