package dev.handoff.beacon.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.handoff.beacon.Plans;
import dev.handoff.beacon.transport.HttpCall.CallLimits;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.Address;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.http.SelfSigned;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@HostNetwork
class StoreSocketsTest {

  private static final InetAddress HERE = InetAddress.ofLiteral("127.0.0.1");

  private static final InetAddress SECOND = InetAddress.ofLiteral("127.77.0.5");

  @TempDir Path folder;

  @Test
  void aSocketIsBoundToTheInterfacesOwnAddress() throws Exception {
    assertEquals(HERE, sourceOn("lo"));
  }

  /** Tests both orders, because Java may list either address first. */
  @Test
  @Requires({Tool.ROOT, Tool.IPROUTE2})
  void aSocketIsNeverBoundToAnAddressThatMoves() throws Exception {
    ip("add");
    try {
      FloatingAddresses.follow(movingBetweenNodes(SECOND));
      assertEquals(HERE, sourceOn("lo"));
      FloatingAddresses.follow(movingBetweenNodes(HERE));
      assertEquals(SECOND, sourceOn("lo"));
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
  void tlsOverTheseSocketsAcceptsOnlyTheCertificatesName() throws Exception {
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
      StoreSockets bound = new StoreSockets(context.getSocketFactory(), "lo");
      Duration timeout = Duration.ofSeconds(20);
      CallLimits limits = new CallLimits(timeout, timeout, HttpCall.MAX_BYTES);

      Response answer = HttpCall.send("GET", url, Map.of(), "", limits, bound);

      assertEquals(200, answer.status());
      assertEquals("well", answer.body());
      URI otherName = URI.create(url.toString().replace("localhost", "127.0.0.1"));
      assertThrows(
          SSLHandshakeException.class,
          () -> HttpCall.send("GET", otherName, Map.of(), "", limits, bound));
    } finally {
      server.stop(0);
    }
  }

  @Test
  void missingInterfaceFailsThePath() {
    SocketException failure = assertThrows(SocketException.class, () -> sourceOn("nothing0"));

    assertEquals("there is no interface nothing0", failure.getMessage());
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
