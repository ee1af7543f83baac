package dev.handoff.tools.acceptance;

import dev.handoff.controller.port.Time;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/**
 * A TCP connection that stays open while its address moves. The new owner does not know it, and
 * answers its next segment with a reset. So a reset shows that the cloud's firewall let a segment
 * in whose handshake it never saw, which a NAT gateway needs to keep its connections.
 */
public final class OpenConnection implements AutoCloseable {

  private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final Socket socket = new Socket();

  /**
   * Connects, and sends nothing.
   *
   * @throws IOException if the server refuses the connection, or does not accept it in time
   */
  public OpenConnection(InetSocketAddress server) throws IOException {
    socket.connect(server, CONNECT_TIMEOUT_MILLIS);
  }

  /**
   * Sends data, and returns whether a reset comes back in time.
   *
   * @throws IOException if the connection was reset before, which shows nothing
   */
  public boolean isReset(Time time, Duration timeout) throws IOException {
    // The former owner has closed its end, so a read would return at once. Only writes can tell.
    socket.getOutputStream().write(' ');
    long endNanos = time.nanos() + timeout.toNanos();
    while (time.nanos() < endNanos) {
      time.pause(INTERVAL);
      try {
        socket.getOutputStream().write(' ');
      } catch (IOException _) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
