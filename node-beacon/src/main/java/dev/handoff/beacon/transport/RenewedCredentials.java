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
  private final Duration fetchTimeout;
  private final LongSupplier nanoClock;
  private final Logger log;
  private volatile @Nullable T latest;

  /** Why the last fetch failed; null: it did not. */
  private volatile @Nullable String lastFailure;

  /** Reaches zero when the newest fetch has ended; null: there was none yet. */
  private @Nullable CountDownLatch lastFetchEnded;

  private long fetchStartNanos;

  /**
   * Creates the holder, without fetching anything.
   *
   * @param initial credentials to use until the first fetch has ended; null: none
   * @param fetchTimeout how long a fetch may take
   * @param nanoClock a monotonic clock
   * @param log receives the first failure of a renewal, and the recovery
   */
  public RenewedCredentials(
      Source<T> source,
      @Nullable T initial,
      Duration fetchTimeout,
      LongSupplier nanoClock,
      Logger log) {
    this.source = source;
    this.latest = initial;
    this.fetchTimeout = fetchTimeout;
    this.nanoClock = nanoClock;
    this.log = log;
  }

  /**
   * Returns the latest credentials at once. Only if there are none yet, it waits up to 5 s.
   *
   * @throws IOException if there are none; the message says why
   */
  public T get() throws IOException {
    CountDownLatch fetchEnded = startFetchIfDue();
    if (latest == null) {
      awaitWithTimeout(fetchEnded);
    }
    T credentials = latest;
    if (credentials == null) {
      String reason = lastFailure;
      throw new IOException(
          "the instance has no credentials yet: "
              + (reason == null ? "they are being fetched" : reason));
    }
    return credentials;
  }

  /**
   * Like {@link #get}, but waits up to 5 s for a fetch that is due or in progress.
   *
   * @throws IOException if there are still no credentials; the message says why
   */
  public T awaitFetch() throws IOException {
    awaitWithTimeout(startFetchIfDue());
    return get();
  }

  private static void awaitWithTimeout(CountDownLatch fetchEnded) {
    try {
      boolean _ = fetchEnded.await(MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized CountDownLatch startFetchIfDue() {
    long nowNanos = nanoClock.getAsLong();
    boolean due = latest == null || nowNanos - fetchStartNanos >= CHECK_INTERVAL.toNanos();
    if (lastFetchEnded != null && (lastFetchEnded.getCount() > 0 || !due)) {
      return lastFetchEnded;
    }
    CountDownLatch fetchEnded = new CountDownLatch(1);
    lastFetchEnded = fetchEnded;
    fetchStartNanos = nowNanos;
    Background.run(() -> {
      try {
        fetchWithTimeout();
      } finally {
        fetchEnded.countDown();
      }
    });
    return fetchEnded;
  }

  /**
   * Oracle's SDK reads from the metadata service without a timeout, so one connection that stays
   * silent would end all renewals. Interrupting a virtual thread closes the socket that it waits
   * on.
   */
  private void fetchWithTimeout() {
    FutureTask<T> task = new FutureTask<>(source::fetch);
    Thread.ofVirtual().name("credentials").start(task);
    try {
      latest = task.get(fetchTimeout.toNanos(), TimeUnit.NANOSECONDS);
      if (lastFailure != null) {
        log.info("the instance's credentials can be fetched again");
      }
      lastFailure = null;
    } catch (ExecutionException e) {
      recordFetchFailure(
          e.getCause() instanceof IOException ioError ? ioError.getMessage() : e.getMessage());
    } catch (TimeoutException _) {
      recordFetchFailure("no answer within " + fetchTimeout.toSeconds() + " s");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      task.cancel(true);
    }
  }

  private void recordFetchFailure(@Nullable String reason) {
    // Without credentials, each failed beat reports the reason.
    if (lastFailure == null && latest != null) {
      log.warn("cannot renew the instance's credentials, and keeps the old ones: {}", reason);
    }
    lastFailure = String.valueOf(reason);
  }

  /** Returns the message of the innermost cause, which an SDK wraps in several general ones. */
  public static String rootCauseMessage(Throwable thrown) {
    Throwable cause = thrown.getCause();
    return cause == null ? String.valueOf(thrown.getMessage()) : rootCauseMessage(cause);
  }
}
