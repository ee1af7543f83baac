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
 * The HTTP client for a cloud's store. A call that gets no answer is repeated on a new connection:
 * over each further interface if there are several, and otherwise once, to another address of the
 * store if it has one. Requests must therefore be idempotent.
 */
public final class StoreHttp {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  /** The default interval of beats, so a connection that has died delays only one of them. */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

  /** Shorter timeout when a fallback interface exists. */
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
   * @param interfaces the interfaces to try, in order; empty: use the machine's routing
   */
  public StoreHttp(List<String> interfaces) {
    this(interfaces, interfaces.size() > 1 ? FAILOVER_READ_TIMEOUT : READ_TIMEOUT);
  }

  /**
   * Creates a client with a custom timeout.
   *
   * @param interfaces the interfaces to try, in order; empty: use the machine's routing
   * @param readTimeout how long each attempt waits for the answer, unless a call has its own
   */
  public StoreHttp(List<String> interfaces, Duration readTimeout) {
    this.readTimeout = readTimeout;
    failover = interfaces.size() > 1 ? new InterfaceFailover(interfaces, System::nanoTime) : null;
    onlyInterface = interfaces.size() == 1 ? interfaces.getFirst() : null;
  }

  /**
   * Makes this JVM look a name up for each new connection. Call it before the first look-up.
   *
   * <p>The JDK would keep an answer for 30 s and a failed look-up for 10 s. Both outlast the
   * timeout of beats, so one bad answer during the loss of a zone would cut off a healthy node.
   */
  public static void disableDnsCache() {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  /**
   * Makes a call.
   *
   * @param body empty: none is sent
   * @throws IOException if no complete answer came
   */
  public Response send(String method, URI url, Map<String, List<String>> headers, String body)
      throws IOException {
    return send(method, url, headers, body, HttpCall.MAX_BYTES);
  }

  /**
   * Makes a call with a custom size limit.
   *
   * @throws HttpCall.TooLargeException if the answer's body has more than {@code maxBytes}
   * @throws IOException if no complete answer came
   */
  public Response send(
      String method, URI url, Map<String, List<String>> headers, String body, int maxBytes)
      throws IOException {
    CallLimits limits = new CallLimits(CONNECT_TIMEOUT, readTimeout, maxBytes);
    return sendWithRetry(new StoreRequest(method, url, headers, body, limits));
  }

  /**
   * Makes a call with a custom timeout.
   *
   * @param timeout how long each attempt waits for the answer
   * @throws IOException if no complete answer came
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

  /** Returns whether another address or interface could do better after this failure. */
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
      // Several calls fail on one dead address. Only the first replaces the sockets, or the others
      // would blame the address that has taken over.
      if (isRetryable(e)) {
        sockets.replace(destination, current, current.afterFailure());
      }
      throw e;
    }
  }
}
