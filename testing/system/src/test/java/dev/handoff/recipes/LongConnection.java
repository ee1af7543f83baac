package dev.handoff.recipes;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.handoff.testbed.Namespace;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A client that holds one HTTP connection open through an event. */
final class LongConnection implements AutoCloseable {

  /** What has become of the connection, the best first. */
  enum Fate {
    KEPT,

    /** The client got a FIN or a reset, and can connect again. */
    CLOSED,

    /** The connection is dead, and the client waits on it without knowing. */
    HANGS
  }

  private static final Duration FIRST_ANSWER = Duration.ofSeconds(10);

  private final Process client;
  private final String request;
  private final Semaphore received = new Semaphore(0);
  private volatile @Nullable Instant closedAt;

  private LongConnection(List<String> command, String request)
      throws IOException, InterruptedException {
    this.request = request;
    client = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    Thread.ofPlatform().daemon().start(this::receive);
    if (!receivesWithin(FIRST_ANSWER)) {
      close();
      throw new AssertionError("no answer to " + command);
    }
  }

  /** Begins a download that takes hours. */
  static LongConnection download(Namespace from, String server)
      throws IOException, InterruptedException {
    String url = "http://" + server + "/large";
    return new LongConnection(
        from.command("curl", "--noproxy", "*", "--silent", "--fail", url), "");
  }

  /** Makes one request, and leaves its connection idle. */
  static LongConnection idle(Namespace from, String server)
      throws IOException, InterruptedException {
    return new LongConnection(
        from.command("socat", "-t", "0", "-", "TCP:" + server + ":80"),
        "GET / HTTP/1.1\r\nHost: " + server + "\r\n\r\n");
  }

  private void receive() {
    byte[] buffer = new byte[65_536];
    try (InputStream data = client.getInputStream()) {
      while (data.read(buffer) > 0) {
        received.release();
      }
    } catch (IOException _) {
      // The client was killed.
    }
    closedAt = Instant.now();
  }

  /** Returns when the client learned that the connection has ended; empty: it has not. */
  Optional<Instant> closedAt() {
    return Optional.ofNullable(closedAt);
  }

  private boolean receivesWithin(Duration patience) throws InterruptedException {
    received.drainPermits();
    try {
      client.getOutputStream().write(request.getBytes(US_ASCII));
      client.getOutputStream().flush();
    } catch (IOException _) {
      return false;
    }
    return received.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS);
  }

  /**
   * Finds out what has become of the connection. A reset that only this question brings about does
   * not count as {@link Fate#CLOSED}, because a client that just listens would never get it.
   */
  Fate fate(Duration patience) throws InterruptedException {
    if (closedAt != null) {
      return Fate.CLOSED;
    }
    return receivesWithin(patience) ? Fate.KEPT : Fate.HANGS;
  }

  @Override
  public void close() {
    client.destroyForcibly();
  }
}
