package dev.handoff.aws.local;

import static org.awaitility.Awaitility.await;

import dev.handoff.testing.Tool;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * EC2, SNS and SQS by {@code moto_server}: one process for all tests of this JVM, on a free
 * loopback port, which ends with the JVM.
 */
public final class MotoServer implements AutoCloseable {

  private static final Duration START = Duration.ofSeconds(60);

  private static @Nullable MotoServer shared;

  private final Process process;
  private final URI endpoint;

  private MotoServer(Process process, URI endpoint) {
    this.process = process;
    this.endpoint = endpoint;
  }

  /** Returns the server of this JVM. The test must require {@link Tool#MOTO}. */
  public static synchronized MotoServer shared() {
    if (shared == null) {
      shared = start(Tool.MOTO.path().toFile());
    }
    return shared;
  }

  private static MotoServer start(File command) {
    int port = freePort();
    Process process;
    try {
      process =
          new ProcessBuilder(command.getPath(), "-H", "127.0.0.1", "-p", Integer.toString(port))
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
    } catch (IOException e) {
      throw new IllegalStateException(command + " cannot be started", e);
    }
    MotoServer server = new MotoServer(process, URI.create("http://127.0.0.1:" + port));
    Runtime.getRuntime().addShutdownHook(new Thread(server::close));
    server.awaitStart();
    return server;
  }

  private static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new IllegalStateException("no free port on loopback", e);
    }
  }

  private void awaitStart() {
    HttpRequest request = HttpRequest.newBuilder(endpoint.resolve("/moto-api/")).build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      await("moto_server answers at " + endpoint)
          .atMost(START)
          .failFast("moto_server has ended", () -> !process.isAlive())
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() ->
              client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200);
    }
  }

  public URI endpoint() {
    return endpoint;
  }

  /** Ends this process and those that it started, which a launcher script may have done. */
  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroy);
    process.destroy();
    try {
      if (!process.waitFor(5, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
