package dev.handoff.dispatch.address;

import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Locates, moves and releases one type of address on one cloud.
 *
 * @param <A> the type of address
 */
public interface AddressKind<A extends Address> {

  /** Whether a read that fails with a temporary error is retried. */
  enum RetryMode {
    /** The read only saves a call or explains a result, so a failover must not wait for it. */
    ONE,
    /** The caller needs the result. */
    UNTIL_TIMEOUT,
    /** A routine check needs the result. It pauses longer, so that other reads get their turn. */
    PATIENT
  }

  /**
   * The target of a move: a node and the id of its network interface.
   *
   * @param fromAnotherNode whether the address was last at another node, so that no read could save
   *     the call
   */
  record Destination(NodeSpec node, String networkInterface, boolean fromAnotherNode) {}

  /**
   * Asks the cloud where addresses are.
   *
   * @return one answer for each address, in any order
   */
  List<Located> locate(ClusterSpec spec, List<A> addresses, RetryMode retryMode);

  /**
   * Moves an address to an interface.
   *
   * @param isCurrent checked before each mutating call
   */
  ChangeResult move(ClusterSpec spec, A address, Destination to, BooleanSupplier isCurrent);

  /**
   * Makes the dry run of {@link #move}, if the cloud has one.
   *
   * @param place where a read has just shown the address
   */
  default ChangeResult dryRun(ClusterSpec spec, A address, Place place, String networkInterface) {
    return new ChangeResult.Done();
  }

  /**
   * Removes an address from the cluster's interfaces. Does nothing if it points elsewhere.
   *
   * @param isCurrent checked before each mutating call
   */
  ChangeResult release(ClusterSpec spec, A address, BooleanSupplier isCurrent);

  /** Locates one address without retries. */
  default Place locateOnce(ClusterSpec spec, A address) {
    return locate(spec, List.of(address), RetryMode.ONE).getFirst().place();
  }

  /** Returns the name of the cluster's node that has this interface, if there is one. */
  static Optional<String> findNodeByInterface(ClusterSpec spec, @Nullable String networkInterface) {
    return spec.nodes().stream()
        .filter(
            node -> networkInterface != null && networkInterface.equals(node.networkInterface()))
        .map(NodeSpec::name)
        .findFirst();
  }

  /**
   * Returns the place of an address that is assigned to an interface.
   *
   * @param networkInterface null if it is assigned to none
   */
  static Place placeOfInterface(ClusterSpec spec, @Nullable String networkInterface) {
    return networkInterface == null
        ? new Place.Nowhere()
        : findNodeByInterface(spec, networkInterface)
            .<Place>map(Place.AtNode::new)
            .orElseGet(() -> Place.Elsewhere.at(networkInterface));
  }
}
