package dev.handoff.beacon.metrics;

import dev.handoff.beacon.threads.Background;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A Unix socket in the state directory, which only the beacon's user can access. Sends the current
 * metrics to each client and closes the connection without reading. Errors here never affect the
 * beacon.
 */
public final class MetricsSocket implements AutoCloseable {

  /**
   * The delay before retrying a failed {@code accept}, for example when the process has too many
   * open files.
   */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final Path path;
  private final ServerSocketChannel server;
  private final Supplier<String> metricsText;
  private final Logger log;

  private MetricsSocket(Path path, Supplier<String> metricsText, Logger log) throws IOException {
    this.path = path;
    this.server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    this.metricsText = metricsText;
    this.log = log;
  }

  /** Returns the socket path for a state directory. */
  public static Path pathIn(Path stateDirectory) {
    return stateDirectory.resolve("metrics.sock");
  }

  /**
   * Opens the socket and starts serving metrics in the background. Replaces a socket file that a
   * killed beacon left behind.
   *
   * @param metricsText supplies the metrics. It is called once for each client, on a separate
   *     thread
   * @param log receives errors
   * @return the open socket, or null if it cannot be opened
   */
  public static @Nullable MetricsSocket open(Path path, Supplier<String> metricsText, Logger log) {
    try {
      MetricsSocket socket = new MetricsSocket(path, metricsText, log);
      socket.bindSocket();
      Background.run(socket::acceptClients);
      return socket;
    } catch (IOException e) {
      log.warn("cannot serve metrics at " + path + ": " + e.getMessage());
      return null;
    }
  }

  /**
   * Reads the metrics from a socket.
   *
   * @throws IOException if no beacon answers
   */
  public static byte[] fetch(Path path) throws IOException {
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(path));
        InputStream in = Channels.newInputStream(channel)) {
      return in.readAllBytes();
    }
  }

  private void bindSocket() throws IOException {
    try {
      Files.deleteIfExists(path);
      server.bind(UnixDomainSocketAddress.of(path));
    } catch (IOException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  private void acceptClients() {
    while (server.isOpen()) {
      try {
        SocketChannel client = server.accept();
        Background.run(() -> sendMetrics(client));
      } catch (IOException _) {
        if (!sleepBeforeRetry()) {
          return;
        }
      }
    }
  }

  /**
   * Sleeps for the retry delay unless the socket is closed. Returns false if the thread was
   * interrupted.
   */
  private boolean sleepBeforeRetry() {
    try {
      if (server.isOpen()) {
        Thread.sleep(RETRY_DELAY);
      }
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void sendMetrics(SocketChannel client) {
    try (client) {
      ByteBuffer bytes = ByteBuffer.wrap(metricsText.get().getBytes(StandardCharsets.UTF_8));
      while (bytes.hasRemaining()) {
        client.write(bytes);
      }
    } catch (IOException _) {
      // Ignore the error, because it only means that the client has disconnected.
    }
  }

  @Override
  public void close() {
    try {
      server.close();
      Files.deleteIfExists(path);
    } catch (IOException e) {
      log.warn(path + " cannot be removed: " + e.getMessage());
    }
  }
}
