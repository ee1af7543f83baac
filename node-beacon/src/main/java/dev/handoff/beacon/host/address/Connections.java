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
 * Ends the TCP connections of an address that has moved, so that servers release what they hold for
 * them. The cloud drops this node's resets by then, so the new owner gets them to send.
 */
public final class Connections {

  private static final Duration ROUND_INTERVAL = Duration.ofSeconds(1);

  /** Packets may lag for longer than expected, and the new owner may lack the address so far. */
  private static final long ROUND_COUNT =
      MovedAddresses.RESET_RESEND_PERIOD.dividedBy(ROUND_INTERVAL);

  /** This round ends the connections of clients that have returned because packets lagged. */
  private static final int SECOND_SCAN_ROUND = 4;

  /** The most connections that one look ends. Each takes about 300 bytes of the heap. */
  private static final int MAX_CONNECTIONS = 50_000;

  /** The capture has room for the resets of so many sockets. */
  private static final int CAPTURE_BATCH_SIZE = 50;

  private final LocalIps ips;
  private final SocketsOfUnits unitSockets;

  private final BiConsumer<String, Resets> link;
  private final Logger log;

  /** Finds the sockets that the processes of systemd units have open. */
  public interface SocketsOfUnits {

    /**
     * Returns their inodes.
     *
     * @throws IOException if the processes cannot be listed
     * @throws InterruptedException if the thread is interrupted while it waits for systemd
     */
    Set<Long> socketInodes(List<String> units, Task task) throws IOException, InterruptedException;
  }

  /** A connection of the address. */
  private record ConnectionKey(int localPort, InetSocketAddress client) {}

  /**
   * Does not call the kernel yet.
   *
   * @param link sends a datagram to a node without blocking, if the link reaches it
   */
  public Connections(
      LocalIps ips, SocketsOfUnits unitSockets, BiConsumer<String, Resets> link, Logger log) {

    this.ips = ips;
    this.unitSockets = unitSockets;

    this.link = link;
    this.log = log;
  }

  /**
   * Ends the connections, and returns after about ten seconds. A failure is only logged.
   *
   * @param removeAddress takes away an address that lingers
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
      // The kernel makes no reset for an IPv4 address that is gone, so this comes second.
      if (round == 0) {
        removeAddress.run();
      }
      // A client that has missed data refuses the reset, and asks back. A firewall that admits only
      // SYNs drops that question, but not the answer to an ACK that has left through it.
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

  /** Returns which connections at the local address have come by the one that has moved. */
  private Predicate<Socket> movedConnectionFilter(
      Action.EndConnections action, InetAddress local, TcpSockets sockets, Task task)
      throws IOException, InterruptedException {
    if (action.address() instanceof Address.Route) {
      // Each node keeps this address on lo, and goes on serving its own programs there.
      Set<InetAddress> ownAddresses = LocalIps.allLocalAddresses();
      return socket -> !ownAddresses.contains(socket.remote().getAddress());
    }
    if (!(action.address() instanceof Address.ElasticIp)
        && LocalIps.findFloatingLocalIp(action.address()).isPresent()) {
      return _ -> true;
    }
    // The node's own address also has an operator's SSH, the backends, and other services.
    Set<Long> inodes = unitSockets.socketInodes(action.units(), task);
    Map<Integer, Boolean> isOursByPort =
        sockets.listeners(listener -> isListeningOnAddress(local, listener)).stream()
            .collect(
                Collectors.toMap(
                    listener -> listener.local().getPort(),
                    listener -> inodes.contains(listener.inode()),
                    Boolean::logicalAnd));
    // The port decides, because the connections of a proxy that was killed belong to no process.
    return socket ->
        isOursByPort.getOrDefault(socket.local().getPort(), false)
            && isPublicIpv4(socket.remote().getAddress());
  }

  private static boolean isListeningOnAddress(InetAddress address, Socket listener) {
    InetAddress bound = listener.local().getAddress();
    return bound.isAnyLocalAddress() || bound.equals(address);
  }

  /** A VPC may also use the blocks of RFC 6598 and RFC 2544. */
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

  /** Destroys the sockets, and replaces the empty ACK of each by its reset, if there is one. */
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
