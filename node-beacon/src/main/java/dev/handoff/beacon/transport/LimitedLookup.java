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
 * Asks the system for the addresses of one name, and waits only for a while. The system's resolver
 * cannot be interrupted, so it runs on a thread of its own, and only once at a time. Thread-safe.
 *
 * <p><em>A late answer still counts,</em> for the next caller who gets none in time. For example,
 * the first of a company's name servers is down, and only they know the store's private endpoint.
 */
final class LimitedLookup {

  private final String host;
  private final Duration timeout;

  /** The look-up whose answer nobody has taken yet; null: there is none. */
  private @Nullable Future<List<InetAddress>> pending;

  private long deadlineNanos;

  LimitedLookup(String host, Duration timeout) {
    this.host = host;
    this.timeout = timeout;
  }

  /**
   * Returns the system's answer.
   *
   * @throws UnknownHostException if it has none, or none yet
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
