package dev.handoff.beacon;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.threads.Background;
import dev.handoff.beacon.transport.NameServers;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.beacon.transport.Transport.Reply;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Publishes heartbeats and reads the peers' heartbeats for the loop, and posts the results as
 * events. Every method blocks until the store answers.
 */
final class StoreCalls {

  /** The beacon's version, or null if the beacon does not run from a packaged JAR. */
  static final @Nullable String VERSION = StoreCalls.class.getPackage().getImplementationVersion();

  private final Transport transport;
  private final @Nullable String previousBoot;
  private final Consumer<Event> events;

  /**
   * Creates an instance that calls the store through the given transport.
   *
   * @param transport a transport that reports internal errors as failed calls, and throws no
   *     unchecked exceptions
   * @param previousBoot the ID of the machine's previous boot, or null if it is unknown
   * @param events receives the results, from many threads
   */
  StoreCalls(Transport transport, @Nullable String previousBoot, Consumer<Event> events) {
    this.previousBoot = previousBoot;
    this.transport = transport;
    this.events = events;
  }

  void publish(Action.Publish action) {
    events.accept(toHeartbeatResultEvent(action, transport.publish(buildHeartbeat(action))));
  }

  void readPeers(Action.ReadPeers action) {
    try {
      events.accept(new Event.PeersRead(action.reading(), transport.readPeers(action.peers())));
    } catch (StoreUnavailableException e) {
      events.accept(new Event.PeersUnreadable(action.reading(), String.valueOf(e.getMessage())));
    }
  }

  void pollOrders(Action.PollOrders action) {
    try {
      events.accept(new Event.OrdersPolled(action.task(), transport.readOrders()));
    } catch (StoreUnavailableException _) {
      // Report no orders and log nothing here. The loop reacts by sending a heartbeat, and logs the
      // error if that heartbeat fails too.
      events.accept(new Event.OrdersPolled(action.task(), null));
    }
  }

  /**
   * Reads this node's orders, and posts {@code OrdersGone} if there are none or they show that the
   * cluster was destroyed.
   */
  void checkMembership() {
    try {
      Orders orders = transport.readOrders();
      if (orders == null || orders.isClusterDestroyed()) {
        events.accept(new Event.OrdersGone());
      }
    } catch (StoreUnavailableException _) {
      // The store is unavailable, so assume that the last known orders are still valid.
    }
  }

  /**
   * Publishes a heartbeat and reads the peers' heartbeats. Uses combined calls if the store
   * supports them, and parallel calls otherwise.
   */
  void publishAndReadPeers(Action.Publish beat, Action.ReadPeers peerRead) {
    Optional<Reply> combinedReply =
        transport.publishAndReadPeers(buildHeartbeat(beat), peerRead.peers());
    if (combinedReply.isEmpty()) {
      Background.run(() -> readPeers(peerRead));
      publish(beat);
      return;
    }
    Reply reply = combinedReply.get();
    events.accept(toHeartbeatResultEvent(beat, reply));
    List<PeerBeat> peers =
        reply instanceof Reply.Acknowledged acknowledged ? acknowledged.peers() : null;
    events.accept(
        peers == null
            ? new Event.PeersUnreadable(peerRead.reading(), "not read with the orders")
            : new Event.PeersRead(peerRead.reading(), peers));
  }

  private Beat buildHeartbeat(Action.Publish action) {
    Beat beat =
        action
            .draft()
            .toBeat(Instant.now())
            .withPreviousBoot(previousBoot)
            .withFloatingNameServer(NameServers.findFloatingServer());
    return VERSION == null ? beat : beat.withVersion(VERSION);
  }

  private static Event toHeartbeatResultEvent(Action.Publish action, Reply reply) {
    long sequence = action.draft().sequence();
    return switch (reply) {
      case Reply.Acknowledged r -> new Event.BeatAcknowledged(sequence, r.orders());
      case Reply.Failed r -> new Event.BeatFailed(sequence, r.detail());
    };
  }
}
