package dev.handoff.beacon.host.address;

import dev.handoff.testbed.Namespace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Two nodes and a client in network namespaces. The router stands for the cloud: it sends the
 * floating addresses to one node, and drops what the other sends from them.
 *
 * <pre>
 *   client ── router ─┬─ former (10.0.1.10)
 *                     └─ next   (10.0.2.10)
 * </pre>
 */
final class MovingPair implements AutoCloseable {

  static final String FLOATING = "10.0.5.50";
  static final String FLOATING_V6 = "fd00:5::50";
  static final String FORMER = "10.0.1.10";
  static final String PRIVATE_CLIENT = "10.0.9.10";
  static final String PUBLIC_CLIENT = "198.51.100.7";

  /** Arguments: a namespace, the name of its link, and the number of its networks. */
  private static final String LINK =
      """
      sysctl -q net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.ipv6.conf.default.accept_dad=0
      sysctl -q net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.default.rp_filter=0
      ip netns exec $0 sysctl -q net.ipv6.conf.default.accept_dad=0
      ip link add name $1 up type veth peer name eth0 netns $0
      ip address add 10.0.$2.1/24 dev $1
      ip address add fd00:$2::1/64 dev $1
      ip -n $0 -batch - <<END
      link set eth0 up
      address add 10.0.$2.10/24 dev eth0
      address add fd00:$2::10/64 dev eth0
      route add default via 10.0.$2.1
      route add default via fd00:$2::1
      END
      """;

  final Namespace router = Namespace.create("router");
  final Namespace former = Namespace.create("former");
  final Namespace next = Namespace.create("next");
  final Namespace client = Namespace.create("client");

  private final List<AutoCloseable> sockets = new ArrayList<>();

  /** Both ends of a connection. */
  record Connection(Socket client, Socket server) {}

  MovingPair() {
    router.sh(LINK, former.name(), "former", "1");
    router.sh(LINK, next.name(), "next", "2");
    router.sh(LINK, client.name(), "client", "9");
    client.sh("ip address add $0/32 dev eth0", PUBLIC_CLIENT);
    router.sh("ip route add $0 via $1", PUBLIC_CLIENT, PRIVATE_CLIENT);
    routeTo("1");
    addFloatingTo(former);
  }

  private void routeTo(String network) {
    router.sh(
        "ip route replace $0 via 10.0.$2.10; ip route replace $1 via fd00:$2::10",
        FLOATING,
        FLOATING_V6,
        network);
  }

  private static void addFloatingTo(Namespace node) {
    node.sh("ip address add $0/32 dev eth0; ip address add $1/128 dev eth0", FLOATING, FLOATING_V6);
  }

  /** Lets the packets of the floating addresses go to the next node, which does not have them. */
  void movePackets() {
    routeTo("2");
    router.sh(
        "nft 'table inet cloud { chain in { type filter hook prerouting priority raw; iifname former drop; }; }'");
  }

  /** Moves the packets, and adds the addresses to the next node. */
  void move() {
    movePackets();
    addFloatingTo(next);
  }

  /** Opens a socket that is closed with the pair. */
  <T extends AutoCloseable> T open(Namespace where, Callable<T> socket)
      throws IOException, InterruptedException {
    T opened = where.open(socket);
    sockets.add(opened);
    return opened;
  }

  /** Listens on all addresses of both families. */
  ServerSocket listen(Namespace where, int port) throws IOException, InterruptedException {
    return open(where, () -> new ServerSocket(port));
  }

  /**
   * Connects to a listener.
   *
   * @param source the client's address; empty: the kernel chooses
   */
  Connection connect(Namespace from, String source, String address, ServerSocket listener)
      throws IOException, InterruptedException {
    Socket socket =
        open(
            from,
            () -> {
              Socket opened = new Socket();
              opened.bind(source.isEmpty() ? null : endpoint(source, 0));
              opened.connect(endpoint(address, listener.getLocalPort()), 10_000);
              return opened;
            });
    Socket accepted = listener.accept();
    sockets.add(accepted);
    return new Connection(socket, accepted);
  }

  static InetSocketAddress endpoint(String address, int port) {
    return new InetSocketAddress(InetAddress.ofLiteral(address), port);
  }

  @Override
  @SuppressWarnings("try") // No socket's close() is interrupted.
  public void close() throws IOException {
    for (AutoCloseable socket : sockets) {
      try {
        socket.close();
      } catch (Exception e) {
        throw new IOException(e);
      }
    }
    List.of(router, former, next, client).forEach(Namespace::remove);
  }
}
