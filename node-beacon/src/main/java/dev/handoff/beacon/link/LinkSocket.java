package dev.handoff.beacon.link;

import dev.handoff.beacon.config.LinkConfig;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Sends and receives the datagrams of the peer link. The loop's thread calls the methods, and none
 * of them blocks. A second thread opens sockets and derives keys, and a third thread receives.
 * These two threads exist only if the cluster uses the peer link.
 *
 * <p>Only the newest message of each peer is queued for the loop, so a flood of datagrams takes no
 * extra memory.
 */
public final class LinkSocket implements AutoCloseable {

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Action.ConfigureLink CLOSED = new Action.ConfigureLink(0, Map.of());

  private final Identity self;
  private final LinkConfig config;
  private final Consumer<Event> events;
  private final Consumer<Resets> relay;
  private final Logger log;
  private final BlockingQueue<Action.ConfigureLink> requests = new LinkedBlockingQueue<>();
  private final Map<String, PeerChannel> peers = new ConcurrentHashMap<>();
  private final Map<String, Event> inbox = new LinkedHashMap<>();
  private final AtomicLong rejectedCount = new AtomicLong();
  private @Nullable Thread setupThread;

  /** Whether the loop was woken for the messages in the inbox. */
  private boolean loopWasWoken;

  /**
   * Creates a closed socket.
   *
   * @param events receives {@link Event.LinkOpened}, {@link Event.PeerRefused}, and a {@link
   *     Event.Tick} when {@link #drainTo} has an urgent message; from any thread
   * @param relay receives the TCP resets that peers ask this node to send, and must not block
   * @param log receives each problem once, from any thread
   */
  public LinkSocket(
      Identity self,
      LinkConfig config,
      Consumer<Event> events,
      Consumer<Resets> relay,
      Logger log) {
    this.relay = relay;
    this.self = self;
    this.config = config;
    this.events = events;
    this.log = log;
  }

  /** Applies a configuration in the background. A socket that fails is retried every second. */
  public void configure(Action.ConfigureLink request) {
    requests.add(request);
    if (setupThread == null) {
      setupThread =
          Thread.ofPlatform().daemon().name("link-setup").start(() -> new SocketSetupTask().run());
    }
  }

  /**
   * Sends a message to a peer, and passes the datagram to the kernel before returning. Drops the
   * message if there is no channel to that peer yet.
   */
  public void send(Action.SendToPeer action) {
    PeerChannel peer = peers.get(action.node());
    if (peer != null && peer.send(action.message())) {
      events.accept(new Event.PeerRefused(action.node()));
    }
  }

  /**
   * Sends TCP resets for a peer to relay, without blocking. Drops them if there is no channel to
   * that peer yet. Thread-safe.
   */
  public void send(String node, Resets resets) {
    PeerChannel peer = peers.get(node);
    if (peer != null) {
      peer.send(resets);
    }
  }

  /** Moves the waiting {@link Event.PeerMessage}s to the list. */
  public void drainTo(List<Event> list) {
    synchronized (inbox) {
      if (!inbox.isEmpty()) {
        list.addAll(inbox.values());
        inbox.clear();
        loopWasWoken = false;
      }
    }
  }

  /**
   * Returns how many datagrams were rejected because they failed authentication, were replayed or
   * arrived out of order. Thread-safe.
   */
  public long rejectedCount() {
    return rejectedCount.get();
  }

  /** Closes all sockets in the background. The link cannot be reopened. */
  @Override
  public void close() {
    if (setupThread != null) {
      setupThread.interrupt();
    }
  }

  private void receiveUntilClosed(DatagramChannel socket) {
    ByteBuffer buffer = ByteBuffer.allocateDirect(DatagramCodec.MAX_SIZE);
    byte[] datagram = new byte[DatagramCodec.MAX_SIZE];
    while (socket.isOpen()) {
      receiveOneDatagram(socket, buffer, datagram);
    }
  }

  private void receiveOneDatagram(DatagramChannel socket, ByteBuffer buffer, byte[] datagram) {
    try {
      socket.receive(buffer.clear());
      buffer.get(0, datagram, 0, buffer.position());
      handleDatagram(datagram, buffer.position());
    } catch (IOException _) {
      // Pause briefly, so that a persistent error cannot cause a busy loop. A receive fails if the
      // socket was closed or the kernel is short of memory.
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }

  private void handleDatagram(byte[] datagram, int length) {
    String node = DatagramCodec.claimedSender(datagram, length);
    PeerChannel peer = peers.get(node);
    if (peer != null && DatagramCodec.hasResets(datagram)) {
      Optional.ofNullable(peer.acceptResets(datagram, length))
          .ifPresentOrElse(relay, rejectedCount::incrementAndGet);
      return;
    }
    LinkMessage message = peer == null ? null : peer.acceptMessage(datagram, length);
    if (peer == null || message == null) {
      rejectedCount.incrementAndGet();
      return;
    }
    // Wake the loop only for an urgent message. A routine message waits until the loop wakes up to
    // send its own message, which halves the number of wake-ups.
    boolean shouldWakeLoop;
    synchronized (inbox) {
      shouldWakeLoop = peer.isLastMessageUrgent() && !loopWasWoken;
      loopWasWoken |= shouldWakeLoop;
      inbox.put(node, new Event.PeerMessage(node, peer.endpoint(), message));
    }
    if (shouldWakeLoop) {
      events.accept(new Event.Tick());
    }
  }

  /**
   * The background task that opens and closes sockets to match the latest requested link
   * configuration.
   */
  private final class SocketSetupTask {

    private final LinkKeys keys = new LinkKeys(self);
    private Action.ConfigureLink desiredConfig = CLOSED;
    private @Nullable DatagramChannel listener;
    private Set<String> problems = new HashSet<>();
    private boolean needsRetry;

    void run() {
      try {
        while (true) {
          var next =
              needsRetry
                  ? requests.poll(RETRY_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)
                  : requests.take();
          applyConfiguration(next == null ? desiredConfig : next);
        }
      } catch (InterruptedException _) {
        applyConfiguration(CLOSED);
      }
    }

    private void applyConfiguration(Action.ConfigureLink next) {
      boolean portChanged = next.port() != desiredConfig.port();
      desiredConfig = next;
      peers.forEach((node, peer) -> {
        if (portChanged || !peer.endpoint().equals(next.peers().get(node))) {
          peers.remove(node);
          peer.close();
        }
      });
      if (portChanged && listener != null) {
        PeerChannel.closeQuietly(listener);
        listener = null;
      }
      Set<String> alreadyLogged = problems;
      problems = new HashSet<>();
      needsRetry = false;
      if (next.port() != 0) {
        openMissingSockets();
      }
      problems.stream().filter(problem -> !alreadyLogged.contains(problem)).forEach(log::warn);
    }

    private void openMissingSockets() {
      try {
        if (listener == null) {
          listener = openListener();
        }
        InetAddress source = ((InetSocketAddress) listener.getLocalAddress()).getAddress();
        desiredConfig.peers().forEach((node, endpoint) -> connectToPeer(source, node, endpoint));
      } catch (IOException e) {
        needsRetry = true;
        problems.add("the link cannot listen, and keeps trying: " + e.getMessage());
      }
    }

    private DatagramChannel openListener() throws IOException {
      InetSocketAddress local =
          config.listen() == null
              ? new InetSocketAddress(PrimaryAddress.find(), desiredConfig.port())
              : withDefaultPort(config.listen(), desiredConfig.port());
      InetSocketAddress advertised =
          config.advertise() == null ? local : withDefaultPort(config.advertise(), local.getPort());
      DatagramChannel socket = PeerChannel.bind(local);
      Thread.ofPlatform().daemon().name("link-receive").start(() -> receiveUntilClosed(socket));
      log.info("the link listens on UDP " + LinkConfig.format(local));
      events.accept(
          new Event.LinkOpened(new LinkEndpoint(LinkConfig.format(advertised), keys.publicKey())));
      return socket;
    }

    private void connectToPeer(InetAddress source, String node, LinkEndpoint endpoint) {
      try {
        if (!peers.containsKey(node)) {
          peers.put(
              node, new PeerChannel(source, endpoint, keys.deriveCodecs(node, endpoint.key())));
        }
      } catch (IllegalArgumentException e) {
        problems.add("the link ignores the malformed endpoint of " + node + ": " + e.getMessage());
      } catch (IOException e) {
        needsRetry = true;
        problems.add(
            "the link cannot reach " + node + " at " + endpoint.address() + ": " + e.getMessage());
      }
    }

    private static InetSocketAddress withDefaultPort(InetSocketAddress address, int defaultPort) {
      return address.getPort() == 0
          ? new InetSocketAddress(address.getAddress(), defaultPort)
          : address;
    }
  }
}
