package dev.handoff.beacon.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.handoff.beacon.Plans;
import dev.handoff.beacon.SelfSigned;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.Address;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BoundSocketsTest {

  private static final InetAddress HERE = InetAddress.ofLiteral("127.0.0.1");

  private static final InetAddress SECOND = InetAddress.ofLiteral("127.77.0.5");

  @TempDir Path folder;

  @Test
  void aSocketIsBoundToTheInterfacesOwnAddress() throws Exception {
    try (Socket socket = bound("lo").createSocket()) {
      assertTrue(socket.isBound());
      assertEquals(HERE, socket.getLocalAddress());
    }
  }

  /** Tests both orders, because Java may list either address first. */
  @Test
  @Requires({Tool.ROOT, Tool.IPROUTE2})
  void aSocketIsNeverBoundToAnAddressThatMoves() throws Exception {
    ip("add");
    try {
      FloatingAddresses.follow(movingBetweenNodes(SECOND));
      try (Socket socket = bound("lo").createSocket()) {
        assertEquals(HERE, socket.getLocalAddress());
      }
      FloatingAddresses.follow(movingBetweenNodes(HERE));
      try (Socket socket = bound("lo").createSocket()) {
        assertEquals(SECOND, socket.getLocalAddress());
      }
    } finally {
      FloatingAddresses.follow(Plans.of("0"));
      ip("del");
    }
  }

  private static Plan movingBetweenNodes(InetAddress address) {
    return Plans.of("1", new Address.PrivateIp("vip", address.getHostAddress(), null));
  }

  private static void ip(String verb) throws Exception {
    String address = SECOND.getHostAddress() + "/32";
    Process ip = new ProcessBuilder("ip", "addr", verb, address, "dev", "lo").inheritIO().start();
    assertEquals(0, ip.waitFor());
  }

  @Test
  void tlsCallUsesBoundSocket() throws Exception {
    SSLContext context = SelfSigned.context(folder.resolve("keys.p12"), "localhost");
    HttpsServer server = HttpsServer.create(new InetSocketAddress(HERE, 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext(
        "/",
        exchange -> {
          byte[] body = "well".getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    try {
      URI url = URI.create("https://localhost:" + server.getAddress().getPort() + "/");
      BoundSockets bound = new BoundSockets("lo", context.getSocketFactory());

      Response answer = HttpCall.send("GET", url, Map.of(), "", Duration.ofSeconds(20), bound);

      assertEquals(200, answer.status());
      assertEquals("well", answer.body());
    } finally {
      server.stop(0);
    }
  }

  @Test
  void missingInterfaceFailsThePath() {
    SocketException failure =
        assertThrows(SocketException.class, () -> bound("nothing0").createSocket());

    assertEquals("there is no interface nothing0", failure.getMessage());
  }

  private static BoundSockets bound(String networkInterface) {
    return new BoundSockets(networkInterface, (SSLSocketFactory) SSLSocketFactory.getDefault());
  }
}
