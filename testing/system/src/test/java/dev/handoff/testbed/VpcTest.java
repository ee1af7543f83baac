package dev.handoff.testbed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The figures of the test bed are only as true as these properties of its network. */
@Requires({Tool.ROOT, Tool.IPROUTE2, Tool.NFTABLES})
final class VpcTest {

  private static final Host A = Host.NODE_A;
  private static final Host B = Host.NODE_B_BESIDE_A;
  private static final String FLOATING = "10.0.1.50";
  private static final int PORT = 80;
  private static final int TIMEOUT_MILLIS = 500;

  private final Vpc vpc = new Vpc();

  @BeforeEach
  void bothNodesHaveTheFloatingAddressOnTheirInterface() {
    vpc.plugIn(A).sh("ip address add $0/24 dev eth0", FLOATING);
    vpc.plugIn(B).sh("ip address add $0/24 dev eth0", FLOATING);
  }

  @AfterEach
  void leavesNothingBehind() {
    vpc.close();
  }

  @Test
  void anAddressReachesOnlyTheNodeThatItIsAssignedTo() throws Exception {
    vpc.assign(FLOATING, B);

    assertEquals(Host.CLIENTS.primary(), sourceSeenBy(B, FLOATING, Host.CLIENTS, "0.0.0.0"));
  }

  @Test
  void anAddressThatIsNotAssignedReachesNobody() {
    assertDropped(() -> sourceSeenBy(A, FLOATING, Host.CLIENTS, "0.0.0.0"));
  }

  @Test
  void aPacketWithAForeignSourceIsDropped() throws Exception {
    vpc.assign(FLOATING, B);
    // The reply would go to the other node anyway, so only a datagram shows the drop itself.
    try (var server = vpc.of(Host.SERVERS).open(() -> new DatagramSocket(PORT));
        var sender = vpc.of(A).open(() -> new DatagramSocket(0, InetAddress.ofLiteral(FLOATING)))) {
      var packet = new DatagramPacket(new byte[1], 1, at(Host.SERVERS.primary(), PORT));
      server.setSoTimeout(TIMEOUT_MILLIS);

      sender.send(packet);

      assertDropped(() -> server.receive(packet));
    }
  }

  @Test
  void nodesOfOneSubnetReachEachOther() throws Exception {
    assertEquals(A.primary(), sourceSeenBy(B, B.primary(), A, A.primary()));
  }

  @Test
  void aNodeSendsFromItsElasticIp() throws Exception {
    vpc.associate(AwsAccount.ELASTIC_IP, A.primary());

    assertEquals(
        AwsAccount.ELASTIC_IP,
        sourceSeenBy(Host.INTERNET, Host.INTERNET.primary(), A, A.primary()));
  }

  @Test
  void aNodeHasNoInternetOnceItsElasticIpHasLeft() {
    vpc.associate(AwsAccount.ELASTIC_IP, A.primary());
    vpc.associate(AwsAccount.ELASTIC_IP, B.primary());

    assertDropped(() -> sourceSeenBy(Host.INTERNET, Host.INTERNET.primary(), A, A.primary()));
  }

  /** A reset or an ICMP message would raise another exception. */
  private static void assertDropped(Executable exchange) {
    assertThrows(SocketTimeoutException.class, exchange);
  }

  private String sourceSeenBy(Host server, String destination, Host client, String source)
      throws IOException, InterruptedException {
    try (ServerSocket listener = vpc.of(server).open(() -> new ServerSocket(PORT));
        Socket socket =
            vpc.of(client)
                .open(() -> {
                  Socket bound = new Socket();
                  bound.bind(at(source, 0));
                  return bound;
                })) {
      listener.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(at(destination, PORT), TIMEOUT_MILLIS);
      try (Socket accepted = listener.accept()) {
        return accepted.getInetAddress().getHostAddress();
      }
    }
  }

  private static InetSocketAddress at(String address, int port) {
    return new InetSocketAddress(InetAddress.ofLiteral(address), port);
  }
}
