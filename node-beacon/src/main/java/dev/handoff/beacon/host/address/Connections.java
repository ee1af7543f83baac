package dev.handoff.beacon.host.address;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.link.Resets;
import dev.handoff.beacon.linux.ResetCapture;
import dev.handoff.beacon.linux.TcpSegment;
import dev.handoff.beacon.linux.TcpSockets;
import dev.handoff.beacon.linux.TcpSockets.Socket;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.service.MovedAddresses;
import dev.handoff.events.spec.Address;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Closes the TCP connections of an address that has moved to another node, so that the local
 * servers release the resources of those connections. After the move, the cloud drops this node's
 * TCP resets, so this class forwards the resets to the new owner, which sends them to the clients.
 */
public final class Connections {

  private static final Duration ROUND_INTERVAL = Duration.ofSeconds(1);

  /**
   * The number of rounds in which resets or ACKs are forwarded to the new owner. They are repeated
   * because the cloud may take longer than expected to redirect packets, and the new owner may not
   * have added the address yet.
   */
  private static final long ROUND_COUNT =
      MovedAddresses.RESET_RESEND_PERIOD.dividedBy(ROUND_INTERVAL);

  /**
   * The round in which the sockets are scanned a second time, to close the connections of clients
   * that reconnected while the cloud still delivered packets to this node.
   */
  private static final int SECOND_SCAN_ROUND = 4;

  /**
   * The maximum number of connections that one scan of the sockets closes. Each connection takes
   * about 300 bytes of heap.
   */
  private static final int MAX_CONNECTIONS = 50_000;

  /**
   * The number of sockets to destroy before reading their captured resets, so that the capture
   * buffer does not overflow.
   */
  private static final int CAPTURE_BATCH_SIZE = 50;

  private final LocalIps ips;
  private final SocketsOfUnits unitSockets;

  private final BiConsumer<String, Resets> link;
  private final Logger log;

  /** Finds the sockets that the processes of systemd units have open. */
  public interface SocketsOfUnits {

    /**
     * Returns the inodes of the sockets that the given units have open.
     *
     * @throws IOException if the processes cannot be listed
     * @throws InterruptedException if the thread is interrupted while it waits for systemd
     */
    Set<Long> socketInodes(List<String> units, Task task) throws IOException, InterruptedException;
  }

  /** Identifies a connection to the moved address by its local port and the client's address. */
  private record ConnectionKey(int localPort, InetSocketAddress client) {}

  /**
   * Creates the instance without calling the kernel.
   *
   * @param link sends a datagram to the named node without blocking, if the peer link reaches that
   *     node
   */
  public Connections(
      LocalIps ips, SocketsOfUnits unitSockets, BiConsumer<String, Resets> link, Logger log) {

    this.ips = ips;
    this.unitSockets = unitSockets;

    this.link = link;
    this.log = log;
  }

  /**
   * Closes the connections of the moved address, and forwards their TCP resets to the new owner.
   * Blocks for about ten seconds. Failures are only logged.
   *
   * @param removeAddress removes the address if it was left on the interface for late packets
   * @throws InterruptedException if the thread is interrupted during a pause
   */
  public void closeAndNotifyClients(
      Action.EndConnections action, Task.Step removeAddress, Task task)
      throws InterruptedException {
    Map<ConnectionKey, TcpSegment> segments = new LinkedHashMap<>();
    Thread.sleep(action.delay());
    for (int round = 0; round < ROUND_COUNT && !task.isKilled(); round++) {
      if (round == 0 || round == SECOND_SCAN_ROUND) {
        findAndCloseConnections(action, segments, task);
      }
      // Remove the address only after closing its connections, because the kernel generates no
      // reset for an IPv4 address that it no longer has.
      if (round == 0) {
        removeAddress.run();
      }
      // Alternate between resets and empty ACKs, because a reset alone may not close the
      // connection. If a client has missed data, it rejects the reset and replies with a challenge
      // ACK. A stateful firewall may drop that reply. The firewall does accept the reply to an
      // outgoing ACK.
      boolean sendsEmptyAcks = round % 2 == 1;
      forwardSegmentsToNewOwner(
          action,
          segments.values().stream().map(s -> sendsEmptyAcks ? s.withoutReset() : s).toList());
      Thread.sleep(ROUND_INTERVAL);
    }
  }

  private void findAndCloseConnections(
      Action.EndConnections action, Map<ConnectionKey, TcpSegment> segments, Task task)
      throws InterruptedException {
    String name = action.address().name();
    try (TcpSockets sockets = TcpSockets.open()) {
      InetAddress local = ips.localIpFor(action.address());
      Predicate<Socket> usesMovedAddress = movedConnectionFilter(action, local, sockets, task);
      List<Socket> found =
          sockets.connections(
              s -> s.local().getAddress().equals(local) && usesMovedAddress.test(s),
              MAX_CONNECTIONS);
      for (Socket socket : found) {
        segments.put(
            connectionKeyOf(socket),
            TcpSegment.tickleAck(socket.local().getPort(), socket.remote()));
      }
      if (!found.isEmpty()) {
        log.info("{} has moved to {}; connections to end: {}", name, action.owner(), found.size());
        destroySocketsAndCaptureResets(found, local, sockets, segments, task);
      }
    } catch (IOException e) {
      log.warn("cannot end the connections of {}: {}", name, e.getMessage());
    }
  }

  /**
   * Returns a filter that selects, among the connections at the local IP, those that arrived
   * through the moved address.
   */
  private Predicate<Socket> movedConnectionFilter(
      Action.EndConnections action, InetAddress local, TcpSockets sockets, Task task)
      throws IOException, InterruptedException {
    if (action.address() instanceof Address.Route) {
      // Exclude connections from this machine, because every node keeps a route's address on its
      // loopback interface and continues to serve local programs there.
      Set<InetAddress> ownAddresses = LocalIps.allLocalAddresses();
      return socket -> !ownAddresses.contains(socket.remote().getAddress());
    }
    if (!(action.address() instanceof Address.ElasticIp)
        && LocalIps.findFloatingLocalIp(action.address()).isPresent()) {
      return _ -> true;
    }
    // Select only the ports on which the group's systemd units listen. A public IP may point to the
    // node's own private IP, whose other connections, such as SSH sessions, must stay open.
    Set<Long> inodes = unitSockets.socketInodes(action.units(), task);
    Map<Integer, Boolean> isOursByPort =
        sockets.listeners(listener -> isListeningOnAddress(local, listener)).stream()
            .collect(
                Collectors.toMap(
                    listener -> listener.local().getPort(),
                    listener -> inodes.contains(listener.inode()),
                    Boolean::logicalAnd));
    // Match connections by listening port instead of by process, because the connections of a
    // killed proxy no longer belong to any process.
    return socket ->
        isOursByPort.getOrDefault(socket.local().getPort(), false)
            && isPublicIpv4(socket.remote().getAddress());
  }

  private static boolean isListeningOnAddress(InetAddress address, Socket listener) {
    InetAddress bound = listener.local().getAddress();
    return bound.isAnyLocalAddress() || bound.equals(address);
  }

  /**
   * Returns whether the address is a public IPv4 address. The ranges of RFC 6598 and RFC 2544 are
   * treated as private, because a VPC may use them too.
   */
  static boolean isPublicIpv4(InetAddress address) {
    int first = Byte.toUnsignedInt(address.getAddress()[0]);
    int second = Byte.toUnsignedInt(address.getAddress()[1]);
    return address instanceof Inet4Address
        && !address.isSiteLocalAddress()
        && !address.isLoopbackAddress()
        && !address.isLinkLocalAddress()
        && !(first == 100 && second >= 64 && second <= 127)
        && !(first == 198 && (second == 18 || second == 19));
  }

  /**
   * Destroys the sockets and captures the TCP resets that the kernel sends for them. Each captured
   * reset replaces the connection's empty ACK in {@code segments}.
   */
  private static void destroySocketsAndCaptureResets(
      List<Socket> connections,
      InetAddress local,
      TcpSockets sockets,
      Map<ConnectionKey, TcpSegment> segments,
      Task task)
      throws IOException {
    try (ResetCapture capture = ResetCapture.open()) {
      for (int i = 0; i < connections.size() && !task.isKilled(); i++) {
        sockets.destroy(connections.get(i));
        if (i % CAPTURE_BATCH_SIZE == 0 || i == connections.size() - 1) {
          for (TcpSegment reset : capture.drainResetsFrom(local)) {
            segments.replace(new ConnectionKey(reset.sourcePort(), reset.destination()), reset);
          }
        }
      }
    }
  }

  private static ConnectionKey connectionKeyOf(Socket socket) {
    return new ConnectionKey(socket.local().getPort(), socket.remote());
  }

  private void forwardSegmentsToNewOwner(Action.EndConnections action, List<TcpSegment> segments)
      throws InterruptedException {
    for (int from = 0; from < segments.size(); from += Resets.MAX_SEGMENTS) {
      int to = Math.min(from + Resets.MAX_SEGMENTS, segments.size());
      link.accept(action.owner(), new Resets(action.address().name(), segments.subList(from, to)));
      Thread.sleep(ResetRelay.PAUSE_PER_DATAGRAM);
    }
  }
}
