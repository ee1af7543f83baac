package dev.handoff.lab.net;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * Sends an HTTP GET to a loopback port. Status 200 to 299 is a success. It never retries, so resets
 * are visible.
 */
record PortCall(int port) implements SteadyCaller.Request {

  private static final byte[] REQUEST =
      "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
          .getBytes(StandardCharsets.US_ASCII);

  @Override
  public boolean succeeds() throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
          SteadyCaller.TIMEOUT_MILLIS);
      socket.setSoTimeout(SteadyCaller.TIMEOUT_MILLIS);
      socket.getOutputStream().write(REQUEST);
      return isSuccessResponse(socket.getInputStream());
    }
  }

  /** Reads the whole response and checks for {@code HTTP/1.x 2xx}. */
  private static boolean isSuccessResponse(InputStream in) throws IOException {
    byte[] response = in.readAllBytes();
    return response.length > 10
        && new String(response, 0, 10, StandardCharsets.US_ASCII).matches("HTTP/1\\.[01] 2");
  }
}
