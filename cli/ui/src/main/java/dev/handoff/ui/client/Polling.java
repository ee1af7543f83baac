package dev.handoff.ui.client;

import dev.handoff.controller.port.Time;
import java.time.Duration;

/**
 * Reads a cluster repeatedly while {@code apply} waits for its nodes.
 *
 * @param interval the pause between two reads
 * @param limit the time after which only one more read begins
 */
public record Polling(Time time, Duration interval, Duration limit) {

  /** Reads something from the cluster. */
  @FunctionalInterface
  public interface Reader<T> {
    /**
     * Returns the current state.
     *
     * @throws ClusterClientException to end the wait
     */
    T read() throws ClusterClientException;
  }

  /** Decides whether the wait is over. It may read more from the cluster. */
  @FunctionalInterface
  public interface Goal<T> {
    /**
     * Returns whether the wait ends with this state.
     *
     * @throws ClusterClientException to end the wait
     */
    boolean isMetBy(T state) throws ClusterClientException;
  }

  /**
   * Returns the first state that meets the goal. After the limit, returns the last state without
   * asking the goal.
   *
   * @throws ClusterClientException if the reader or the goal throws it
   */
  public <T> T until(Reader<T> reader, Goal<T> goal) throws ClusterClientException {
    long startNanos = time.nanos();
    while (true) {
      boolean isLastRead = time.nanos() - startNanos >= limit.toNanos();
      T state = reader.read();
      if (isLastRead || goal.isMetBy(state)) {
        return state;
      }
      time.pause(interval);
    }
  }
}
