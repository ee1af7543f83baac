package dev.handoff.beacon.host.address;

import static dev.handoff.beacon.host.address.MovingPair.FLOATING;
import static dev.handoff.beacon.host.address.MovingPair.FLOATING_V6;
import static dev.handoff.beacon.host.address.MovingPair.FORMER;
import static dev.handoff.beacon.host.address.MovingPair.PRIVATE_CLIENT;
import static dev.handoff.beacon.host.address.MovingPair.PUBLIC_CLIENT;
import static dev.handoff.beacon.host.address.MovingPair.endpoint;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.host.address.MovingPair.Connection;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.link.Resets;
import dev.handoff.beacon.linux.ResetCapture;
import dev.handoff.beacon.linux.TcpSegment;
import dev.handoff.beacon.linux.TcpSockets;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.events.spec.Address;
import dev.handoff.testbed.Namespace;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/**
 * The former owner's {@link Connections} and the new one's {@link ResetRelay}, with real sockets.
 */
@Requires({Tool.ROOT, Tool.IPROUTE2, Tool.NFTABLES})
@SuppressWarnings("NullAway.Init") // set before each test
class ConnectionsTest {

  private static final Address IP = Address.PrivateIp.inboundOnly("ip", FLOATING, null);
  private static final Address IPV6 = Address.PrivateIp.inboundOnly("ipv6", FLOATING_V6, null);
  private static final Address ELASTIC =
      new Address.ElasticIp("elastic", "eipalloc-1", null, Map.of("former", FORMER));
  private static final int PORT = 80;

  private final MovingPair pair = new MovingPair();
  private final ResetRelay relay =
      new ResetRelay(new LocalIps("next", null, null), NOPLogger.NOP_LOGGER);
  private ServerSocket server;

  @BeforeEach
  void startsTheServerAndTheRelay() throws Exception {
    server = pair.listen(pair.former, PORT);
    relay.setAllowedAddresses(Set.of(IP, IPV6));
    // The relay's thread inherits the namespace of the first offer.
    pair.next.open(() -> {
      relay.offer(new Resets(IP.name(), List.of()));
      return relay;
    });
  }

  @AfterEach
  void removesTheNamespaces() throws Exception {
    pair.close();
  }

  private Connection connect(String address) throws Exception {
    return pair.connect(pair.client, "", address, server);
  }

  /** Ends connections until so many rounds were handed over. The unit has the port's listener. */
  private List<TcpSegment> end(Address address, int rounds) throws Exception {
    List<TcpSegment> handed = new ArrayList<>();
    List<Resets> datagrams = new ArrayList<>();
    Task task = new Task(1);
    Connections connections =
        new Connections(
            new LocalIps("former", null, null),
            (_, _) -> listenerOfThePort(),
            (_, resets) -> {
              relay.offer(resets);
              handed.addAll(resets.segments());
              datagrams.add(resets);
              if (datagrams.size() == rounds) {
                task.kill();
              }
            },
            NOPLogger.NOP_LOGGER);
    var action = new Action.EndConnections(1, address, List.of("proxy"), "next", Duration.ZERO);
    return pair.former.open(() -> {
      connections.closeAndNotifyClients(action, () -> {}, task);
      return handed;
    });
  }

  private static Set<Long> listenerOfThePort() throws IOException {
    try (TcpSockets sockets = TcpSockets.open()) {
      return sockets.listeners(socket -> socket.local().getPort() == PORT).stream()
          .map(TcpSockets.Socket::inode)
          .collect(Collectors.toSet());
    }
  }

  /** A read that only times out throws another exception. */
  private static void assertEnded(Socket socket) throws IOException {
    socket.setSoTimeout(3000);
    assertThrows(SocketException.class, () -> socket.getInputStream().readAllBytes());
  }

  private static void assertWorks(Connection connection) throws IOException {
    connection.client().getOutputStream().write(7);
    connection.server().setSoTimeout(3000);
    assertEquals(7, connection.server().getInputStream().read());
  }

  @ParameterizedTest
  @ValueSource(strings = {FLOATING, FLOATING_V6})
  void bothEndsOfAnIdleConnectionLearnThatItHasEnded(String address) throws Exception {
    Connection idle = connect(address);
    pair.move();

    List<TcpSegment> handed = end(address.equals(FLOATING) ? IP : IPV6, 1);

    assertTrue(handed.getFirst().isReset());
    assertEnded(idle.server());
    assertEnded(idle.client());
  }

  @Test
  void theListenerAndTheConnectionsOfTheOwnAddressStay() throws Exception {
    Connection own = connect(FORMER);
    connect(FLOATING);

    end(IP, 1);

    assertWorks(own);
    assertWorks(connect(FLOATING));
  }

  @Test
  void aClientBehindANatThatHasMissedDataIsTold() throws Exception {
    Connection download = connectThroughANat();
    pair.move();
    download.server().getOutputStream().write(new byte[5000]);

    end(IP, 1);

    assertEnded(download.client());
  }

  @Test
  void aClientThatHasMissedDataIsToldThroughAFirewallThatAdmitsOnlySyns() throws Exception {
    Connection download = connect(FLOATING);
    pair.next.sh(
        """
        nft 'table ip wall { chain in { type filter hook input priority 0; policy drop
          ct state established accept; tcp flags syn / syn,ack accept; }; }'
        """);
    pair.move();
    download.server().getOutputStream().write(new byte[5000]);

    end(IP, 2);

    assertEnded(download.client());
  }

  private Connection connectThroughANat() throws Exception {
    pair.router.sh(
        """
        nft 'table ip nat { chain out { type nat hook postrouting priority 100; iifname client snat to 10.0.9.1; }; }'
        """);
    return connect(FLOATING);
  }

  @Test
  void withoutTheAddressTheSocketsEndAndTheClientGetsAnEmptyAck() throws Exception {
    Connection idle = connect(FLOATING);
    pair.move();
    pair.former.sh("ip address del $0/32 dev eth0", FLOATING);

    List<TcpSegment> handed = end(IP, 1);

    assertEquals(List.of(tickleOf(idle)), handed);
    assertEnded(idle.server());
    assertEnded(idle.client());
  }

  private static TcpSegment tickleOf(Connection connection) {
    return TcpSegment.tickleAck(
        PORT, (InetSocketAddress) connection.server().getRemoteSocketAddress());
  }

  @Test
  void aLocalClientOfTheAddressIsToldToo() throws Exception {
    Connection local = pair.connect(pair.former, "", FLOATING, server);
    pair.move();

    end(IP, 1);

    assertEnded(local.client());
  }

  /** Behind an Elastic IP, ends the connection of a client from the internet, and no other. */
  private void assertSurvivesTheElasticIp(Connection other) throws Exception {
    Connection moved = pair.connect(pair.client, PUBLIC_CLIENT, FORMER, server);

    end(ELASTIC, 1);

    assertEnded(moved.server());
    assertWorks(other);
  }

  @Test
  void anOperatorsSshSurvivesTheElasticIp() throws Exception {
    assertSurvivesTheElasticIp(
        pair.connect(pair.client, PUBLIC_CLIENT, FORMER, pair.listen(pair.former, 22)));
  }

  @Test
  void aConnectionToAPublicBackendSurvivesTheElasticIp() throws Exception {
    assertSurvivesTheElasticIp(
        pair.connect(pair.former, FORMER, PUBLIC_CLIENT, pair.listen(pair.client, PORT)));
  }

  @Test
  void theClientOfAnotherGroupAtTheSameProxySurvivesTheElasticIp() throws Exception {
    assertSurvivesTheElasticIp(pair.connect(pair.client, PUBLIC_CLIENT, FLOATING, server));
  }

  @Test
  void aClientInTheVpcSurvivesTheElasticIp() throws Exception {
    assertSurvivesTheElasticIp(pair.connect(pair.client, PRIVATE_CLIENT, FORMER, server));
  }

  /** Offers a datagram and then a reset that is allowed, and returns all that the node has sent. */
  private List<InetSocketAddress> receiversOf(Resets datagram) throws Exception {
    InetSocketAddress last = endpoint(PRIVATE_CLIENT, 9);
    return pair.next.open(() -> {
      List<InetSocketAddress> receivers = new ArrayList<>();
      try (ResetCapture capture = ResetCapture.open()) {
        relay.offer(datagram);
        relay.offer(resetTo(IP, last));
        await()
            .pollInSameThread()
            .until(() -> {
              capture
                  .drainResetsFrom(InetAddress.ofLiteral(FLOATING))
                  .forEach(r -> receivers.add(r.destination()));
              return receivers.remove(last);
            });
      }
      return receivers;
    });
  }

  private static Resets resetTo(Address address, InetSocketAddress client) {
    return new Resets(address.name(), List.of(new TcpSegment(PORT, client, 1, 1, true)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.2.10", "127.0.0.2", "169.254.169.254", "224.0.0.1", "fd00:9::10"})
  void theRelaySendsNothingToALocalOrSpecialAddress(String address) throws Exception {
    pair.move();

    assertEquals(List.of(), receiversOf(resetTo(IP, endpoint(address, 5000))));
  }

  @Test
  void theRelaySendsNothingForAnAddressThatItHasNotTakenOver() throws Exception {
    pair.move();

    assertEquals(List.of(), receiversOf(resetTo(ELASTIC, endpoint(PRIVATE_CLIENT, 5000))));
  }

  @Test
  void theRelaySparesAConnectionOfItsOwnNode() throws Exception {
    pair.move();
    Namespace owner = pair.next;
    Connection fresh = pair.connect(pair.client, "", FLOATING, pair.listen(owner, PORT));

    assertEquals(List.of(), receiversOf(resetTo(IP, tickleOf(fresh).destination())));
  }
}
