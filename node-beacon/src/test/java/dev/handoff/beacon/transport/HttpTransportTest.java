package dev.handoff.beacon.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.FakeCloud;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.transport.Transport.Reply;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpTransportTest extends TransportContract {

  private FakeCloud cloud;
  private HttpTransport transport;

  @BeforeEach
  void opensTheCloud() throws IOException {
    cloud = new FakeCloud();
    transport = new HttpTransport(URI.create(cloud.url()), FakeCloud.TOKEN, "web/a");
  }

  @AfterEach
  void closesTheCloud() {
    cloud.close();
  }

  @Override
  protected Transport transport() {
    return transport;
  }

  @Override
  protected Transport cutOff() {
    cloud.close();
    return transport;
  }

  @Override
  protected String storedBeat() {
    return Json.write(cloud.beats().getLast());
  }

  @Override
  protected void storeOrders(Orders orders) {
    cloud.order(orders);
  }

  @Override
  protected void storePlan(Plan plan) {
    cloud.plan(plan);
  }

  @Override
  protected void storeNewerPlan(Plan plan) {
    cloud.plan(plan, newer(plan));
  }

  @Override
  protected String storePeerBeat(Beat beat) {
    cloud.peer(new PeerBeat("web/b", beat.boot(), beat.sequence()));
    return "web/b";
  }

  @Override
  protected String unreachablePeer() {
    return "web/c";
  }

  @Test
  void reportsMissingPlan() {
    StoreUnavailableException thrown =
        assertThrows(StoreUnavailableException.class, transport::readPlan);

    assertEquals(
        cloud.url() + "/plans/web%2Fa answered 404: nothing at /plans/web/a", thrown.getMessage());
  }

  @Test
  void failsWhenTheStoreRefuses() {
    cloud.refuse(true);

    assertEquals(
        new Reply.Failed(cloud.url() + "/beats answered 503: closed"),
        transport.publish(Beats.beat(1, false)));
  }

  @Test
  void failsWithAWrongToken() {
    HttpTransport foreign = new HttpTransport(URI.create(cloud.url()), "wrong", "web/a");

    assertEquals(
        new Reply.Failed(cloud.url() + "/beats answered 403: no token of a node"),
        foreign.publish(Beats.beat(1, false)));
  }

  @Test
  void failsWhenStoreIsUnreachable() {
    cloud.close();

    Reply.Failed reply =
        assertInstanceOf(Reply.Failed.class, transport.publish(Beats.beat(1, false)));

    assertTrue(reply.detail().contains("Connection refused"), reply::detail);
  }
}
