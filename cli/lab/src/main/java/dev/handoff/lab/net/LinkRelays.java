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
 * Simulates the network of the peer link. Each beacon advertises the address of a UDP relay on
 * loopback, which forwards datagrams to that beacon.
 *
 * <p>The relay outlives the beacon, so datagrams to a powered-off machine are dropped without an
 * ICMP error. A fault that is injected for a node affects both its incoming and its outgoing
 * datagrams.
 */
public final class LinkRelays implements AutoCloseable {

  /**
   * The start of the port range that beacons listen on. The range is below the ephemeral ports, so
   * that the system does not assign a chosen port to another socket while the beacon starts.
   */
  private static final int FIRST_PORT = 10_000;

  private static final int LAST_PORT = 32_000;
  private static final int PORT_ATTEMPTS = 100;

  /** How many damaged copies replace a datagram on a jammed link. */
  private static final int CORRUPTED_COPIES = 20;

  private final Map<String, DatagramSocket> relays = new ConcurrentHashMap<>();
  private final Map<String, InetSocketAddress> beacons = new ConcurrentHashMap<>();
  private final Map<String, Duration> delays = new ConcurrentHashMap<>();
  private final Set<String> disconnectedNodes = ConcurrentHashMap.newKeySet();
  private final Set<String> jammedNodes = ConcurrentHashMap.newKeySet();

  /** Where a beacon listens, and the address of its relay. */
  public record Route(InetSocketAddress listen, InetSocketAddress advertise) {}

  /**
   * Returns the addresses that a starting beacon must listen on and advertise. Starts the node's
   * relay if it is not running yet.
   *
   * @throws IOException if no UDP port on loopback is free
   */
  public synchronized Route attachBeacon(String node) throws IOException {
    InetSocketAddress listen = findFreeAddress();
    beacons.put(node, listen);
    DatagramSocket existing = relays.get(node);
    DatagramSocket relay = existing == null ? new DatagramSocket(loopbackAddress(0)) : existing;
    if (existing == null) {
      relays.put(node, relay);
      Thread.ofPlatform()
          .daemon()
          .name("relay of " + node)
          .start(() -> relayUntilClosed(node, relay));
    }
    return new Route(listen, loopbackAddress(relay.getLocalPort()));
  }

  /** Drops all datagrams from and to the node, until {@link #restore} is called. */
  public void cut(String node) {
    disconnectedNodes.add(node);
  }

  /** Delays the node's datagrams by this much in each direction. */
  public void delay(String node, Duration delay) {
    delays.put(node, delay);
  }

  /**
   * Replaces each datagram from or to the node with corrupted copies and a replay of an earlier
   * datagram.
   */
  public void jam(String node) {
    jammedNodes.add(node);
  }

  /** Removes all faults that were injected into the node's peer link. */
  public void restore(String node) {
    disconnectedNodes.remove(node);
    delays.remove(node);
    jammedNodes.remove(node);
  }

  private void relayUntilClosed(String recipient, DatagramSocket relay) {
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
      String sender = DatagramCodec.claimedSender(datagram, datagram.length);
      if (disconnectedNodes.contains(sender) || disconnectedNodes.contains(recipient)) {
        continue;
      }
      if (jammedNodes.contains(sender) || jammedNodes.contains(recipient)) {
        sendCorruptedCopies(relay, recipient, datagram);
        send(relay, recipient, previous);
        continue;
      }
      previous = datagram;
      Duration delay =
          delays
              .getOrDefault(sender, Duration.ZERO)
              .plus(delays.getOrDefault(recipient, Duration.ZERO));
      if (delay.isZero()) {
        send(relay, recipient, datagram);
      } else {
        CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS)
            .execute(() -> send(relay, recipient, datagram));
      }
    }
  }

  private void sendCorruptedCopies(DatagramSocket relay, String recipient, byte[] datagram) {
    for (int i = 0; i < Math.min(CORRUPTED_COPIES, datagram.length); i++) {
      byte[] damaged = datagram.clone();
      damaged[i * datagram.length / CORRUPTED_COPIES] ^= 1;
      send(relay, recipient, damaged);
    }
  }

  private void send(DatagramSocket relay, String recipient, byte[] datagram) {
    try {
      relay.send(new DatagramPacket(datagram, datagram.length, beacons.get(recipient)));
    } catch (IOException _) {
      // Drop the datagram, because sending is expected to fail while the lab is closing.
    }
  }

  private InetSocketAddress findFreeAddress() throws IOException {
    for (int i = 0; i < PORT_ATTEMPTS; i++) {
      var address = loopbackAddress(ThreadLocalRandom.current().nextInt(FIRST_PORT, LAST_PORT));
      try (DatagramSocket _ = new DatagramSocket(address)) {
        if (!beacons.containsValue(address)) {
          return address;
        }
      } catch (BindException _) {
        // Try another port, because this port is in use.
      }
    }
    throw new IOException("no free UDP port on loopback");
  }

  private static InetSocketAddress loopbackAddress(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  @Override
  public void close() {
    relays.values().forEach(DatagramSocket::close);
  }
}
