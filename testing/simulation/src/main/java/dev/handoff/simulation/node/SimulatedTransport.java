package dev.handoff.simulation.node;

import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.beacon.transport.StoredPlan;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.simulation.port.Mailbox;
import dev.handoff.simulation.world.SeededRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the simulated store answers to a beacon at this moment. It passes the same contract as the
 * real transports. {@link StoreLink} adds the time that calls take.
 */
final class SimulatedTransport implements Transport {

  private static final String NO_ROUTE = "simulated: no route";

  private final Mailbox own;
  private final Function<String, Mailbox> mailboxes;
  private final Uplink uplink;
  private final SeededRandom random;
  private final Map<String, PeerBeat> seen = new HashMap<>();

  /** How many active faults make plans look like those of a newer controller. */
  int newerPlans;

  /**
   * Creates the transport of one simulated node.
   *
   * @param mailboxes finds a peer's mailbox by its key
   */
  SimulatedTransport(
      Mailbox own, Function<String, Mailbox> mailboxes, Uplink uplink, SeededRandom random) {
    this.own = own;
    this.mailboxes = mailboxes;
    this.uplink = uplink;
    this.random = random;
  }

  @Override
  public Reply publish(Beat beat) {
    if (uplink.reaches()) {
      own.put(beat);
    }
    return uplink.returns()
        ? new Reply.Acknowledged(own.orders(), null)
        : new Reply.Failed(NO_ROUTE);
  }

  @Override
  public List<PeerBeat> readPeers(List<Plan.Peer> peers) throws StoreUnavailableException {
    require(uplink.showsPeers());
    List<PeerBeat> beats = new ArrayList<>();
    for (Plan.Peer peer : peers) {
      PeerBeat newest = mailboxes.apply(peer.key()).peerBeat(peer.key());
      PeerBeat before = seen.get(peer.key());
      // A cursor that lags behind shows what it showed before.
      PeerBeat beat = uplink.peersLate > 0 && random.chance(0.7) ? before : newest;
      if (beat != null) {
        seen.put(peer.key(), beat);
        beats.add(beat);
      }
    }
    return beats;
  }

  @Override
  public @Nullable Orders readOrders() throws StoreUnavailableException {
    require(uplink.returns());
    return own.orders();
  }

  @Override
  public StoredPlan readPlan() throws StoreUnavailableException {
    require(uplink.returns());
    Plan plan = own.plan();
    if (plan == null) {
      throw new StoreUnavailableException("simulated: no plan");
    }
    StoredPlan stored = new StoredPlan(Json.write(plan));
    // Every plan names an action for self-fencing, also one without services and checks.
    return newerPlans == 0
        ? stored
        : new StoredPlan(stored.json().replace("\"action\":\"", "\"action\":\"newer-"));
  }

  private static void require(boolean route) throws StoreUnavailableException {
    if (!route) {
      throw new StoreUnavailableException(NO_ROUTE);
    }
  }
}
