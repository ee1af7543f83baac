package dev.handoff.beacon.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.Plans;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.Address;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;

/** Adds a second address to {@code lo}, to see which of the two a socket is bound to. */
@HostNetwork
@Requires({Tool.ROOT, Tool.IPROUTE2})
class StoreSourceAddressTest {

  private static final InetAddress HERE = InetAddress.ofLiteral("127.0.0.1");
  private static final InetAddress SECOND = InetAddress.ofLiteral("127.77.0.5");

  /** Tests both orders, because Java may list either address first. */
  @Test
  void aSocketIsNeverBoundToAnAddressThatMoves() throws Exception {
    ip("add");
    try {
      FloatingAddresses.configure(movingBetweenNodes(SECOND));
      assertEquals(HERE, sourceOn("lo"));
      FloatingAddresses.configure(movingBetweenNodes(HERE));
      assertEquals(SECOND, sourceOn("lo"));
    } finally {
      FloatingAddresses.configure(Plans.of("0"));
      ip("del");
    }
  }

  private static Plan movingBetweenNodes(InetAddress address) {
    return Plans.of("1", Address.PrivateIp.inboundOnly("vip", address.getHostAddress(), null));
  }

  private static void ip(String verb) throws Exception {
    String address = SECOND.getHostAddress() + "/32";
    Process ip = new ProcessBuilder("ip", "addr", verb, address, "dev", "lo").inheritIO().start();
    assertEquals(0, ip.waitFor());
  }

  private static InetAddress sourceOn(String networkInterface) throws IOException {
    SSLSocketFactory tls = (SSLSocketFactory) SSLSocketFactory.getDefault();
    try (ServerSocket server = new ServerSocket(0, 1, HERE);
        Socket socket = new StoreSockets(tls, networkInterface).createSocket()) {
      socket.connect(server.getLocalSocketAddress());
      return socket.getLocalAddress();
    }
  }
}
