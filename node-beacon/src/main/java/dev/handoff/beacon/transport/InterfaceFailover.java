package dev.handoff.beacon.transport;

import dev.handoff.beacon.transport.HttpCall.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Tries several interfaces in order, so that heartbeats survive a congested or broken network.
 * Prefers the last working one, and retries the primary after a while. Requests must be idempotent.
 */
final class InterfaceFailover {

  /** How long a fallback is used before the primary is retried. */
  static final Duration FAILBACK_DELAY = Duration.ofSeconds(30);

  private final List<String> interfaces;
  private final LongSupplier nanos;
  private int preferred;
  private long sinceNanos;

  /** Sends a request over one interface. */
  interface Attempt {
    Response by(String networkInterface) throws IOException;
  }

  /**
   * Creates a failover among network interfaces.
   *
   * @param interfaces at least one
   * @param nanos a monotonic clock
   */
  InterfaceFailover(List<String> interfaces, LongSupplier nanos) {
    this.interfaces = List.copyOf(interfaces);
    this.nanos = nanos;
  }

  /**
   * Tries each interface until one gets a response.
   *
   * @throws IOException if all fail: the first error, with the others suppressed
   */
  Response send(Attempt attempt) throws IOException {
    IOException failure = null;
    for (int path : order()) {
      try {
        Response answer = attempt.by(interfaces.get(path));
        worked(path);
        return answer;
      } catch (IOException e) {
        if (!StoreHttp.mayBeThePath(e)) {
          throw e;
        }
        if (failure == null) {
          failure = new IOException("by " + interfaces.get(path) + ": " + e, e);
        } else {
          failure.addSuppressed(e);
        }
      }
    }
    throw failure == null ? new IOException("there is no path") : failure;
  }

  private synchronized List<Integer> order() {
    if (preferred != 0 && nanos.getAsLong() - sinceNanos > FAILBACK_DELAY.toNanos()) {
      preferred = 0;
    }
    List<Integer> order = new ArrayList<>(List.of(preferred));
    for (int i = 0; i < interfaces.size(); i++) {
      if (i != preferred) {
        order.add(i);
      }
    }
    return order;
  }

  private synchronized void worked(int path) {
    if (path != preferred) {
      preferred = path;
      sinceNanos = nanos.getAsLong();
    }
  }
}
