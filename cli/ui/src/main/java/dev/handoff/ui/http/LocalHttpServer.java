package dev.handoff.ui.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP server that listens on loopback by default, and passes each request with its bearer token
 * to a handler. It uses one thread per request.
 */
public final class LocalHttpServer implements AutoCloseable {

  private static final int MAX_BODY_BYTES = 1 << 20;
  private static final int TOKEN_BYTES = 24;
  private static final String BEARER = "Bearer ";
  private static final SecureRandom RANDOM = new SecureRandom();

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private LocalHttpServer(HttpServer server) {
    this.server = server;
  }

  /**
   * Opens a server on a free port; it answers once handlers are added.
   *
   * @throws IOException if no port can be opened
   */
  public static LocalHttpServer open() throws IOException {
    return open(InetAddress.getLoopbackAddress());
  }

  /**
   * Opens a server on the given local address, for remote callers.
   *
   * @throws IOException if no port can be opened there
   */
  public static LocalHttpServer open(InetAddress address) throws IOException {
    // Turn on TCP_NODELAY. Otherwise the kernel delays the second part of a small response by 40
    // ms.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    InetSocketAddress any = new InetSocketAddress(address, 0);
    LocalHttpServer opened = new LocalHttpServer(HttpServer.create(any, 0));
    opened.server.setExecutor(opened.threads);
    opened.server.start();
    return opened;
  }

  /** Returns a random secret. */
  public static String newToken() {
    byte[] bytes = new byte[TOKEN_BYTES];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  public int port() {
    return server.getAddress().getPort();
  }

  public String url() {
    return "http://" + server.getAddress().getAddress().getHostAddress() + ":" + port();
  }

  /** Handles one request. */
  @FunctionalInterface
  public interface Handler {
    /**
     * Returns the response to a request.
     *
     * @throws IOException if an I/O operation of the handler fails
     */
    Reply handle(Request request) throws IOException;
  }

  /**
   * An HTTP request.
   *
   * @param token the bearer token of the Authorization header, or an empty string if there is none
   * @param path the path relative to the handler's prefix, without a leading slash
   */
  public record Request(String token, String method, String path, String body) {}

  /**
   * An HTTP response.
   *
   * @param body the response's body, or null if it has no body
   */
  public record Reply(int status, @Nullable String body) {

    public static Reply json(String body) {
      return new Reply(200, body);
    }

    public static final Reply NO_CONTENT = new Reply(204, null);

    /** Returns an error response with the reason as its plain-text body. */
    public static Reply refused(int status, String reason) {
      return new Reply(status, reason);
    }
  }

  /** Registers a handler for a path prefix. */
  public void addHandler(String pathPrefix, Handler handler) {
    server.createContext(pathPrefix, exchange -> handleExchange(exchange, pathPrefix, handler));
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private static void handleExchange(HttpExchange exchange, String pathPrefix, Handler handler)
      throws IOException {
    try (exchange) {
      Reply reply = invokeHandler(exchange, pathPrefix, handler);
      if (reply.body == null) {
        exchange.sendResponseHeaders(reply.status, -1);
        return;
      }
      byte[] bytes = reply.body.getBytes(StandardCharsets.UTF_8);
      String type = reply.status == 200 ? "application/json" : "text/plain; charset=utf-8";
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.sendResponseHeaders(reply.status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  private static Reply invokeHandler(HttpExchange exchange, String pathPrefix, Handler handler)
      throws IOException {
    byte[] body;
    try (InputStream in = exchange.getRequestBody()) {
      body = in.readNBytes(MAX_BODY_BYTES + 1);
    }
    if (body.length > MAX_BODY_BYTES) {
      return Reply.refused(413, "at most " + MAX_BODY_BYTES + " bytes");
    }
    String header = exchange.getRequestHeaders().getFirst("Authorization");
    String token =
        header != null && header.startsWith(BEARER) ? header.substring(BEARER.length()) : "";
    String relativePath = exchange.getRequestURI().getPath().substring(pathPrefix.length());
    return handler.handle(
        new Request(
            token,
            exchange.getRequestMethod(),
            relativePath.startsWith("/") ? relativePath.substring(1) : relativePath,
            new String(body, StandardCharsets.UTF_8)));
  }
}
