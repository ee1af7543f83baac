package dev.handoff.beacon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.BeatDraft;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.loop.message.Status;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.beacon.transport.StoredPlan;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.events.BeaconReport;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests a beat and a peer read that start together. */
class StoreCallsTest {

  private static final List<PeerBeat> PEERS = List.of(new PeerBeat("b", "boot", 7));
  private static final Action.ReadPeers READING =
      new Action.ReadPeers(5, List.of(new Plan.Peer("b", "b")));
  private static final Action.Publish BEAT =
      new Action.Publish(
          new BeatDraft(
              new Identity("web", "a", "boot"),
              3,
              Duration.ofSeconds(1),
              BeatDraft.Kind.ORDINARY,
              new Status(
                  "",
                  BeaconReport.EMPTY,
                  List.of(),
                  List.of(),
                  Map.of(),
                  List.of(),
                  List.of(),
                  null)));

  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

  @Test
  void failedPollIsAnsweredWithoutOrders() throws Exception {
    List<Event> answers = new ArrayList<>();

    new StoreCalls(new Fake(null, new CountDownLatch(0)), null, answers::add)
        .pollOrders(new Action.PollOrders(9));

    assertEquals(List.of(new Event.OrdersPolled(9, null)), answers);
  }

  @Test
  void oneReplyAnswersBoth() {
    exchange(new Transport.Reply.Acknowledged(null, PEERS));

    assertEquals(
        List.of(new Event.BeatAcknowledged(3, null), new Event.PeersRead(5, PEERS)),
        List.copyOf(events));
  }

  @Test
  void aBeatCountsAlthoughThePeersWereNotRead() {
    exchange(new Transport.Reply.Acknowledged(null, null));

    assertEquals(
        List.of(
            new Event.BeatAcknowledged(3, null),
            new Event.PeersUnreadable(5, "not read with the orders")),
        List.copyOf(events));
  }

  private void exchange(Transport.Reply reply) {
    new StoreCalls(new Fake(reply, new CountDownLatch(0)), null, events::add)
        .publishAndReadPeers(BEAT, READING);
  }

  @Test
  void peersThatAnswerSlowlyDoNotDelayTheBeat() throws InterruptedException {
    CountDownLatch slow = new CountDownLatch(1);

    new StoreCalls(new Fake(null, slow), null, events::add).publishAndReadPeers(BEAT, READING);

    assertEquals(new Event.BeatAcknowledged(3, null), events.take());
    slow.countDown();
    assertEquals(new Event.PeersRead(5, PEERS), events.take());
  }

  /**
   * A store.
   *
   * @param both its reply to a beat with peers; null: it has no call for that
   * @param slow keeps it from reading the peers by themselves
   */
  private record Fake(@Nullable Reply both, CountDownLatch slow) implements Transport {

    @Override
    public Reply publish(Beat beat) {
      return new Reply.Acknowledged(null, null);
    }

    @Override
    public Optional<Reply> publishAndReadPeers(Beat beat, List<Plan.Peer> peers) {
      return Optional.ofNullable(both);
    }

    @Override
    public List<PeerBeat> readPeers(List<Plan.Peer> peers) throws StoreUnavailableException {
      try {
        slow.await();
        return PEERS;
      } catch (InterruptedException e) {
        throw new StoreUnavailableException("interrupted", e);
      }
    }

    @Override
    public @Nullable Orders readOrders() throws StoreUnavailableException {
      throw new StoreUnavailableException("the store is down");
    }

    @Override
    public StoredPlan readPlan() throws StoreUnavailableException {
      throw new StoreUnavailableException("there is none");
    }
  }
}
