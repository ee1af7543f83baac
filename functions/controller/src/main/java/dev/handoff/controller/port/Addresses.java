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
   * Like {@link #locate}, for the routine check for drift. If the cloud throttles, these reads
   * leave its remaining rate to failovers.
   */
  default List<Located> locateForDriftCheck(ClusterSpec spec, List<Address> addresses) {
    return locate(spec, addresses);
  }

  /**
   * Asks whether the cloud would move addresses to a node, and changes nothing. Where the cloud has
   * no dry run, it is enough that it shows the address.
   *
   * @return one result for each address, in the same order; {@link Moved.Accepted} means that
   *     nothing speaks against the move
   */
  default List<Moved> dryRun(ClusterSpec spec, List<Address> addresses, NodeSpec target) {
    return locate(spec, addresses).stream().map(Located::asDryRun).toList();
  }

  /**
   * Makes all moves in parallel, whatever their nodes. Each is attempted even if others fail.
   * Idempotent. Temporary refusals are retried with jitter until the implementation's deadline.
   *
   * @param isStillCurrent asked before each call to the cloud, retries included: false means that a
   *     newer evaluation has taken over and no further call may be made
   * @return one result for each move, in the same order
   */
  List<Moved> move(ClusterSpec spec, List<Move> moves, BooleanSupplier isStillCurrent);

  /** Moves addresses to one node, wherever they are now. */
  default List<Moved> move(
      ClusterSpec spec, List<Address> addresses, NodeSpec target, BooleanSupplier isStillCurrent) {
    return move(
        spec, addresses.stream().map(a -> new Move(a, target, false)).toList(), isStillCurrent);
  }

  /**
   * Points routes to the gateways that their {@code fallback} names, like {@link #move}.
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
   * @param isStillCurrent asked before each call to the cloud, as in {@link #move}
   * @return one result for each address, in the same order; {@link Moved.Accepted} means that the
   *     address no longer points to a node of the cluster
   */
  List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier isStillCurrent);

  /** The longest time after which a call that was given up may still take effect. */
  Duration lateBound();

  /**
   * An address and the node that is to get it.
   *
   * @param fromAnotherNode whether it was last at another node, so that the cloud need not be asked
   *     first whether it is in place already
   */
  record Move(Address address, NodeSpec to, boolean fromAnotherNode) {}

  /**
   * An address and its place.
   *
   * @param publicIp its IP address, if the spec names it by an id and the cloud has shown it
   */
  record Located(Address address, Place place, @Nullable String publicIp) {
    /** Returns the place of an address for which the cloud has reported no public IP. */
    public static Located withoutPublicIp(Address address, Place place) {
      return new Located(address, place, null);
    }

    /** Returns what this read says about a move of the address. */
    public Moved asDryRun() {
      return place instanceof Place.Unreadable(String detail)
          ? new Moved.Unknown(address, detail)
          : new Moved.Accepted(address);
    }

    /** Returns the address as people know it: its IP address or route, or else its id. */
    public String name() {
      return Objects.requireNonNullElse(publicIp, address.displayName());
    }
  }

  /** Where an address points. */
  sealed interface Place {

    /** The address points entirely to this node of the spec. */
    record AtNode(String node) implements Place {}

    /**
     * The address is a route, and points entirely to the gateway that its {@code fallback} names.
     */
    record AtFallback(String gateway) implements Place {}

    /**
     * The address points outside this cluster, or to several targets (a route in several tables).
     *
     * @param detail the target, as a phrase that can follow the word "at"
     * @param outsideTarget what gets its traffic outside the cluster; null: nothing does, as with a
     *     blackhole route
     */
    record Elsewhere(String detail, @Nullable String outsideTarget) implements Place {
      /** Returns the place of an address that nothing outside the cluster uses. */
      public static Elsewhere unused(String detail) {
        return new Elsewhere(detail, null);
      }

      /** Returns the place of an address that is assigned to a target outside the cluster. */
      public static Elsewhere at(String outsideTarget) {
        return new Elsewhere(outsideTarget, outsideTarget);
      }
    }

    /** The address is attached to nothing. */
    record Nowhere() implements Place {}

    /** The cloud did not answer, or the address does not exist, or is hidden by permissions. */
    record Unreadable(String detail) implements Place {}
  }

  /** The result of moving one address. Only locating it shows that it has arrived. */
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

    /** Whether the call for each of the addresses was throttled. */
    static boolean areThrottled(List<Address> addresses, Map<String, Moved> results) {
      return addresses.stream().allMatch(a -> results.get(a.name()) instanceof Throttled);
    }

    Address address();

    /** The cloud accepted the call. */
    record Accepted(Address address) implements Moved {}

    /** The cloud refused permanently: a retry will not help until the cause is fixed. */
    record Refused(Address address, String detail) implements Moved {}

    /** The cloud turned every call away because of its request limit. None can take effect. */
    record Throttled(Address address, String detail) implements Moved {}

    /**
     * No definite answer within the deadline: the change may have happened, or may still happen.
     */
    record Unknown(Address address, String detail) implements Moved {}

    /** No call was made, because a newer evaluation has taken over. */
    record NotCurrent(Address address) implements Moved {}
  }
}
