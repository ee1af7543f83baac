package dev.handoff.beacon.transport;

import dev.handoff.beacon.threads.Background;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Resolves one host name with the system's resolver, within a timeout. That resolver cannot be
 * interrupted, so the lookup runs on its own thread, and only one lookup runs at a time.
 * Thread-safe.
 *
 * <p>A result that arrives after the timeout is kept for the next caller whose own lookup fails or
 * times out. For example, every lookup is slow if the first of a company's name servers is down,
 * and only those servers may know the store's private endpoint.
 */
final class LimitedLookup {

  private final String host;
  private final Duration timeout;

  /** The lookup whose result no caller has received yet, or null if there is none. */
  private @Nullable Future<List<InetAddress>> pending;

  private long deadlineNanos;

  LimitedLookup(String host, Duration timeout) {
    this.host = host;
    this.timeout = timeout;
  }

  /**
   * Returns the host's addresses from the system's resolver.
   *
   * @throws UnknownHostException if the lookup fails or times out, and no late result of the
   *     previous lookup is available
   */
  synchronized List<InetAddress> resolve(Callable<List<InetAddress>> systemLookup)
      throws UnknownHostException {
    Future<List<InetAddress>> previous = pending;
    Future<List<InetAddress>> current = previous;
    if (current == null || current.isDone()) {
      deadlineNanos = System.nanoTime() + timeout.toNanos();
      current = Background.submit(systemLookup);
    }
    pending = current;
    try {
      List<InetAddress> answer =
          current.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      pending = null;
      return answer;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException _) {
      if (previous != null && previous.state() == Future.State.SUCCESS) {
        return previous.resultNow();
      }
    }
    throw new UnknownHostException(host);
  }
}
