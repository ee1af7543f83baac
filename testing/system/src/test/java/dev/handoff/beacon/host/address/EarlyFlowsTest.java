package dev.handoff.beacon.host.address;

import static dev.handoff.beacon.host.address.MovingPair.FLOATING;
import static dev.handoff.beacon.host.address.MovingPair.endpoint;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.linux.TrackedFlows;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Packets arrive before the address, at a node that forwards. Its firewall redirects the port 53 of
 * local addresses to 5353, as Docker does for a container.
 */
@Requires({Tool.ROOT, Tool.IPROUTE2, Tool.NFTABLES})
class EarlyFlowsTest {

  private static final String FIREWALL =
      """
      sysctl -q net.ipv4.ip_forward=1
      nft 'table ip nat {
        chain in { type nat hook prerouting priority -100; fib daddr type local meta l4proto { tcp, udp } th dport 53 redirect to :5353; }
        chain out { type nat hook postrouting priority 100; th dport 123 masquerade; }; }'
      """;

  private final MovingPair pair = new MovingPair();

  @BeforeEach
  void movesThePackets() {
    pair.next.sh(FIREWALL);
    // The cloud drops what the node forwards back to it.
    pair.router.sh("ip rule add iif next to $0 blackhole", FLOATING);
    pair.movePackets();
  }

  @AfterEach
  void removesTheNamespaces() throws Exception {
    pair.close();
  }

  private void addTheAddress() {
    pair.next.sh("ip address add $0/32 dev eth0", FLOATING);
  }

  private void forget() throws Exception {
    pair.next.open(() -> {
      TrackedFlows.deleteFlowsWithoutNatTo(InetAddress.ofLiteral(FLOATING));
      return FLOATING;
    });
  }

  private static boolean arrives(DatagramSocket client, DatagramSocket server) throws IOException {
    client.send(new DatagramPacket(new byte[1], 1, endpoint(FLOATING, 53)));
    server.setSoTimeout(300);
    try {
      server.receive(new DatagramPacket(new byte[1], 1));
      return true;
    } catch (SocketTimeoutException _) {
      return false;
    }
  }

  /** Returns the source and destination of each tracked flow. */
  private List<String> tracked() {
    return pair.next
        .sh("grep -o 'src=[^ ]* dst=[^ ]* sport=[^ ]* dport=[^ ]*' /proc/net/nf_conntrack | sort")
        .lines()
        .toList();
  }

  @Test
  void anEarlyUdpFlowIsForwardedAfterwards() throws Exception {
    DatagramSocket server = pair.open(pair.next, () -> new DatagramSocket(5353));
    DatagramSocket client = pair.open(pair.client, DatagramSocket::new);
    arrives(client, server);
    addTheAddress();
    assertFalse(arrives(client, server), "the kernel no longer remembers the early packet");

    forget();

    assertTrue(arrives(client, server));
  }

  @Test
  void theRepetitionOfAnEarlySynIsForwarded() throws Exception {
    pair.listen(pair.next, 5353);
    SocketChannel client = pair.open(pair.client, SocketChannel::open);
    client.configureBlocking(false);
    client.connect(endpoint(FLOATING, 53));
    addTheAddress();

    forget();

    await().until(client::finishConnect);
  }

  @Test
  void connectionsTranslatedFlowsAndThoseOfAGatewayStay() throws Exception {
    addTheAddress();
    ServerSocket plain = pair.listen(pair.next, 80);
    pair.connect(pair.client, "", FLOATING, plain);
    DatagramSocket client = pair.open(pair.client, DatagramSocket::new);
    assertTrue(arrives(client, pair.open(pair.next, () -> new DatagramSocket(5353))));
    pair.router.sh(
        "ip rule add iif client to 192.0.2.1 table 7; ip route add default via 10.0.2.10 table 7");
    client.send(new DatagramPacket(new byte[1], 1, endpoint("192.0.2.1", 123)));
    client.send(new DatagramPacket(new byte[1], 1, endpoint("192.0.2.1", 124)));
    await().until(() -> tracked().size() == 8);
    List<String> before = tracked();

    forget();

    assertEquals(before, tracked());
  }
}
