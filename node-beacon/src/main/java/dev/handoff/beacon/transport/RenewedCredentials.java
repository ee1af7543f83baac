package dev.handoff.beacon.transport;

import dev.handoff.beacon.threads.Background;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The latest credentials from a cloud's SDK. Thread-safe.
 *
 * <p>Both SDKs renew credentials on the thread that asks for them, and wait while the metadata
 * service hangs. A healthy node would then miss its beats although its credentials still work. So
 * beats take the latest credentials from here, and only a background thread asks the SDK. Whether
 * they are still valid is for the store to say.
 *
 * @param <T> immutable credentials
 */
public final class RenewedCredentials<T> {

  /** How often the SDK is asked. It answers from memory until a renewal is due. */
  public static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

  /** How long a caller without credentials waits for them. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  /** Asks an SDK for its current credentials. It may block, and is interrupted after the limit. */
  @FunctionalInterface
  public interface Source<T> {
    /**
     * Fetches new credentials.
     *
     * @throws IOException if the issuer refuses or does not answer
     */
    T fetch() throws IOException;
  }

  private final Source<T> source;
  private final Duration limit;
  private final LongSupplier nanos;
  private final Logger log;
  private volatile @Nullable T latest;

  /** Why the last fetch failed; null: it did not. */
  private volatile @Nullable String failure;

  /** Reaches zero when the newest fetch has ended; null: there was none yet. */
  private @Nullable CountDownLatch fetch;

  private long fetchBeganNanos;

  /**
   * Creates the holder, without fetching anything.
   *
   * @param initial credentials to use until the first fetch has ended; null: none
   * @param limit how long a fetch may take
   * @param nanos a monotonic clock
   * @param log receives the first failure of a renewal, and the recovery
   */
  public RenewedCredentials(
      Source<T> source, @Nullable T initial, Duration limit, LongSupplier nanos, Logger log) {
    this.source = source;
    this.latest = initial;
    this.limit = limit;
    this.nanos = nanos;
    this.log = log;
  }

  /**
   * Returns the latest credentials at once. Only if there are none yet, it waits up to 5 s.
   *
   * @throws IOException if there are none; the message says why
   */
  public T get() throws IOException {
    CountDownLatch ended = fetchIfDue();
    if (latest == null) {
      await(ended);
    }
    T known = latest;
    if (known == null) {
      String why = failure;
      throw new IOException(
          "the instance has no credentials yet: " + (why == null ? "they are being fetched" : why));
    }
    return known;
  }

  /**
   * Like {@link #get}, but waits up to 5 s for a fetch that is due or in progress.
   *
   * @throws IOException if there are still no credentials; the message says why
   */
  public T awaitFetch() throws IOException {
    await(fetchIfDue());
    return get();
  }

  private static void await(CountDownLatch ended) {
    try {
      boolean _ = ended.await(MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized CountDownLatch fetchIfDue() {
    long nowNanos = nanos.getAsLong();
    boolean due = latest == null || nowNanos - fetchBeganNanos >= CHECK_INTERVAL.toNanos();
    if (fetch != null && (fetch.getCount() > 0 || !due)) {
      return fetch;
    }
    CountDownLatch ended = new CountDownLatch(1);
    fetch = ended;
    fetchBeganNanos = nowNanos;
    Background.run(() -> {
      try {
        fetchWithinLimit();
      } finally {
        ended.countDown();
      }
    });
    return ended;
  }

  /**
   * Oracle's SDK reads from the metadata service without a timeout, so one connection that stays
   * silent would end all renewals. Interrupting a virtual thread closes the socket that it waits
   * on.
   */
  private void fetchWithinLimit() {
    FutureTask<T> task = new FutureTask<>(source::fetch);
    Thread.ofVirtual().name("credentials").start(task);
    try {
      latest = task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
      if (failure != null) {
        log.info("the instance's credentials can be fetched again");
      }
      failure = null;
    } catch (ExecutionException e) {
      failed(e.getCause() instanceof IOException known ? known.getMessage() : e.getMessage());
    } catch (TimeoutException _) {
      failed("no answer within " + limit.toSeconds() + " s");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      task.cancel(true);
    }
  }

  private void failed(@Nullable String why) {
    // Without credentials, each failed beat reports the reason.
    if (failure == null && latest != null) {
      log.warn("cannot renew the instance's credentials, and keeps the old ones: {}", why);
    }
    failure = String.valueOf(why);
  }

  /** Returns the message of the innermost cause, which an SDK wraps in several general ones. */
  public static String rootCause(Throwable thrown) {
    Throwable cause = thrown.getCause();
    return cause == null ? String.valueOf(thrown.getMessage()) : rootCause(cause);
  }
}
