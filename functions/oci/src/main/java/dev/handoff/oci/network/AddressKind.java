package dev.handoff.oci.network;

import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.RetryScope;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Locates, moves and releases one kind of address. */
interface AddressKind<A extends Address> {

  /** Finds one address. */
  Place locate(ClusterSpec spec, A address, RetryScope scope);

  /**
   * Moves an address to a VNIC.
   *
   * @param current checked before each mutating call
   */
  Moved move(ClusterSpec spec, A address, Destination to, BooleanSupplier current);

  /**
   * Removes an address from the cluster's VNICs. Does nothing if it points elsewhere.
   *
   * @param current checked before each mutating call
   */
  Moved release(ClusterSpec spec, A address, BooleanSupplier current);

  /** The target of a move. */
  record Destination(NodeSpec node, String vnic) {}

  /**
   * Converts the result of a move for the caller.
   *
   * @param scope the scope that the move ran in
   * @param happened checks whether an unanswered change was applied
   */
  static Moved conclude(
      Address address, OciResult<?> outcome, RetryScope scope, BooleanSupplier happened) {
    return switch (outcome) {
      case OciResult.Done<?> _ -> new Moved.Accepted(address);
      case OciResult.Refused<?> refused ->
          scope.isIndeterminate() && happened.getAsBoolean()
              ? new Moved.Accepted(address)
              : new Moved.Refused(address, refused.detail());
      case OciResult.Stale<?>(String detail) -> unknown(address, detail, scope, happened);
      case OciResult.GivenUp<?>(String detail) -> unknown(address, detail, scope, happened);
      case OciResult.NotCurrent<?> _ ->
          scope.isUntouched()
              ? new Moved.NotCurrent(address)
              : new Moved.Unknown(address, "half-way through, a newer evaluation took over");
    };
  }

  private static Moved unknown(
      Address address, String detail, RetryScope scope, BooleanSupplier happened) {
    return scope.isIndeterminate() && happened.getAsBoolean()
        ? new Moved.Accepted(address)
        : new Moved.Unknown(address, detail);
  }

  /** Converts a failed read to a place. */
  static Place unreadable(OciResult.Failed<?> failed) {
    return new Place.Unreadable(failed.detail());
  }

  /** Returns the place for a VNIC. */
  static Place at(ClusterSpec spec, @Nullable String vnic) {
    if (vnic == null) {
      return new Place.Nowhere();
    }
    Optional<NodeSpec> node = nodeAt(spec, vnic);
    return node.isPresent()
        ? new Place.AtNode(node.get().name())
        : new Place.Elsewhere("at " + vnic);
  }

  /** Returns the cluster node that has this VNIC, if any. */
  static Optional<NodeSpec> nodeAt(ClusterSpec spec, String vnic) {
    return spec.nodes().stream().filter(node -> vnic.equals(node.networkInterface())).findFirst();
  }
}
