package dev.handoff.lab.net;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * A test client that measures outages by sending a request every few milliseconds. Requests
 * overlap, so a hung request does not hide a recovery.
 *
 * <p>Concurrency is limited to avoid overloading a slow server.
 */
public final class SteadyCaller implements AutoCloseable {

  /** Connect timeout, and also read timeout. */
  static final int TIMEOUT_MILLIS = 1_000;

  private static final Duration INTERVAL = Duration.ofMillis(10);
  private static final int MAX_CONCURRENT = 16;

  private final Request request;
  private final OutageLog outageLog = new OutageLog(System.nanoTime());
  private final Semaphore requestPermits = new Semaphore(MAX_CONCURRENT);
  private volatile boolean closed;

  private SteadyCaller(Request request) {
    this.request = request;
  }

  /** One request on a new connection. */
  @FunctionalInterface
  public interface Request {

    /**
     * Sends the request.
     *
     * @return whether it succeeded
     * @throws IOException if there was no response
     */
    boolean succeeds() throws IOException;
  }

  /** Starts a client that repeats the request until the client is closed. */
  public static SteadyCaller start(Request request) {
    SteadyCaller loop = new SteadyCaller(request);
    Thread.ofVirtual().name("client of " + request).start(loop::sendRequestsUntilClosed);
    return loop;
  }

  /** Starts a client that sends HTTP requests to a loopback port until the client is closed. */
  public static SteadyCaller start(int port) {
    return start(new PortCall(port));
  }

  /** Returns the log of the outages that this client has seen. */
  public OutageLog outageLog() {
    return outageLog;
  }

  @Override
  public void close() {
    closed = true;
  }

  private void sendRequestsUntilClosed() {
    while (!closed) {
      if (requestPermits.tryAcquire()) {
        Thread.ofVirtual().start(this::sendOneRequest);
      }
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
  }

  private void sendOneRequest() {
    try {
      if (request.succeeds()) {
        outageLog.recordSuccess(System.nanoTime());
      }
    } catch (IOException e) {
      // Ignore the failed request, because the outage log measures the time between successful
      // responses.
    } finally {
      requestPermits.release();
    }
  }
}
