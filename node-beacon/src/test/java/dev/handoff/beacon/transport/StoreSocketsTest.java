package dev.handoff.beacon.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.handoff.beacon.transport.HttpCall.CallLimits;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.LinuxOnly;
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

  @TempDir Path folder;

  @Test
  @LinuxOnly
  void aSocketIsBoundToTheInterfacesOwnAddress() throws Exception {
    assertEquals(HERE, sourceOn("lo"));
  }

  @Test
  @LinuxOnly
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
