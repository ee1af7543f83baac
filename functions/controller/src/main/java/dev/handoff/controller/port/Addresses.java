package dev.handoff.controller.port;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Locates, moves and releases addresses in the cloud. */
public interface Addresses {

  /**
   * Asks the cloud where addresses are.
   *
   * @return one answer for each address, in the same order
   */
  List<Located> locate(ClusterSpec spec, List<Address> addresses);

  /**
   * Locates addresses like {@link #locate}, but with low priority, for the routine drift check. If
   * the cloud throttles requests, these reads leave the remaining request rate to failovers.
   */
  default List<Located> locateForDriftCheck(ClusterSpec spec, List<Address> addresses) {
    return locate(spec, addresses);
  }

  /**
   * Asks whether the cloud would move addresses to a node, and changes nothing. On a cloud without
   * dry runs, an address passes if it can be located.
   *
   * @return one result for each address, in the same order. {@link Moved.Accepted} means that no
   *     obstacle to the move was found
   */
  default List<Moved> dryRun(ClusterSpec spec, List<Address> addresses, NodeSpec target) {
    return locate(spec, addresses).stream().map(Located::asDryRun).toList();
  }

  /**
   * Moves addresses to their target nodes in parallel. Each move is attempted even if others fail.
   * The method is idempotent, and retries temporary errors with jitter until the implementation's
   * deadline.
   *
   * @param isStillCurrent checked before each call to the cloud, including retries. If it returns
   *     false, a newer evaluation has taken over and no further call may be made
   * @return one result for each move, in the same order
   */
  List<Moved> move(ClusterSpec spec, List<Move> moves, BooleanSupplier isStillCurrent);

  /**
   * Points each route to the NAT gateway in its {@code fallback} setting. Calls are made and
   * retried as in {@link #move}.
   *
   * @return one result for each route, in the same order
   */
  List<Moved> fallBack(
      ClusterSpec spec, List<Address.Route> routes, BooleanSupplier isStillCurrent);

  /**
   * Releases addresses from the nodes of a cluster in parallel. Each is attempted even if others
   * fail. An address that points to no node of the cluster is left unchanged. Idempotent; retried
   * like {@link #move}.
   *
   * @param isStillCurrent checked before each call to the cloud, as in {@link #move}
   * @return one result for each address, in the same order; {@link Moved.Accepted} means that the
   *     address no longer points to a node of the cluster
   */
  List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier isStillCurrent);

  /**
   * Returns how long a cloud call may still take effect even though the caller has given up on it,
   * for example after a timeout.
   */
  Duration lateBound();

  /**
   * A request to move an address to a node.
   *
   * @param fromAnotherNode whether the address last pointed to another node. If so, the
   *     implementation need not first check whether the address already points to the target
   */
  record Move(Address address, NodeSpec to, boolean fromAnotherNode) {}

  /**
   * The result of looking up where an address points.
   *
   * @param publicIp the IP address that the cloud reported for an address that the spec names by an
   *     id, or otherwise null
   */
  record Located(Address address, Place place, @Nullable String publicIp) {
    /** Returns the lookup result for an address for which the cloud has reported no public IP. */
    public static Located withoutPublicIp(Address address, Place place) {
      return new Located(address, place, null);
    }

    /**
     * Converts this lookup into the result of a dry run: accepted if the address could be read, and
     * otherwise unknown.
     */
    public Moved asDryRun() {
      return place instanceof Place.Unreadable(String detail)
          ? new Moved.Unknown(address, detail)
          : new Moved.Accepted(address);
    }

    /**
     * Returns the address's name for display: its IP address or route if known, and otherwise its
     * id.
     */
    public String name() {
      return Objects.requireNonNullElse(publicIp, address.displayName());
    }
  }

  /** Where an address points. */
  sealed interface Place {

    /** The address points entirely to this node of the spec. */
    record AtNode(String node) implements Place {}

    /**
     * The address is a route, and points to its {@code fallback} NAT gateway in all of its route
     * tables.
     */
    record AtFallback(String gateway) implements Place {}

    /**
     * The address points outside this cluster, or to several targets (a route in several tables).
     *
     * @param detail the target, as a phrase that can follow the word "at"
     * @param outsideTarget the target outside the cluster that receives the traffic, or null if
     *     there is none, as with a blackhole route
     */
    record Elsewhere(String detail, @Nullable String outsideTarget) implements Place {
      /** Returns the location of an address that nothing outside the cluster uses. */
      public static Elsewhere withoutOutsideTarget(String detail) {
        return new Elsewhere(detail, null);
      }

      /** Returns the location of an address that is assigned to a target outside the cluster. */
      public static Elsewhere at(String outsideTarget) {
        return new Elsewhere(outsideTarget, outsideTarget);
      }
    }

    /** The address is attached to nothing. */
    record Nowhere() implements Place {}

    /** The cloud did not answer, or the address does not exist, or is hidden by permissions. */
    record Unreadable(String detail) implements Place {}
  }

  /**
   * The result of a call to move one address. Even after an accepted call, only a lookup confirms
   * that the address points to its new target.
   */
  sealed interface Moved {

    /** Returns an event for each of a group's addresses whose call the cloud has refused. */
    static List<ClusterEvent> refusalEvents(
        ClusterRecord record,
        String group,
        List<Address> addresses,
        @Nullable String targetNode,
        Map<String, Moved> results) {
      List<ClusterEvent> events = new ArrayList<>();
      for (Address address : addresses) {
        if (results.get(address.name()) instanceof Refused refused) {
          events.add(
              new ClusterEvent.AddressMoveRefused(
                  group, record.displayNameOf(address), targetNode, refused.detail()));
        }
      }
      return events;
    }

    /** Returns whether the cloud throttled the call for every one of the addresses. */
    static boolean areThrottled(List<Address> addresses, Map<String, Moved> results) {
      return addresses.stream().allMatch(a -> results.get(a.name()) instanceof Throttled);
    }

    Address address();

    /** The cloud accepted the call. */
    record Accepted(Address address) implements Moved {}

    /** The cloud refused permanently: a retry will not help until the cause is fixed. */
    record Refused(Address address, String detail) implements Moved {}

    /**
     * The cloud rejected every attempt because of its rate limit, so no attempt can take effect
     * later.
     */
    record Throttled(Address address, String detail) implements Moved {}

    /**
     * No definite answer within the deadline: the change may have happened, or may still happen.
     */
    record Unknown(Address address, String detail) implements Moved {}

    /** No call was made, because a newer evaluation has taken over. */
    record NotCurrent(Address address) implements Moved {}
  }
}
