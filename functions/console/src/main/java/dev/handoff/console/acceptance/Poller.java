package dev.handoff.console.acceptance;

import dev.handoff.controller.port.Time;
import dev.handoff.status.client.ClusterClientException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Waits for something to become true, for a limited time. */
public final class Poller {

  private static final Duration PERMISSIONS = Duration.ofMinutes(5);

  private final Time time;

  public Poller(Time time) {
    this.time = time;
  }

  /** Looks once. */
  @FunctionalInterface
  public interface Condition<T> {
    Look<T> look() throws ClusterClientException;
  }

  /**
   * What a look found.
   *
   * @param value null: what is waited for is not there yet
   * @param missing what is missing, for the message
   */
  public record Look<T>(@Nullable T value, String missing) {

    public static <T> Look<T> found(T value) {
      return new Look<>(value, "");
    }

    public static <T> Look<T> missing(String what) {
      return new Look<>(null, what);
    }
  }

  /** Something that needs permissions. */
  @FunctionalInterface
  public interface Call {
    Object send() throws ClusterClientException;
  }

  /** Repeats a call until new permissions are in force, which takes clouds up to some minutes. */
  public static void forPermissions(Time time, Call call) throws ClusterClientException {
    new Poller(time)
        .until("the controller accepts a command", PERMISSIONS, () -> Look.found(call.send()));
  }

  /**
   * Looks again and again. A look that fails counts as one that found nothing: clouds refuse calls
   * for a moment, and a failover interrupts connections.
   *
   * @param what is waited for, for the message
   * @throws Failure if it does not become true in time
   */
  public <T> T until(String what, Duration timeout, Condition<T> condition)
      throws ClusterClientException {
    long end = time.nanos() + timeout.toNanos();
    while (true) {
      Look<T> look;
      try {
        look = condition.look();
      } catch (ClusterClientException e) {
        look = Look.missing(String.valueOf(e.getMessage()));
      }
      if (look.value() != null) {
        return look.value();
      }
      if (time.nanos() > end) {
        throw new ClusterClientException(
            "waited %s until %s: %s".formatted(words(timeout), what, look.missing()), true);
      }
      time.pause(FailoverPlayer.INTERVAL);
    }
  }

  private static String words(Duration duration) {
    return dev.handoff.cli.text.DurationFormat.describe(duration);
  }
}
