package dev.handoff.beacon.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.transport.Transport.Reply;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkPeer;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * What the beacon's loop expects from every transport. The simulated one passes it too, so that the
 * simulation meets a fault in the same form as a real beacon.
 */
public abstract class TransportContract {

  private static final Plan PLAN = plan("v1", "httpd");

  private static final Orders ORDERS =
      Plans.orders(
          "boot",
          3,
          "v1",
          List.of(),
          List.of(
              new LinkPeer(
                  "b",
                  "boot-b",
                  new LinkEndpoint("10.0.0.6:7447", "a+/="),
                  new BeatId("boot-b", 7),
                  null)));

  /** Returns the transport of a node for which the store holds nothing at first. */
  protected abstract Transport transport();

  /** Returns a transport that cannot reach its store. */
  protected abstract Transport cutOff();

  /** Returns the node's newest beat in the store, as JSON. */
  protected abstract String storedBeat();

  protected abstract void storeOrders(Orders orders);

  protected abstract void storePlan(Plan plan);

  /** Stores the plan with something in it that this beacon does not know; see {@link #newer}. */
  protected abstract void storeNewerPlan(Plan plan);

  /** Stores the beat of another node, and returns that node's key. */
  protected abstract String storePeerBeat(Beat beat);

  /** Returns the key of another node that has never sent a beat. */
  protected abstract String unreachablePeer();

  /** Returns the plan as a newer controller could write it, with an unknown kind of service. */
  protected static String newer(Plan plan) {
    return Json.write(plan).replace("\"supervised\"", "\"newer-supervised\"");
  }

  @Test
  void storesTheNewestBeatAsItIs() {
    transport().publish(Beats.beat(1, false));
    transport().publish(Beats.beat(2, false));

    assertEquals(Json.write(Beats.beat(2, false)), storedBeat());
  }

  @Test
  void acknowledgesABeatBeforeThereAreOrders() throws Exception {
    assertEquals(new Reply.Acknowledged(null, null), transport().publish(Beats.beat(1, false)));
    assertNull(transport().readOrders());
  }

  @Test
  void answersEachBeatWithTheOrders() {
    storeOrders(ORDERS);

    assertEquals(new Reply.Acknowledged(ORDERS, null), transport().publish(Beats.beat(1, false)));
    assertEquals(new Reply.Acknowledged(ORDERS, null), transport().publish(Beats.beat(2, false)));
  }

  @Test
  void pollsOrdersThatAppearBetweenBeats() throws Exception {
    transport().publish(Beats.beat(1, false));
    storeOrders(ORDERS);

    assertEquals(ORDERS, transport().readOrders());
  }

  @Test
  void readsThePeersThatHaveABeat() throws Exception {
    String key = storePeerBeat(Beats.beat(7, false));

    assertEquals(
        List.of(new PeerBeat(key, "boot", 7)),
        transport()
            .readPeers(List.of(new Plan.Peer("c", unreachablePeer()), new Plan.Peer("b", key))));
  }

  @Test
  void deliversThePlanAsOftenAsItIsFetched() {
    storePlan(PLAN);

    assertEquals(new Event.PlanArrived(PLAN), StoredPlan.fetch(transport()));
    assertEquals(new Event.PlanArrived(PLAN), StoredPlan.fetch(transport()));
  }

  @Test
  void aMissingPlanIsUnavailableAndNotRefused() {
    assertInstanceOf(Event.PlanUnavailable.class, StoredPlan.fetch(transport()));
  }

  @Test
  void aPlanThatCannotBeParsedIsRefusedWithItsVersionAndTheReason() {
    storeNewerPlan(PLAN);

    Event.PlanRefused refused = refusal();

    assertEquals("v1", refused.version());
    assertTrue(refused.why().contains("newer-"), refused::why);
    assertEquals(refused, refusal());
  }

  @Test
  void anInvalidPlanIsRefusedWithItsVersionAndTheReason() {
    storePlan(plan("v1", "../escaped"));

    Event.PlanRefused refused = refusal();

    assertEquals("v1", refused.version());
    assertTrue(refused.why().contains("../escaped"), refused::why);
  }

  @Test
  void deliversThePlanThatFollowsARefusedOne() {
    storeNewerPlan(PLAN);
    refusal();

    storePlan(plan("v2", "httpd"));

    assertEquals(new Event.PlanArrived(plan("v2", "httpd")), StoredPlan.fetch(transport()));
  }

  /** An empty answer would read as "no orders" or "no beats", and a refusal as a broken node. */
  @Test
  void everyCallFailsWithoutTheStore() {
    List<Plan.Peer> peers = List.of(new Plan.Peer("c", unreachablePeer()));
    Transport lost = cutOff();

    assertInstanceOf(Reply.Failed.class, lost.publish(Beats.beat(1, false)));
    assertThrows(StoreUnavailableException.class, lost::readOrders);
    assertThrows(StoreUnavailableException.class, () -> lost.readPeers(peers));
    assertInstanceOf(Event.PlanUnavailable.class, StoredPlan.fetch(lost));
  }

  private Event.PlanRefused refusal() {
    return assertInstanceOf(Event.PlanRefused.class, StoredPlan.fetch(transport()));
  }

  private static Plan plan(String version, String service) {
    return Plans.of(version, Plans.process(service, List.of("sleep", "1")));
  }
}
