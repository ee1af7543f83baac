package dev.handoff.simulation.node;

import static java.util.Objects.requireNonNull;

import dev.handoff.beacon.transport.Transport;
import dev.handoff.beacon.transport.TransportContract;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.simulation.port.Mailbox;
import dev.handoff.simulation.world.SeededRandom;

class SimulatedTransportTest extends TransportContract {

  private final SeededRandom random = new SeededRandom(1);
  private final Uplink uplink = new Uplink(random);
  private final Mailbox own = new Mailbox();
  private final Mailbox peer = new Mailbox();
  private final SimulatedTransport transport =
      new SimulatedTransport(
          own, key -> key.equals("web/b") ? peer : new Mailbox(), uplink, random);

  @Override
  protected Transport transport() {
    return transport;
  }

  @Override
  protected Transport cutOff() {
    uplink.cut++;
    return transport;
  }

  @Override
  protected String storedBeat() {
    return Json.write(requireNonNull(own.beat()));
  }

  @Override
  protected void storeOrders(Orders orders) {
    own.order(orders, null);
  }

  @Override
  protected void storePlan(Plan plan) {
    own.plan(plan);
    transport.newerPlans = 0;
  }

  @Override
  protected void storeNewerPlan(Plan plan) {
    own.plan(plan);
    transport.newerPlans = 1;
  }

  @Override
  protected String storePeerBeat(Beat beat) {
    peer.put(beat);
    return "web/b";
  }

  @Override
  protected String unreachablePeer() {
    return "web/c";
  }
}
