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
    /**
     * The read is not retried. For example, a read that only avoids a needless call or explains a
     * result must not delay a failover.
     */
    ONE,
    /** The read is retried until its timeout, because the caller needs the result. */
    UNTIL_TIMEOUT,
    /**
     * The read is retried until its timeout, but may back off for longer. This is for routine
     * checks, which should leave the rate limit to other reads.
     */
    PATIENT
  }

  /**
   * The target of a move: a node and the id of its network interface.
   *
   * @param fromAnotherNode whether the address was last at another node, in which case there is no
   *     need to check first whether it is already at the target
   */
  record Destination(NodeSpec node, String networkInterface, boolean fromAnotherNode) {}

  /**
   * Asks the cloud where the addresses currently point.
   *
   * @return one answer for each address, in any order
   */
  List<Located> locate(ClusterSpec spec, List<A> addresses, RetryMode retryMode);

  /**
   * Moves an address to an interface.
   *
   * @param isCurrent checked before each mutating call; returns false once a newer evaluation has
   *     taken over
   */
  ChangeResult move(ClusterSpec spec, A address, Destination to, BooleanSupplier isCurrent);

  /**
   * Checks with a dry run whether the cloud would accept {@link #move}. Reports success if the
   * cloud has no dry run.
   *
   * @param place where the address points, according to a fresh read
   */
  default ChangeResult dryRun(ClusterSpec spec, A address, Place place, String networkInterface) {
    return new ChangeResult.Done();
  }

  /**
   * Removes an address from the cluster's interfaces. Does nothing if it points elsewhere.
   *
   * @param isCurrent checked before each mutating call; returns false once a newer evaluation has
   *     taken over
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
   * Returns where an address points, given the interface that it is assigned to: to a node, outside
   * the cluster, or nowhere.
   *
   * @param networkInterface the interface's ID, or null if the address is unassigned
   */
  static Place placeOfInterface(ClusterSpec spec, @Nullable String networkInterface) {
    return networkInterface == null
        ? new Place.Nowhere()
        : findNodeByInterface(spec, networkInterface)
            .<Place>map(Place.AtNode::new)
            .orElseGet(() -> Place.Elsewhere.at(networkInterface));
  }
}
