package dev.handoff.beacon.host.address;

import dev.handoff.beacon.link.Resets;
import dev.handoff.beacon.linux.SegmentSender;
import dev.handoff.beacon.linux.TcpSegment;
import dev.handoff.beacon.linux.TcpSockets;
import dev.handoff.events.spec.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Sends clients the TCP resets and empty ACKs that the previous owner of an address forwards over
 * the peer link. A peer can request only these two kinds of segment, and only for an address that
 * this node has just taken over.
 *
 * <p>A dedicated thread sends at a limited rate, and excess datagrams are dropped. A flood
 * therefore neither reaches the beacon's loop nor exhausts memory.
 */
public final class ResetRelay {

  /**
   * The pause after each datagram of forwarded TCP segments, which limits the rate to about 10,000
   * segments a second.
   */
  static final Duration PAUSE_PER_DATAGRAM = Duration.ofMillis(1);

  private static final int MAX_QUEUED_DATAGRAMS = 1000;

  private final LocalIps ips;
  private final Logger log;
  private final BlockingQueue<Resets> queue = new ArrayBlockingQueue<>(MAX_QUEUED_DATAGRAMS);
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile Map<String, Takeover> takeovers = Map.of();

  /**
   * The relay's state for an address that this node has just taken over. Only the relay's thread
   * modifies the state.
   */
  private static final class Takeover {
    final Address address;
    @Nullable InetAddress source;
    boolean hasWarned;

    Takeover(Address address) {
      this.address = address;
    }
  }

  /** Creates a relay that sends nothing yet. */
  public ResetRelay(LocalIps ips, Logger log) {
    this.ips = ips;
    this.log = log;
  }

  /** Replaces the set of addresses from which the relay may send resets. */
  public void setAllowedAddresses(Set<Address> addresses) {
    takeovers = addresses.stream().collect(Collectors.toMap(Address::name, Takeover::new));
  }

  /**
   * Queues the resets that a peer has forwarded. Drops them if their address is not allowed or the
   * queue is full. This method never blocks and is thread-safe.
   */
  public void offer(Resets resets) {
    if (takeovers.containsKey(resets.address())
        && queue.offer(resets)
        && !started.getAndSet(true)) {
      Thread.ofPlatform().daemon().name("reset-relay").start(this::relayQueuedResets);
    }
  }

  private void relayQueuedResets() {
    try {
      while (true) {
        Resets next = queue.take();
        Takeover takeover = takeovers.get(next.address());
        if (takeover != null) {
          sendSegmentsToClients(next.segments(), takeover);
        }
        Thread.sleep(PAUSE_PER_DATAGRAM);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void sendSegmentsToClients(List<TcpSegment> segments, Takeover takeover) {
    try {
      if (takeover.source == null) {
        takeover.source = ips.localIpFor(takeover.address);
      }
      List<TcpSegment> allowed = filterSendableSegments(segments, takeover.source);
      if (!allowed.isEmpty() && SegmentSender.send(takeover.source, allowed) == 0) {
        throw new IOException("the firewall or the routes of this node refuse the segments");
      }
    } catch (IOException | RuntimeException e) {
      if (!takeover.hasWarned) {
        log.warn(
            "cannot tell the former clients of {}: {}", takeover.address.name(), e.getMessage());
      }
      takeover.hasWarned = true;
    }
  }

  private static List<TcpSegment> filterSendableSegments(
      List<TcpSegment> segments, InetAddress source) throws IOException {
    List<TcpSegment> allowed = new ArrayList<>();
    Set<InetAddress> ownAddresses = LocalIps.allLocalAddresses();
    // Send nothing if this node has not added the source address yet. The previous owner forwards
    // the segments again every second.
    if (!ownAddresses.contains(source)) {
      return allowed;
    }
    try (TcpSockets sockets = TcpSockets.open()) {
      for (TcpSegment segment : segments) {
        InetAddress client = segment.destination().getAddress();
        // Send only to remote clients of the same IP family. Skip a connection that is open on this
        // node, because the client may already have reconnected from the same port.
        if (client.getClass() == source.getClass()
            && isRoutableUnicast(client)
            && !ownAddresses.contains(client)
            && !sockets.isConnected(
                new InetSocketAddress(source, segment.sourcePort()), segment.destination())) {
          allowed.add(segment);
        }
      }
    }
    return allowed;
  }

  private static boolean isRoutableUnicast(InetAddress address) {
    return !address.isAnyLocalAddress()
        && !address.isLoopbackAddress()
        && !address.isLinkLocalAddress()
        && !address.isMulticastAddress();
  }
}
