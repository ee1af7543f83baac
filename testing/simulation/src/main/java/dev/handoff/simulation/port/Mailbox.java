package dev.handoff.simulation.port;

import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.Stamp;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import org.jspecify.annotations.Nullable;

/** What the table of nodes stores under one key: the newest beat, the orders and the plan. */
public final class Mailbox {

  private final JsonSampler json = new JsonSampler();

  private @Nullable Beat beat;

  private @Nullable String garbage;
  private long garbled;
  private @Nullable Orders orders;
  private @Nullable Plan plan;

  /** Stores a beat without validation, like the real store. */
  public void put(Beat next) {
    beat = next;

    garbage = null;
  }

  /** Writes a malformed beat with the node's credentials, a different one each time. */
  public void garble() {
    garbage = "{\"cluster\":\"nonsense\",\"sequence\":" + ++garbled;
  }

  /** Returns the stored beat; null: there is none, or it is malformed. */
  public @Nullable Beat beat() {
    return garbage == null ? beat : null;
  }

  public @Nullable Orders orders() {
    return orders;
  }

  public @Nullable Plan plan() {
    return plan;
  }

  /** Returns the beat as a peer sees it; null: none is readable. */
  public @Nullable PeerBeat peerBeat(String key) {
    return beat == null || garbage != null ? null : new PeerBeat(key, beat.boot(), beat.sequence());
  }

  /**
   * Returns the node's state as the controller reads it.
   *
   * @param orders as they were read. Beat and orders are two items, so they may be of two moments
   */
  public NodeReading reading(ClusterSpec spec, String node, @Nullable Orders orders) {
    if (garbage != null) {
      return garbled(garbage, orders);
    }
    if (beat == null) {
      return new NodeReading.NotHeard(orders);
    }
    json.sample(beat);
    return beat.cluster().equals(spec.cluster()) && beat.node().equals(node)
        ? new NodeReading.Heard(beat, orders)
        : new NodeReading.Malformed(
            Json.write(beat), "its beat names node " + beat.node(), orders, null);
  }

  private static NodeReading garbled(String text, @Nullable Orders orders) {
    try {
      return new NodeReading.Heard(Json.read(text, Beat.class), orders);
    } catch (MalformedMessageException e) {
      return new NodeReading.Malformed(text, String.valueOf(e.getMessage()), orders, null);
    }
  }

  /** Replaces the orders if their stamp allows it. Returns whether it did. */
  public boolean order(Orders next, @Nullable Stamp seen) {
    if (!next.stamp().mayReplace(orders == null ? null : orders.stamp(), seen)) {
      return false;
    }
    orders = next;
    json.sample(next);
    return true;
  }

  /** Replaces the plan. */
  public void plan(Plan next) {
    plan = next;
    json.sample(next);
  }

  void forget() {
    beat = null;

    garbage = null;
    orders = null;
    plan = null;
  }
}
