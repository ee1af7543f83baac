package dev.handoff.beacon.footprint;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP server before a fake service, which passes requests on unless a fault applies. It has its
 * own few lines of HTTP, because the JDK's server always sends the machine's date.
 */
public final class FaultyFront implements AutoCloseable {

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /**
   * A request that arrived.
   *
   * @param headers by their names in lower case
   */
  public record FrontRequest(String method, String path, Map<String, String> headers, String body) {
    /** Returns a header's value; empty: there is none. */
    public String header(String name) {
      return headers.getOrDefault(name, "");
    }
  }

  /** An answer that replaces the service's. */
  public record FrontAnswer(int status, String body) {}

  private final ServerSocket server;
  private final InetSocketAddress service;
  private final AtomicInteger unanswered = new AtomicInteger();
  private volatile Function<FrontRequest, @Nullable FrontAnswer> fault = _ -> null;
  private volatile Duration ahead = Duration.ZERO;
  private volatile boolean silent;

  FaultyFront(ServerSocket server, InetSocketAddress service) {
    this.server = server;
    this.service = service;
    Thread.ofVirtual().start(this::accept);
  }

  /** Answers with what the function returns; null: with the service's answer. */
  public void answer(Function<FrontRequest, @Nullable FrontAnswer> newFault) {
    fault = newFault;
  }

  /** Sets how far the date of answers is ahead of the machine's clock. */
  public void setClockAhead(Duration skew) {
    ahead = skew;
  }

  /** From now on, leaves every request unanswered and its connection open. */
  public void goSilent() {
    silent = true;
  }

  /** Returns how many requests arrived since {@link #goSilent}. */
  public int unanswered() {
    return unanswered.get();
  }

  int port() {
    return server.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }

  private void accept() {
    try {
      while (true) {
        Socket connection = server.accept();
        Thread.ofVirtual().start(() -> serve(connection));
      }
    } catch (IOException _) {
      // Closed.
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      InputStream in = new BufferedInputStream(connection.getInputStream());
      while (true) {
        FrontRequest request = read(in);
        if (silent) {
          unanswered.incrementAndGet();
        } else {
          connection.getOutputStream().write(response(request));
        }
      }
    } catch (IOException | InterruptedException _) {
      // The client has closed the connection.
    }
  }

  private byte[] response(FrontRequest request) throws IOException, InterruptedException {
    FrontAnswer answer = fault.apply(request);
    if (answer == null) {
      answer = forward(request);
    }
    ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC).plus(ahead);
    return "HTTP/1.1 %d -\r\nDate: %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
        .formatted(
            answer.status,
            DateTimeFormatter.RFC_1123_DATE_TIME.format(now),
            answer.body.getBytes(StandardCharsets.UTF_8).length,
            answer.body)
        .getBytes(StandardCharsets.UTF_8);
  }

  private FrontAnswer forward(FrontRequest request) throws IOException, InterruptedException {
    HttpResponse<String> answer =
        CLIENT.send(
            HttpRequest.newBuilder(
                    URI.create("http://127.0.0.1:" + service.getPort() + request.path))
                .method(request.method, BodyPublishers.ofString(request.body))
                .header("X-Amz-Target", request.header("x-amz-target"))
                .build(),
            BodyHandlers.ofString());
    return new FrontAnswer(answer.statusCode(), answer.body());
  }

  private static FrontRequest read(InputStream in) throws IOException {
    List<String> start = List.of(line(in).split(" ", -1));
    Map<String, String> headers = new HashMap<>();
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      int colon = line.indexOf(':');
      headers.put(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }
    byte[] body = in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
    return new FrontRequest(
        start.get(0), start.get(1), headers, new String(body, StandardCharsets.UTF_8));
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new IOException("closed");
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }
}
