package dev.handoff.lab.net;

import dev.handoff.beacon.link.DatagramCodec;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * The network of the peer link. Each beacon advertises a UDP relay on loopback, which forwards to
 * it. The relay outlives the beacon, so a machine that is off drops datagrams without an ICMP
 * error. A fault of a node affects both what it sends and what it receives.
 */
public final class LinkRelays implements AutoCloseable {

  /** Below the ephemeral ports, so that no other socket gets the port while the beacon starts. */
  private static final int FIRST_PORT = 10_000;

  private static final int LAST_PORT = 32_000;
  private static final int PORT_ATTEMPTS = 100;

  /** How many damaged copies replace a datagram on a jammed link. */
  private static final int NOISE = 20;

  private final Map<String, DatagramSocket> relays = new ConcurrentHashMap<>();
  private final Map<String, InetSocketAddress> beacons = new ConcurrentHashMap<>();
  private final Map<String, Duration> delays = new ConcurrentHashMap<>();
  private final Set<String> cut = ConcurrentHashMap.newKeySet();
  private final Set<String> corrupting = ConcurrentHashMap.newKeySet();

  /** Where a beacon listens, and the address of its relay. */
  public record Route(InetSocketAddress listen, InetSocketAddress advertise) {}

  /**
   * Returns the addresses for a beacon that is about to start.
   *
   * @throws IOException if no UDP port on loopback is free
   */
  public synchronized Route attach(String node) throws IOException {
    InetSocketAddress listen = freeAddress();
    beacons.put(node, listen);
    DatagramSocket known = relays.get(node);
    DatagramSocket relay = known == null ? new DatagramSocket(loopback(0)) : known;
    if (known == null) {
      relays.put(node, relay);
      Thread.ofPlatform().daemon().name("relay of " + node).start(() -> run(node, relay));
    }
    return new Route(listen, loopback(relay.getLocalPort()));
  }

  /** Drops the node's datagrams. */
  public void cut(String node) {
    cut.add(node);
  }

  /** Delays the node's datagrams by this much in each direction. */
  public void delay(String node, Duration by) {
    delays.put(node, by);
  }

  /** Replaces each of the node's datagrams with damaged copies and a replay. */
  public void jam(String node) {
    corrupting.add(node);
  }

  /** Ends all faults of the node. */
  public void restore(String node) {
    cut.remove(node);
    delays.remove(node);
    corrupting.remove(node);
  }

  private void run(String to, DatagramSocket relay) {
    byte[] buffer = new byte[DatagramCodec.MAX_SIZE];
    byte[] previous = {};
    while (!relay.isClosed()) {
      DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
      try {
        relay.receive(packet);
      } catch (IOException _) {
        continue;
      }
      byte[] datagram = Arrays.copyOf(buffer, packet.getLength());
      String from = DatagramCodec.sender(datagram, datagram.length);
      if (cut.contains(from) || cut.contains(to)) {
        continue;
      }
      if (corrupting.contains(from) || corrupting.contains(to)) {
        sendNoise(relay, to, datagram);
        send(relay, to, previous);
        continue;
      }
      previous = datagram;
      Duration delay =
          delays.getOrDefault(from, Duration.ZERO).plus(delays.getOrDefault(to, Duration.ZERO));
      if (delay.isZero()) {
        send(relay, to, datagram);
      } else {
        CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS)
            .execute(() -> send(relay, to, datagram));
      }
    }
  }

  private void sendNoise(DatagramSocket relay, String to, byte[] datagram) {
    for (int i = 0; i < Math.min(NOISE, datagram.length); i++) {
      byte[] damaged = datagram.clone();
      damaged[i * datagram.length / NOISE] ^= 1;
      send(relay, to, damaged);
    }
  }

  private void send(DatagramSocket relay, String to, byte[] datagram) {
    try {
      relay.send(new DatagramPacket(datagram, datagram.length, beacons.get(to)));
    } catch (IOException _) {
      // The lab is closing.
    }
  }

  private InetSocketAddress freeAddress() throws IOException {
    for (int i = 0; i < PORT_ATTEMPTS; i++) {
      var address = loopback(ThreadLocalRandom.current().nextInt(FIRST_PORT, LAST_PORT));
      try (DatagramSocket _ = new DatagramSocket(address)) {
        if (!beacons.containsValue(address)) {
          return address;
        }
      } catch (BindException _) {
        // The port is in use.
      }
    }
    throw new IOException("no free UDP port on loopback");
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  @Override
  public void close() {
    relays.values().forEach(DatagramSocket::close);
  }
}
