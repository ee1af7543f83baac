package dev.handoff.beacon.transport;

import dev.handoff.beacon.transport.HttpCall.CallLimits;
import dev.handoff.beacon.transport.HttpCall.Response;
import java.io.IOException;
import java.net.URI;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client for a cloud's store. A request that gets no response is retried on a new
 * connection, so requests must be idempotent. If several network interfaces are configured, each is
 * tried in turn. Otherwise the request is retried once, to another IP address of the store if there
 * is one.
 */
public final class StoreHttp {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  /**
   * The default read timeout. It equals the default heartbeat interval, so that a dead connection
   * delays only one heartbeat.
   */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

  /** The shorter read timeout that applies if a fallback interface is configured. */
  private static final Duration FAILOVER_READ_TIMEOUT = Duration.ofSeconds(1);

  private final @Nullable InterfaceFailover failover;
  private final @Nullable String onlyInterface;
  private final Duration readTimeout;
  private final Map<Destination, StoreSockets> sockets = new ConcurrentHashMap<>();

  private record Destination(String host, @Nullable String networkInterface) {}

  private record StoreRequest(
      String method, URI url, Map<String, List<String>> headers, String body, CallLimits limits) {}

  /**
   * Creates a client.
   *
   * @param interfaces the interfaces to try, in order, or empty to use the machine's routing
   */
  public StoreHttp(List<String> interfaces) {
    this(interfaces, interfaces.size() > 1 ? FAILOVER_READ_TIMEOUT : READ_TIMEOUT);
  }

  /**
   * Creates a client with a custom timeout.
   *
   * @param interfaces the interfaces to try, in order, or empty to use the machine's routing
   * @param readTimeout how long each attempt waits for the response, unless the call specifies its
   *     own timeout
   */
  public StoreHttp(List<String> interfaces, Duration readTimeout) {
    this.readTimeout = readTimeout;
    failover = interfaces.size() > 1 ? new InterfaceFailover(interfaces, System::nanoTime) : null;
    onlyInterface = interfaces.size() == 1 ? interfaces.getFirst() : null;
  }

  /**
   * Disables the JVM's DNS cache, so that each new connection resolves its host again. Must be
   * called before the first lookup.
   *
   * <p>The JDK would cache a result for 30 s and a failed lookup for 10 s. Both exceed the
   * heartbeat timeout, so one bad DNS response during a zone outage would cut off a healthy node.
   */
  public static void disableDnsCache() {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  /**
   * Sends a request with the default timeout and size limit.
   *
   * @param body the request body, or an empty string to send none
   * @throws IOException if no complete response arrived
   */
  public Response send(String method, URI url, Map<String, List<String>> headers, String body)
      throws IOException {
    return send(method, url, headers, body, HttpCall.MAX_BYTES);
  }

  /**
   * Sends a request with a custom limit on the response size.
   *
   * @throws HttpCall.TooLargeException if the response body exceeds {@code maxBytes}
   * @throws IOException if no complete response arrived
   */
  public Response send(
      String method, URI url, Map<String, List<String>> headers, String body, int maxBytes)
      throws IOException {
    CallLimits limits = new CallLimits(CONNECT_TIMEOUT, readTimeout, maxBytes);
    return sendWithRetry(new StoreRequest(method, url, headers, body, limits));
  }

  /**
   * Sends a request with a custom read timeout.
   *
   * @param timeout how long each attempt waits for the response
   * @throws IOException if no complete response arrived
   */
  public Response send(
      String method, URI url, Map<String, List<String>> headers, String body, Duration timeout)
      throws IOException {
    CallLimits limits = new CallLimits(CONNECT_TIMEOUT, timeout, HttpCall.MAX_BYTES);
    return sendWithRetry(new StoreRequest(method, url, headers, body, limits));
  }

  private Response sendWithRetry(StoreRequest request) throws IOException {
    if (failover != null) {
      return failover.send(networkInterface -> sendOnce(request, networkInterface));
    }
    try {
      return sendOnce(request, onlyInterface);
    } catch (IOException e) {
      if (!isRetryable(e)) {
        throw e;
      }
      return sendOnce(request, onlyInterface);
    }
  }

  /**
   * Returns whether a request that failed with this error might succeed with another store address
   * or network interface.
   */
  static boolean isRetryable(IOException failure) {
    return !(failure instanceof HttpCall.TooLargeException)
        && !Thread.currentThread().isInterrupted();
  }

  private Response sendOnce(StoreRequest request, @Nullable String networkInterface)
      throws IOException {
    Destination destination = new Destination(request.url.getHost(), networkInterface);
    StoreSockets current =
        sockets.computeIfAbsent(
            destination,
            _ ->
                new StoreSockets(
                    (SSLSocketFactory) SSLSocketFactory.getDefault(), networkInterface));
    try {
      return HttpCall.send(
          request.method, request.url, request.headers, request.body, request.limits, current);
    } catch (IOException e) {
      // Switch to a socket factory that avoids the failed address, unless another call has already
      // switched. Several concurrent calls may fail on the same dead address. If each of them
      // switched, the later calls would mark the new, working address as failed.
      if (isRetryable(e)) {
        sockets.replace(destination, current, current.afterFailure());
      }
      throw e;
    }
  }
}
