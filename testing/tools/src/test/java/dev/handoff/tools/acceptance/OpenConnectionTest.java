package dev.handoff.tools.acceptance;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.dispatch.SystemTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class OpenConnectionTest {

  @Test
  void noticesTheResetOfAKernelThatHasNoSocketForIt() throws IOException {
    try (ServerSocket server = listen();
        OpenConnection connection = connect(server)) {
      server.accept().close();

      assertTrue(connection.isReset(new SystemTime(), Duration.ofMinutes(1)));
    }
  }

  @Test
  void doesNotTakeTheFormerOwnersCloseForAReset() throws IOException {
    try (ServerSocket server = listen();
        OpenConnection connection = connect(server);
        Socket accepted = server.accept()) {
      accepted.shutdownOutput();

      assertFalse(connection.isReset(new SystemTime(), Duration.ofMillis(300)));
    }
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  private static OpenConnection connect(ServerSocket server) throws IOException {
    return new OpenConnection((InetSocketAddress) server.getLocalSocketAddress());
  }
}
