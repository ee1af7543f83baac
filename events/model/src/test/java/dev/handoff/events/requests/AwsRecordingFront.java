package dev.handoff.events.requests;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An HTTP server on loopback before an AWS API server: records what arrives, and passes it on. */
public final class AwsRecordingFront implements AutoCloseable {

  private static final Set<String> NOT_PASSED_ON =
      Set.of("connection", "content-length", "expect", "host", "transfer-encoding", "upgrade");

  private final URI behind;
  private final Handler handler;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpClient client = HttpClient.newBuilder().executor(threads).build();

  /** Answers a request after it has been recorded. */
  @FunctionalInterface
  public interface Handler {

    /**
     * Answers by {@link AwsRecordingFront#passOn} and {@link AwsRecordingFront#answer}, or in
     * another way.
     */
    void handle(AwsRecordingFront front, HttpExchange exchange, byte[] body)
        throws IOException, InterruptedException;
  }

  private AwsRecordingFront(URI behind, Handler handler, HttpServer server) {
    this.behind = behind;
    this.handler = handler;
    this.server = server;
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  /** Starts a front that passes everything on, on a free port. */
  public static AwsRecordingFront before(URI behind) {
    return before(
        behind, (front, exchange, body) -> answer(exchange, front.passOn(exchange, body)));
  }

  /** Starts a front with this handler, on a free port. */
  public static AwsRecordingFront before(URI behind, Handler handler) {
    try {
      InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
      return new AwsRecordingFront(behind, handler, HttpServer.create(free, 0));
    } catch (IOException e) {
      throw new IllegalStateException("no free port on loopback", e);
    }
  }

  public URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      AwsRequestRecorder.record(
          exchange.getRequestMethod(),
          exchange.getRequestURI(),
          exchange.getRequestHeaders()::getFirst,
          body);
      handler.handle(this, exchange, body);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Sends a request to the server behind, and waits for its reply. */
  public HttpResponse<byte[]> passOn(HttpExchange exchange, byte[] body)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(behind.resolve(exchange.getRequestURI()))
            .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
    exchange
        .getRequestHeaders()
        .forEach((name, values) -> {
          if (!NOT_PASSED_ON.contains(name.toLowerCase(Locale.ROOT))) {
            values.forEach(value -> request.header(name, value));
          }
        });
    return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  /** Answers with the reply of the server behind. */
  public static void answer(HttpExchange exchange, HttpResponse<byte[]> reply) throws IOException {
    reply
        .headers()
        .map()
        .forEach((name, values) -> {
          if (!NOT_PASSED_ON.contains(name.toLowerCase(Locale.ROOT))) {
            values.forEach(value -> exchange.getResponseHeaders().add(name, value));
          }
        });
    answer(exchange, reply.statusCode(), reply.body());
  }

  /** Answers with a body; an empty one is left out. */
  public static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
    client.close();
    threads.close();
  }
}
