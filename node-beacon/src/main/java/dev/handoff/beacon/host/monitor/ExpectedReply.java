package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;

/**
 * A regular expression that a server's reply must contain. Each character stands for one byte.
 *
 * <p>A check result never quotes the reply, because results are sent to the state store and in
 * emails, and the beacon can read from sockets that the author of a spec cannot.
 */
final class ExpectedReply {

  private final String pattern;
  private final Duration timeout;
  private final Task task;
  private final long startNanos = System.nanoTime();

  /** Creates a matcher for a server's reply. The timeout starts immediately. */
  ExpectedReply(String pattern, Duration timeout, Task task) {
    this.pattern = pattern;
    this.timeout = timeout;
    this.task = task;
  }

  /**
   * Returns success if the reply contains the pattern, a failure if it does not, or an unknown
   * result if the search cannot finish. The search may use only half of the remaining time, so that
   * a slow pattern is not mistaken for a server timeout.
   */
  TaskResult evaluateReply(byte[] reply) {
    String text = new String(reply, StandardCharsets.ISO_8859_1);
    // Enable DOTALL mode, because in binary data '.' must also match the bytes that end a line.
    return switch (BodySearch.find("(?s)" + pattern, text, remainingTime().dividedBy(2), task)) {
      case FOUND -> TaskResult.OK;
      case NOT_FOUND -> TaskResult.Failed.of("sent a reply that does not match " + pattern);
      case GIVEN_UP, UNUSABLE ->
          new TaskResult.Unknown(pattern + " cannot be searched for in its reply");
    };
  }

  /**
   * Reads a server's reply until it matches the pattern, the stream ends, or {@link
   * MonitorRun#MAX_REPLY_BYTES} have been read, and returns the check's result. Closes the stream
   * if the timeout expires.
   */
  TaskResult readAndEvaluate(InputStream in) {
    // Enforce the overall timeout by closing the stream. With a timeout for each read, a server
    // that sends one byte at a time could keep the check running for an hour.
    Runnable cancelTimer = Task.runAfterDelay(remainingTime(), () -> MonitorRun.closeQuietly(in));
    try {
      return readUntilMatch(in);
    } catch (IOException e) {
      return MonitorRun.classifyError(
          remainingTime().isPositive() ? e : new SocketTimeoutException(), timeout);
    } finally {
      cancelTimer.run();
    }
  }

  private TaskResult readUntilMatch(InputStream in) throws IOException {
    byte[] reply = new byte[MonitorRun.MAX_REPLY_BYTES];
    TaskResult result = TaskResult.Failed.of("closed the connection without a reply");
    for (int length = 0; length < reply.length && result instanceof TaskResult.Failed; ) {
      int count = in.read(reply, length, reply.length - length);
      if (count < 0) {
        break;
      }
      length += count;
      result = evaluateReply(Arrays.copyOf(reply, length));
    }
    return result;
  }

  private Duration remainingTime() {
    return timeout.minusNanos(System.nanoTime() - startNanos);
  }
}
