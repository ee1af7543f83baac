package dev.handoff.beacon.transport;

import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The store that receives beats. Calls block, have a timeout, and may run concurrently. Every
 * implementation, the simulated one included, passes {@code TransportContract}.
 */
public interface Transport {

  /** Replaces this node's beat, then reads its orders. */
  Reply publish(Beat beat);

  /**
   * Publishes a beat, then reads the orders and the peers' latest beats in one call.
   *
   * @return empty, without doing anything, if the store cannot do that. The caller then publishes
   *     and reads the {@link #readPeers} concurrently
   */
  default Optional<Reply> publishAndReadPeers(Beat beat, List<Plan.Peer> peers) {
    return Optional.empty();
  }

  /**
   * Reads the peers' latest beats with strong consistency.
   *
   * @return the readable beats, in any order
   * @throws StoreUnavailableException if the latest beats cannot be determined
   */
  List<PeerBeat> readPeers(List<Plan.Peer> peers) throws StoreUnavailableException;

  /**
   * Reads this node's orders with strong consistency, and writes nothing.
   *
   * @return null if there are none yet
   * @throws StoreUnavailableException if they cannot be read
   */
  @Nullable Orders readOrders() throws StoreUnavailableException;

  /**
   * Reads this node's plan without parsing it. It may be another one than the orders name.
   *
   * @throws StoreUnavailableException if there is none, or the store does not answer
   */
  StoredPlan readPlan() throws StoreUnavailableException;

  /** Result of publishing a beat. */
  sealed interface Reply {

    /**
     * The store holds the beat, and its orders for this node are known.
     *
     * @param orders null: there are none yet
     * @param peers as {@link Transport#readPeers}; null: they were not read
     */
    record Acknowledged(@Nullable Orders orders, @Nullable List<PeerBeat> peers) implements Reply {}

    /** The write was rejected or its result is unknown, or the orders could not be read. */
    record Failed(String detail) implements Reply {}
  }
}
