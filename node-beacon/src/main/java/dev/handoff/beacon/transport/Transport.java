package dev.handoff.beacon.transport;

import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The beacon's client for the state store, which writes heartbeats and reads orders and plans.
 * Calls block, have a timeout, and may run concurrently. Every implementation, the simulated one
 * included, passes {@code TransportContract}.
 */
public interface Transport {

  /** Replaces this node's heartbeat in the store, and then reads the node's orders. */
  Reply publish(Beat beat);

  /**
   * Publishes a heartbeat, and then reads the orders and the peers' latest heartbeats in one call.
   *
   * @return the reply, or empty if the store has no combined read. In that case nothing was
   *     published, and the caller must call {@link #publish} and {@link #readPeers} concurrently
   */
  default Optional<Reply> publishAndReadPeers(Beat beat, List<Plan.Peer> peers) {
    return Optional.empty();
  }

  /**
   * Reads the peers' latest heartbeats with strong consistency.
   *
   * @return the heartbeats that could be parsed, in any order
   * @throws StoreUnavailableException if the latest heartbeats cannot be determined
   */
  List<PeerBeat> readPeers(List<Plan.Peer> peers) throws StoreUnavailableException;

  /**
   * Reads this node's orders with strong consistency, and writes nothing.
   *
   * @return the orders, or null if there are none yet
   * @throws StoreUnavailableException if they cannot be read
   */
  @Nullable Orders readOrders() throws StoreUnavailableException;

  /**
   * Reads this node's plan without parsing it. Its version may differ from the version that the
   * orders name.
   *
   * @throws StoreUnavailableException if the node has no plan, or the store does not answer
   */
  StoredPlan readPlan() throws StoreUnavailableException;

  /** The result of publishing a heartbeat. */
  sealed interface Reply {

    /**
     * The heartbeat was stored, and this node's orders were read.
     *
     * @param orders the node's orders, or null if there are none yet
     * @param peers the peers' heartbeats, as {@link Transport#readPeers} returns them, or null if
     *     they were not read
     */
    record Acknowledged(@Nullable Orders orders, @Nullable List<PeerBeat> peers) implements Reply {}

    /**
     * The heartbeat was rejected or may not have been stored, or the node's orders could not be
     * read.
     */
    record Failed(String detail) implements Reply {}
  }
}
