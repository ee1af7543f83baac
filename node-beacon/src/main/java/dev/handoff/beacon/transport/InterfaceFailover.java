package dev.handoff.beacon.transport;

import dev.handoff.beacon.transport.HttpCall.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Tries several interfaces in order, so that heartbeats survive a congested or broken network.
 * Prefers the interface that worked last, and retries the primary after a while. Requests must be
 * idempotent.
 */
final class InterfaceFailover {

  /** How long a fallback interface is used before the primary interface is retried. */
  static final Duration FAILBACK_DELAY = Duration.ofSeconds(30);

  private final List<String> interfaces;
  private final LongSupplier nanoClock;
  private int preferredIndex;
  private long preferredSinceNanos;

  /** Sends a request over one interface. */
  interface Attempt {
    Response sendOver(String networkInterface) throws IOException;
  }

  /**
   * Creates a failover among network interfaces.
   *
   * @param interfaces the names of the interfaces, the primary first; must not be empty
   * @param nanoClock a monotonic clock
   */
  InterfaceFailover(List<String> interfaces, LongSupplier nanoClock) {
    this.interfaces = List.copyOf(interfaces);
    this.nanoClock = nanoClock;
  }

  /**
   * Tries each interface until one gets a response. An error that is not retryable is thrown
   * immediately.
   *
   * @throws IOException if all interfaces fail; it wraps the first error, and has the others as
   *     suppressed exceptions
   */
  Response send(Attempt attempt) throws IOException {
    IOException failure = null;
    for (int interfaceIndex : interfaceIndexesToTry()) {
      try {
        Response response = attempt.sendOver(interfaces.get(interfaceIndex));
        recordWorkingInterface(interfaceIndex);
        return response;
      } catch (IOException e) {
        if (!StoreHttp.isRetryable(e)) {
          throw e;
        }
        if (failure == null) {
          failure = new IOException("by " + interfaces.get(interfaceIndex) + ": " + e, e);
        } else {
          failure.addSuppressed(e);
        }
      }
    }
    throw failure == null ? new IOException("there is no path") : failure;
  }

  private synchronized List<Integer> interfaceIndexesToTry() {
    if (preferredIndex != 0
        && nanoClock.getAsLong() - preferredSinceNanos > FAILBACK_DELAY.toNanos()) {
      preferredIndex = 0;
    }
    List<Integer> order = new ArrayList<>(List.of(preferredIndex));
    for (int i = 0; i < interfaces.size(); i++) {
      if (i != preferredIndex) {
        order.add(i);
      }
    }
    return order;
  }

  private synchronized void recordWorkingInterface(int interfaceIndex) {
    if (interfaceIndex != preferredIndex) {
      preferredIndex = interfaceIndex;
      preferredSinceNanos = nanoClock.getAsLong();
    }
  }
}
