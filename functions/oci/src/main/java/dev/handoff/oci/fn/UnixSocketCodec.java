package dev.handoff.oci.fn;

import com.fnproject.fn.api.Headers;
import com.fnproject.fn.api.InputEvent;
import com.fnproject.fn.api.OutputEvent;
import com.fnproject.fn.runtime.EventCodec;
import com.fnproject.fn.runtime.ReadOnceInputEvent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.http.ConnectionClosedException;
import org.apache.http.Header;
import org.apache.http.HttpEntity;
import org.apache.http.HttpEntityEnclosingRequest;
import org.apache.http.HttpException;
import org.apache.http.HttpRequest;
import org.apache.http.HttpResponse;
import org.apache.http.HttpStatus;
import org.apache.http.entity.ByteArrayEntity;
import org.apache.http.entity.ContentType;
import org.apache.http.impl.DefaultBHttpServerConnection;
import org.apache.http.protocol.BasicHttpContext;
import org.apache.http.protocol.HttpContext;
import org.apache.http.protocol.HttpProcessorBuilder;
import org.apache.http.protocol.HttpService;
import org.apache.http.protocol.ResponseConnControl;
import org.apache.http.protocol.ResponseContent;
import org.apache.http.protocol.UriHttpRequestHandlerMapper;

/**
 * Receives function invocations as {@code POST /call} requests on the Unix socket that {@code
 * FN_LISTENER} names, and handles them one at a time.
 *
 * @see <a href="https://github.com/fnproject/docs/blob/master/fn/develop/fn-format.md">the format
 *     http-stream</a>
 */
public final class UnixSocketCodec implements EventCodec {

  private static final String SCHEME = "unix:";
  private static final int BUFFER_BYTES = 8 << 10;
  private static final int NOT_FOUND = HttpStatus.SC_NOT_FOUND;

  private final Path socket;

  /**
   * Creates a codec that listens on the Unix socket that the Fn platform specifies.
   *
   * @param listener the value of {@code FN_LISTENER}, such as {@code unix:/tmp/iofs/lsnr.sock}
   * @throws IllegalArgumentException if the value is not {@code unix:} followed by a path
   */
  public UnixSocketCodec(String listener) {
    if (!listener.startsWith(SCHEME) || listener.length() == SCHEME.length()) {
      throw new IllegalArgumentException(
          "FN_LISTENER is '" + listener + "'; it must be unix: and the path of a socket");
    }
    socket = Path.of(listener.substring(SCHEME.length()));
  }

  /**
   * Handles function invocations until the thread is interrupted or the process ends.
   *
   * @throws IllegalStateException if the socket cannot be opened
   */
  @Override
  public void runCodec(Handler handler) {
    UriHttpRequestHandlerMapper calls = new UriHttpRequestHandlerMapper();
    calls.register(
        "/call", (request, response, context) -> handleInvocation(handler, request, response));
    calls.register("*", (request, response, context) -> response.setStatusCode(NOT_FOUND));
    HttpService service =
        new HttpService(
            HttpProcessorBuilder.create()
                .addAll(new ResponseContent(true), new ResponseConnControl())
                .build(),
            calls);
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      bindSocket(server);
      while (!Thread.currentThread().isInterrupted()) {
        serveConnection(service, server.accept());
      }
    } catch (java.nio.channels.ClosedByInterruptException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw new IllegalStateException("cannot serve calls on " + socket, e);
    }
  }

  /**
   * Binds the socket under a different name, makes it accessible to all users, and only then links
   * it to the expected path. The order matters, because the Fn platform runs as another user, and
   * treats the function as ready as soon as that path exists.
   */
  private void bindSocket(ServerSocketChannel server) throws IOException {
    Path bound = socket.resolveSibling("made-" + socket.getFileName());
    Files.deleteIfExists(bound);
    Files.deleteIfExists(socket);
    server.bind(UnixDomainSocketAddress.of(bound));
    Files.setPosixFilePermissions(bound, PosixFilePermissions.fromString("rw-rw-rw-"));
    Files.createSymbolicLink(socket, bound.getFileName());
  }

  /** Serves one connection until it closes or breaks. */
  private static void serveConnection(HttpService service, SocketChannel channel)
      throws IOException {
    HttpContext context = new BasicHttpContext();
    try (DefaultBHttpServerConnection connection = new DefaultBHttpServerConnection(BUFFER_BYTES)) {
      connection.bind(new ChannelSocket(channel));
      while (connection.isOpen()) {
        service.handleRequest(connection, context);
      }
    } catch (ConnectionClosedException e) {
      // Ignore the exception, because the Fn platform may close the connection between two
      // invocations.
    } catch (HttpException | IOException e) {
      logError("connection ended", e);
    }
  }

  /** Writes an error to standard error, which goes to the function's log. */
  @SuppressWarnings("SystemOut")
  private static void logError(String message, Exception e) {
    System.err.println(message + ": " + e);
  }

  private static void handleInvocation(Handler handler, HttpRequest request, HttpResponse response)
      throws IOException {
    OutputEvent output;
    try {
      output = handler.handle(toInputEvent(request));
    } catch (RuntimeException e) {
      // Respond with status 500 instead of throwing, so that an error such as a truncated body
      // fails only this invocation and not the server.
      logError("call failed", e);
      response.setStatusCode(HttpStatus.SC_INTERNAL_SERVER_ERROR);
      return;
    }
    response.setStatusCode(output.getStatus().getCode());
    output
        .getHeaders()
        .asMap()
        .forEach((name, values) -> values.forEach(value -> response.addHeader(name, value)));
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    output.writeToOutput(body);
    response.setEntity(
        new ByteArrayEntity(
            body.toByteArray(), output.getContentType().map(ContentType::parse).orElse(null)));
  }

  private static InputEvent toInputEvent(HttpRequest request) throws IOException {
    Map<String, List<String>> headers = new LinkedHashMap<>();
    for (Header header : request.getAllHeaders()) {
      headers.merge(
          header.getName(),
          List.of(header.getValue()),
          (a, b) -> java.util.stream.Stream.of(a, b).flatMap(List::stream).toList());
    }
    InputStream body = InputStream.nullInputStream();
    if (request instanceof HttpEntityEnclosingRequest enclosing) {
      HttpEntity entity = enclosing.getEntity();
      if (entity != null) {
        body = entity.getContent();
      }
    }
    return new ReadOnceInputEvent(
        body,
        Headers.fromMultiHeaderMap(headers),
        headerValue(request, "Fn-Call-Id"),
        parseDeadline(headerValue(request, "Fn-Deadline")));
  }

  private static String headerValue(HttpRequest request, String header) {
    Header found = request.getFirstHeader(header);
    return found == null ? "" : found.getValue();
  }

  /**
   * Parses the {@code Fn-Deadline} header. Returns {@link Instant#MAX}, which means no deadline, if
   * the value is missing or invalid.
   */
  private static Instant parseDeadline(String text) {
    try {
      return Instant.parse(text.toUpperCase(Locale.ROOT));
    } catch (DateTimeParseException e) {
      return Instant.MAX;
    }
  }
}
