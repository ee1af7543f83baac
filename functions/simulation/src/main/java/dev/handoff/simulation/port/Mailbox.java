package dev.handoff.simulation.port;

import dev.handoff.beacon.loop.PeerBeat;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedEvent;
import dev.handoff.events.spec.ClusterSpec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the table of nodes stores under one key: the newest beat, the orders and the plan. A beat
 * passes through JSON when the controller reads it. One that is overwritten unread is never
 * serialised, which makes no observable difference.
 */
public final class Mailbox {

  /** One in so many routine beats passes through JSON. */
  private static final int JSON_SAMPLE_RATE = 16;

  private @Nullable Beat beat;
  private @Nullable Beat parsed;
  private @Nullable Beat writtenOut;
  private long routines;
  private @Nullable String garbage;
  private long garbled;
  private @Nullable Orders orders;
  private @Nullable Plan plan;

  /** Stores a beat without validation, like the real store. */
  public void put(Beat next) {
    beat = next;
    parsed = null;
    garbage = null;
  }

  /** Writes a malformed beat with the node's credentials, a different one each time. */
  public void garble() {
    garbage = "{\"cluster\":\"nonsense\",\"sequence\":" + ++garbled;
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
      return new NodeReading.NotHeard();
    }
    if (parsed == null) {
      parsed = isRoutine(beat) ? beat : parsed(beat, Beat.class);
      writtenOut = parsed;
    }
    return parsed.cluster().equals(spec.cluster()) && parsed.node().equals(node)
        ? new NodeReading.Heard(parsed, orders)
        : new NodeReading.Malformed(
            Json.write(parsed), "its beat names node " + parsed.node(), orders);
  }

  /** Whether the beat reports nothing new since the last one that the controller read. */
  private boolean isRoutine(Beat next) {
    Beat last = writtenOut;
    return last != null
        && ++routines % JSON_SAMPLE_RATE != 0
        && next.boot().equals(last.boot())
        && next.urgent() == last.urgent()
        && next.leaving() == last.leaving()
        && next.planVersion().equals(last.planVersion())
        && next.groups().equals(last.groups())
        && next.resources().equals(last.resources())
        && next.attributes().equals(last.attributes())
        && next.missed().equals(last.missed())
        && Objects.equals(next.link(), last.link());
  }

  private static NodeReading garbled(String text, @Nullable Orders orders) {
    try {
      return new NodeReading.Heard(Json.read(text, Beat.class), orders);
    } catch (MalformedEvent e) {
      return new NodeReading.Malformed(text, String.valueOf(e.getMessage()), orders);
    }
  }

  /** Replaces the orders, unless such of the same or a higher revision are there. */
  boolean order(Orders next) {
    if (orders != null && orders.revision() >= next.revision()) {
      return false;
    }
    orders = parsed(next, Orders.class);
    return true;
  }

  void plan(Plan next) {
    plan = parsed(next, Plan.class);
  }

  void forget() {
    beat = null;
    parsed = null;
    garbage = null;
    orders = null;
    plan = null;
  }

  private static <T> T parsed(T value, Class<T> type) {
    try {
      T read = Json.read(Json.write(value), type);
      if (!read.equals(value)) {
        throw new IllegalStateException(
            type + " changes in a JSON round trip: " + Json.write(value));
      }
      return read;
    } catch (MalformedEvent e) {
      throw new IllegalStateException("what was written cannot be read: " + Json.write(value), e);
    }
  }
}
