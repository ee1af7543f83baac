package dev.handoff.tools.acceptance;

import dev.handoff.controller.port.Time;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.client.ClusterClientException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Polls a condition with a timeout. */
public final class Poller {

  private final Time time;

  public Poller(Time time) {
    this.time = time;
  }

  /** A condition to poll. */
  @FunctionalInterface
  public interface Condition<T> {
    /**
     * Checks the condition once.
     *
     * @throws ClusterClientException if the state that the condition depends on cannot be read
     */
    PollResult<T> poll() throws ClusterClientException;
  }

  /**
   * The result of one poll.
   *
   * @param value null if the condition is not met yet
   * @param missing what is missing, for the message
   */
  public record PollResult<T>(@Nullable T value, String missing) {

    public static <T> PollResult<T> found(T value) {
      return new PollResult<>(value, "");
    }

    public static <T> PollResult<T> missing(String what) {
      return new PollResult<>(null, what);
    }
  }

  /**
   * Polls until the condition is met. Retries after errors, because clouds reject calls briefly and
   * a failover interrupts connections.
   *
   * @param what describes the condition in the error message
   * @throws ClusterClientException on timeout
   */
  public <T> T until(String what, Duration timeout, Condition<T> condition)
      throws ClusterClientException {
    long end = time.nanos() + timeout.toNanos();
    while (true) {
      PollResult<T> poll;
      try {
        poll = condition.poll();
      } catch (ClusterClientException e) {
        poll = PollResult.missing(String.valueOf(e.getMessage()));
      }
      if (poll.value() != null) {
        return poll.value();
      }
      if (time.nanos() > end) {
        throw new ClusterClientException(
            "timed out after %s waiting until %s: %s"
                .formatted(TimeText.formatDuration(timeout), what, poll.missing()),
            true);
      }
      time.pause(FailoverPlayer.INTERVAL);
    }
  }
}
