package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.MalformedURLException;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Sends one GET on a new connection and evaluates the response.
 *
 * <p>An invalid certificate gives an unknown result instead of a failure, because a certificate
 * expires on all nodes at once, and no restart or move can fix it. Operators are notified.
 */
final class HttpCheck {

  /** The maximum number of bytes of a response body that are searched for the expected pattern. */
  static final int MAX_BODY_BYTES = 64 * 1024;

  private final Check.Http check;
  private final Duration timeout;
  private final Task task;
  private final long startNanos = System.nanoTime();

  HttpCheck(Check.Http check, Duration timeout, Task task) {
    this.check = check;
    this.timeout = timeout;
    this.task = task;
  }

  /** Runs the check with the machine's resolver and its default trust store. */
  TaskResult run() {
    return run(NameLookup.SYSTEM, NamedTls::defaultTrustManagers);
  }

  /**
   * Runs the check with the given resolver and trust managers.
   *
   * @param trustManagers supplies the trust managers that verify certificates. It is called only if
   *     needed, because it loads the whole trust store
   */
  TaskResult run(NameLookup nameLookup, Supplier<TrustManager[]> trustManagers) {
    URL url;
    try {
      url = URI.create(check.url()).toURL();
    } catch (MalformedURLException | IllegalArgumentException e) {
      return new TaskResult.Unknown("not a URL: " + e.getMessage());
    }
    if (!List.of("http", "https").contains(url.getProtocol())) {
      return new TaskResult.Unknown(check.url() + " is not an http or https address");
    }
    SSLSocketFactory tls;
    try {
      tls =
          url.getProtocol().equals("https")
              ? NamedTls.socketFactoryFor(check, url.getHost(), trustManagers)
              : null;
    } catch (IOException e) {
      return new TaskResult.Unknown(MonitorRun.describeError(e));
    }
    return nameLookup.tryEachAddress(
        url.getHost(),
        timeout,
        (address, connectTimeout) -> sendRequestToAddress(url, address, connectTimeout, tls));
  }

  /**
   * Sends the request to one IP address of the host, and returns the check's result. Once the
   * connection is established, any error is returned as the final result.
   *
   * @throws IOException if no connection could be made, so that the caller can try the next address
   */
  private TaskResult sendRequestToAddress(
      URL url, InetAddress address, Duration connectTimeout, @Nullable SSLSocketFactory tls)
      throws IOException {
    // Bypass any proxy that the beacon uses to reach the state store. Otherwise a check of
    // 127.0.0.1 would reach the proxy's machine instead of this node.
    HttpURLConnection connection =
        (HttpURLConnection) replaceHostWithAddress(address, url).openConnection(Proxy.NO_PROXY);
    task.onKill(connection::disconnect);
    try {
      connection.setConnectTimeout(MonitorRun.toTimeoutMillis(connectTimeout));
      if (!configureRequest(connection, url, tls)) {
        return hostHeaderRefusedResult();
      }
      connection.connect();
      try {
        return readAndEvaluateResponse(connection);
      } catch (IOException e) {
        return MonitorRun.classifyError(e, timeout);
      }
    } finally {
      connection.disconnect();
    }
  }

  /**
   * Returns the URL with its host replaced by the given IP address. This lets the check try every
   * address of a host name, whereas the JDK tries only the first.
   */
  private static URL replaceHostWithAddress(InetAddress address, URL url)
      throws MalformedURLException {
    String literal = address.getHostAddress();
    String host = address instanceof Inet6Address ? "[" + literal + "]" : literal;
    return URI.create(url.getProtocol() + "://" + host + formatPortSuffix(url) + url.getFile())
        .toURL();
  }

  private static String formatPortSuffix(URL url) {
    return url.getPort() < 0 || url.getPort() == url.getDefaultPort() ? "" : ":" + url.getPort();
  }

  /**
   * Sets the request's read timeout, headers and TLS options. Returns false if the JDK refused to
   * set the {@code Host} header.
   */
  private boolean configureRequest(
      HttpURLConnection connection, URL url, @Nullable SSLSocketFactory tls) {
    connection.setReadTimeout(MonitorRun.toTimeoutMillis(timeout));
    connection.setInstanceFollowRedirects(false);
    connection.setUseCaches(false);
    connection.setRequestProperty("Connection", "close");
    if (tls != null && connection instanceof HttpsURLConnection https) {
      https.setSSLSocketFactory(tls);
    }
    if (check.host() == null && url.getHost().equals(connection.getURL().getHost())) {
      return true;
    }
    String host = Objects.requireNonNullElse(check.host(), url.getHost() + formatPortSuffix(url));
    connection.setRequestProperty("Host", host);
    return host.equals(connection.getRequestProperty("Host"));
  }

  /**
   * Returns the unknown result for a check that cannot set the {@code Host} header, which happens
   * if {@link HostHeader#allow} was called too late or not at all.
   */
  private static TaskResult hostHeaderRefusedResult() {
    return new TaskResult.Unknown(
        "this JVM does not let a check set the Host header; start it with -D"
            + HostHeader.PROPERTY
            + "=true");
  }

  private TaskResult readAndEvaluateResponse(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    if (status < 0) {
      return TaskResult.Failed.of("sent an invalid HTTP response");
    }
    if (!check.acceptsStatus(status)) {
      return TaskResult.Failed.of("answered status " + status);
    }
    return check.body() == null
        ? TaskResult.OK
        : checkBodyMatches(check.body(), status, readResponseBody(connection));
  }

  private static String readResponseBody(HttpURLConnection connection) throws IOException {
    boolean isError = connection.getResponseCode() >= 400;
    try (InputStream in = isError ? connection.getErrorStream() : connection.getInputStream()) {
      return in == null ? "" : new String(in.readNBytes(MAX_BODY_BYTES), StandardCharsets.UTF_8);
    }
  }

  /**
   * Searches the response body for the pattern, and returns the check's result. The search may use
   * only half of the remaining time, so that a slow pattern is not mistaken for a server timeout.
   */
  private TaskResult checkBodyMatches(String pattern, int status, String body) {
    long remainingNanos = timeout.toNanos() - (System.nanoTime() - startNanos);
    return switch (BodySearch.find(
        pattern, body, Duration.ofNanos(Math.max(0, remainingNanos / 2)), task)) {
      case FOUND -> TaskResult.OK;
      case NOT_FOUND ->
          TaskResult.Failed.of(
              "answered status " + status + ", but its body has nothing that matches " + pattern);
      case GIVEN_UP ->
          new TaskResult.Unknown("the search for " + pattern + " in its body took too long");
      case UNUSABLE -> new TaskResult.Unknown(pattern + " cannot be searched for in its body");
    };
  }
}
