package dev.handoff.beacon.transport;

import dev.handoff.beacon.transport.HttpCall.Response;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** HTTP client for a store, with interface failover. */
public final class StoreHttp {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** Shorter timeout when a fallback interface exists. */
  private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(1);

  private final @Nullable InterfaceFailover paths;
  private final X25519FirstSocketFactory tls =
      new X25519FirstSocketFactory(() -> (SSLSocketFactory) SSLSocketFactory.getDefault());
  private final Map<String, SSLSocketFactory> sockets = new ConcurrentHashMap<>();

  /**
   * @param interfaces the interfaces to try, in order; empty: use the machine's routing
   */
  public StoreHttp(List<String> interfaces) {
    this.paths = interfaces.isEmpty() ? null : new InterfaceFailover(interfaces, System::nanoTime);
  }

  /**
   * Makes a call.
   *
   * @param body empty: none is sent
   * @throws IOException if no complete answer came
   */
  public Response send(String method, URI url, Map<String, List<String>> headers, String body)
      throws IOException {
    Duration timeout = paths != null && paths.count() > 1 ? FAILOVER_TIMEOUT : TIMEOUT;
    return send(method, url, headers, body, timeout);
  }

  /**
   * Makes a call with a custom timeout.
   *
   * @param timeout connect and read timeout per interface
   */
  public Response send(
      String method, URI url, Map<String, List<String>> headers, String body, Duration timeout)
      throws IOException {
    if (paths == null) {
      return tls.send(() -> HttpCall.send(method, url, headers, body, timeout, tls));
    }
    return paths.send(path -> {
      SSLSocketFactory bound = sockets.computeIfAbsent(path, name -> new BoundSockets(name, tls));
      return tls.send(() -> HttpCall.send(method, url, headers, body, timeout, bound));
    });
  }
}
