package dev.handoff.beacon.transport;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP exchange over the JDK's own connections, which are kept open between calls. Small on
 * purpose: every other client costs the beacon 10 to 20 MB.
 */
public final class HttpCall {

  /** Larger than any valid response: a DynamoDB item is at most 400 KB. */
  private static final int MAX_BYTES = 1 << 20;

  private HttpCall() {}

  /** The response exceeds the size limit. */
  public static final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    TooLargeException() {
      super("an answer of more than " + MAX_BYTES + " bytes");
    }
  }

  /**
   * The server's answer, whatever its status.
   *
   * @param headers returns the value for a name
   */
  public record Response(int status, String body, Function<String, @Nullable String> headers) {

    Response(int status, String body) {
      this(status, body, _ -> null);
    }

    public boolean isOk() {
      return status == 200;
    }

    /** Returns the value of a header, ignoring case, or null. */
    public @Nullable String header(String name) {
      return headers.apply(name);
    }
  }

  /**
   * Sends a request.
   *
   * @param body empty: no body
   * @param timeout connect and read timeout
   * @throws IOException if no complete response arrived
   */
  public static Response send(
      String method, URI url, Map<String, List<String>> headers, String body, Duration timeout)
      throws IOException {
    return send(method, url, headers, body, timeout, null);
  }

  /**
   * Sends a request with custom sockets.
   *
   * @param sockets used for {@code https} URLs; null: the JDK's default
   */
  static Response send(
      String method,
      URI url,
      Map<String, List<String>> headers,
      String body,
      Duration timeout,
      @Nullable SSLSocketFactory sockets)
      throws IOException {
    if ("https".equals(url.getScheme())) {
      CompactTrustManager.install();
    }
    HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
    if (sockets != null && connection instanceof HttpsURLConnection tls) {
      tls.setSSLSocketFactory(sockets);
    }
    int millis = Math.toIntExact(timeout.toMillis());
    connection.setConnectTimeout(millis);
    connection.setReadTimeout(millis);
    connection.setInstanceFollowRedirects(false);
    connection.setUseCaches(false);
    connection.setRequestMethod(method);
    headers.forEach(
        (name, values) -> values.forEach(value -> connection.addRequestProperty(name, value)));
    if (!body.isEmpty()) {
      byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
      connection.setDoOutput(true); // Not streamed, because the body of a 401 would be unreadable.
      connection.getOutputStream().write(bytes);
    }
    return answer(connection);
  }

  /** Returns the {@code Host} header for this URL, for signing. */
  public static String host(URI url) {
    int usual = "https".equals(url.getScheme()) ? 443 : 80;
    boolean implied = url.getPort() == -1 || url.getPort() == usual;
    return implied ? url.getHost() : url.getHost() + ":" + url.getPort();
  }

  /** Reads the answer to its end, so that the connection can be used again. */
  private static Response answer(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    InputStream stream = status >= 400 ? connection.getErrorStream() : connection.getInputStream();
    if (stream == null) {
      return new Response(status, "", connection::getHeaderField);
    }
    try (stream) {
      byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        connection.disconnect();
        throw new TooLargeException();
      }
      return new Response(
          status, new String(bytes, StandardCharsets.UTF_8), connection::getHeaderField);
    }
  }
}
