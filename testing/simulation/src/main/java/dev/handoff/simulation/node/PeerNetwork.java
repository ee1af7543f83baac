package dev.handoff.simulation.node;

import dev.handoff.beacon.link.DatagramCodec;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A machine's end of the peer link. Faults may overlap, so they are counted. */
final class PeerNetwork {

  private static final long QUICK_NANOS = Duration.ofNanos(100_000).toNanos();
  private static final long USUAL_NANOS = Duration.ofMillis(3).toNanos();

  private final Machine machine;
  private final EventQueue queue;
  private final SeededRandom random;
  private final Map<String, Machine> machines;
  private final Map<FaultKind, Integer> faults = new EnumMap<>(FaultKind.class);
  private Map<String, LinkEndpoint> peers = Map.of();
  private @Nullable LinkEndpoint endpoint;

  PeerNetwork(
      Machine machine, EventQueue queue, Map<String, Machine> machines, SeededRandom random) {
    this.machine = machine;
    this.queue = queue;
    this.machines = machines;
    this.random = random;
  }

  /** Begins (1) or ends (-1) a fault. */
  void fault(FaultKind kind, int step) {
    faults.merge(kind, step, Integer::sum);
    faults.remove(kind, 0);
  }

  boolean isPartitioned() {
    return faults.containsKey(FaultKind.PARTITION);
  }

  boolean has(FaultKind kind) {
    return faults.containsKey(kind);
  }

  /** Returns the machine's own IP address. */
  String ip() {
    int hash = machine.name().hashCode();
    return "fd00::%x:%x".formatted(hash >>> 16, hash & 0xffff);
  }

  void configure(Action.ConfigureLink action) {
    peers = action.peers();
    if (action.port() == 0) {
      close();
    } else if (endpoint == null) {
      LinkEndpoint own =
          new LinkEndpoint(
              "[" + ip() + "]:" + action.port(), machine.name() + "-key-" + machine.beacon());
      endpoint = own;
      machine.later(
          QUICK_NANOS,
          () -> {
            if (own.equals(endpoint)) {
              machine.feed(new Event.LinkOpened(own));
            }
          });
    }
  }

  void close() {
    endpoint = null;
  }

  void send(Action.SendToPeer action) {
    Machine target = machines.get(action.node());
    LinkEndpoint to = peers.get(action.node());
    if (endpoint == null || target == null || to == null) {
      return;
    }
    PeerNetwork other = target.network();
    if (strikes(FaultKind.LINK_CUT, other, 1)
        || strikes(FaultKind.PARTITION, other, 1)
        || faults.containsKey(FaultKind.LINK_ONE_WAY)
        || strikes(FaultKind.LINK_LOSES, other, 0.5)) {
      return;
    }
    var event = new Event.PeerMessage(machine.name(), endpoint, action.message());
    Runnable delivery = () -> other.receive(machine, to, event);
    boolean late = strikes(FaultKind.LINK_DELAYS, other, 0.5);
    queue.after(
        random.between(QUICK_NANOS, late ? machine.beatTimeoutNanos() : USUAL_NANOS), delivery);
    if (strikes(FaultKind.LINK_REPLAYS, other, 0.7)) {
      queue.after(random.between(QUICK_NANOS, 4 * machine.beatTimeoutNanos()), delivery);
    }
    if (strikes(FaultKind.LINK_FORGED, other, 0.3)) {
      queue.after(
          random.between(QUICK_NANOS, 4 * machine.beatTimeoutNanos()),
          () -> forge(other, to, event));
    }
  }

  private boolean strikes(FaultKind kind, PeerNetwork other, double chance) {
    return (faults.containsKey(kind) || other.faults.containsKey(kind)) && random.chance(chance);
  }

  private void receive(Machine sender, LinkEndpoint addressee, Event.PeerMessage event) {
    if (addressee.equals(endpoint)) {
      machine.feed(event);
    } else if (endpoint == null && machine.isOn()) {
      sender.feed(new Event.PeerRefused(machine.name()));
    }
  }

  /** Sends a fresh promise in this node's name, under a wrong key, through the production codec. */
  private void forge(PeerNetwork other, LinkEndpoint to, Event.PeerMessage seen) {
    var promise =
        new LinkMessage(
            machine.clock().uptimeNanos(queue.nowNanos()),
            other.machine.clock().uptimeNanos(queue.nowNanos()),
            true,
            seen.message().beat(),
            seen.message().stored(),
            0,
            LinkMessage.Mode.FAILSAFE);
    byte[] datagram = codec("guess").encode(promise);
    LinkMessage accepted = codec(seen.from().key() + to.key()).decode(datagram, datagram.length);
    if (accepted != null) {
      other.receive(machine, to, new Event.PeerMessage(seen.node(), seen.from(), accepted));
    }
  }

  private DatagramCodec codec(String key) {
    return new DatagramCodec(machine.name(), key.getBytes(StandardCharsets.UTF_8));
  }
}
