package dev.handoff.beacon.host;

import dev.handoff.beacon.loop.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * Sends one GET on a new connection and evaluates the response.
 *
 * <p>An invalid certificate counts as unknown, not as a failure. It expires on all nodes at once,
 * so no restart or move can fix it. Operators are notified.
 */
final class HttpCheck {

  /** How much of a body is searched. */
  static final int MAX_BODY_BYTES = 64 * 1024;

  private final Check.Http check;
  private final Duration timeout;
  private final Task task;
  private final long beganNanos = System.nanoTime();

  HttpCheck(Check.Http check, Duration timeout, Task task) {
    this.check = check;
    this.timeout = timeout;
    this.task = task;
  }

  /** Runs the check with the machine's default trust store. */
  TaskResult run() {
    return run(() -> (SSLSocketFactory) SSLSocketFactory.getDefault());
  }

  /**
   * Runs the check.
   *
   * @param verifying supplies sockets that verify certificates; called only if needed, because it
   *     loads the whole trust store
   */
  TaskResult run(Supplier<SSLSocketFactory> verifying) {
    HttpURLConnection connection;
    try {
      URLConnection opened = URI.create(check.url()).toURL().openConnection();
      if (!(opened instanceof HttpURLConnection http)) {
        return new TaskResult.Unknown(check.url() + " is not an http or https address");
      }
      connection = http;
    } catch (MalformedURLException | IllegalArgumentException e) {
      return new TaskResult.Unknown("not a URL: " + e.getMessage());
    } catch (IOException e) {
      return new TaskResult.Unknown(MonitorRun.describe(e));
    }
    task.onKill(connection::disconnect);
    try {
      return prepare(connection, verifying) ? request(connection) : hostRefused();
    } catch (IOException e) {
      return MonitorRun.classify(e, timeout);
    } finally {
      connection.disconnect();
    }
  }

  /** Returns whether the request could be configured. */
  private boolean prepare(HttpURLConnection connection, Supplier<SSLSocketFactory> verifying) {
    int millis = MonitorRun.millis(timeout);
    connection.setConnectTimeout(millis);
    connection.setReadTimeout(millis);
    connection.setInstanceFollowRedirects(false);
    connection.setUseCaches(false);
    connection.setRequestProperty("Connection", "close");
    String host = check.host();
    if (connection instanceof HttpsURLConnection https && (host != null || check.tls() != null)) {
      https.setSSLSocketFactory(NamedTls.of(check, https.getURL().getHost(), verifying));
    }
    if (host == null) {
      return true;
    }
    connection.setRequestProperty("Host", host);
    return host.equals(connection.getRequestProperty("Host"));
  }

  /** {@link HostHeader} was applied too late or not at all. */
  private static TaskResult hostRefused() {
    return new TaskResult.Unknown(
        "this JVM does not let a check set the Host header; start it with -D"
            + HostHeader.PROPERTY
            + "=true");
  }

  private TaskResult request(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    if (status < 0) {
      return new TaskResult.Failed("sent an invalid HTTP response");
    }
    if (!check.accepts(status)) {
      return new TaskResult.Failed("answered status " + status);
    }
    return check.body() == null ? TaskResult.OK : search(check.body(), status, body(connection));
  }

  private static String body(HttpURLConnection connection) throws IOException {
    boolean isError = connection.getResponseCode() >= 400;
    try (InputStream in = isError ? connection.getErrorStream() : connection.getInputStream()) {
      return in == null ? "" : new String(in.readNBytes(MAX_BODY_BYTES), StandardCharsets.UTF_8);
    }
  }

  /** Uses half of the remaining time, so that a slow pattern is not mistaken for a timeout. */
  private TaskResult search(String pattern, int status, String body) {
    long leftNanos = timeout.toNanos() - (System.nanoTime() - beganNanos);
    return switch (BodySearch.find(
        pattern, body, Duration.ofNanos(Math.max(0, leftNanos / 2)), task)) {
      case FOUND -> TaskResult.OK;
      case NOT_FOUND ->
          new TaskResult.Failed(
              "answered status " + status + ", but its body has nothing that matches " + pattern);
      case GIVEN_UP ->
          new TaskResult.Unknown("the search for " + pattern + " in its body took too long");
      case UNUSABLE -> new TaskResult.Unknown(pattern + " cannot be searched for in its body");
    };
  }
}
