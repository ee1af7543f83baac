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
 * Sends the resets that a former owner hands over, from the address that this node has taken. The
 * peer is not trusted with more than that. A thread of its own does the work, and what exceeds its
 * rate is dropped, so a flood neither reaches the loop nor takes memory.
 */
public final class ResetRelay {

  /** The pause after each datagram, which allows about 10,000 segments a second. */
  static final Duration PAUSE = Duration.ofMillis(1);

  private static final int MAX_WAITING = 1000;

  private final LocalIps ips;
  private final Logger log;
  private final BlockingQueue<Resets> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile Map<String, Takeover> takeovers = Map.of();

  /** An address that this node has just taken. Only the relay's thread changes it. */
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

  /** Sends from exactly these addresses from now on. */
  public void allow(Set<Address> addresses) {
    takeovers = addresses.stream().collect(Collectors.toMap(Address::name, Takeover::new));
  }

  /** Queues a datagram of a peer, or drops it. Never blocks. Thread-safe. */
  public void offer(Resets resets) {
    if (takeovers.containsKey(resets.address())
        && waiting.offer(resets)
        && !started.getAndSet(true)) {
      Thread.ofPlatform().daemon().name("reset-relay").start(this::relayAll);
    }
  }

  private void relayAll() {
    try {
      while (true) {
        Resets next = waiting.take();
        Takeover takeover = takeovers.get(next.address());
        if (takeover != null) {
          relay(next.segments(), takeover);
        }
        Thread.sleep(PAUSE);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void relay(List<TcpSegment> segments, Takeover takeover) {
    try {
      if (takeover.source == null) {
        takeover.source = ips.behind(takeover.address);
      }
      List<TcpSegment> allowed = allowed(segments, takeover.source);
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

  private static List<TcpSegment> allowed(List<TcpSegment> segments, InetAddress source)
      throws IOException {
    List<TcpSegment> allowed = new ArrayList<>();
    Set<InetAddress> own = LocalIps.all();
    // The address is yet to be added. The former owner repeats the segments.
    if (!own.contains(source)) {
      return allowed;
    }
    try (TcpSockets sockets = TcpSockets.open()) {
      for (TcpSegment segment : segments) {
        InetAddress client = segment.to().getAddress();
        // A client was told, and has connected again from the same port.
        if (client.getClass() == source.getClass()
            && isRemote(client)
            && !own.contains(client)
            && !sockets.isConnected(new InetSocketAddress(source, segment.port()), segment.to())) {
          allowed.add(segment);
        }
      }
    }
    return allowed;
  }

  private static boolean isRemote(InetAddress address) {
    return !address.isAnyLocalAddress()
        && !address.isLoopbackAddress()
        && !address.isLinkLocalAddress()
        && !address.isMulticastAddress();
  }
}
