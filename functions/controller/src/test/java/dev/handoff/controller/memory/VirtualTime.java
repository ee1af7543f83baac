package dev.handoff.controller.memory;

import dev.handoff.controller.port.Time;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Time that passes only when somebody pauses or the test says so. */
public final class VirtualTime implements Time {

  private Instant now;
  private long nanos;
  private @Nullable Runnable observer;

  public VirtualTime(Instant start) {
    now = start;
  }

  @Override
  public synchronized Instant now() {
    return now;
  }

  @Override
  public synchronized long nanos() {
    return nanos;
  }

  @Override
  public void pause(Duration duration) {
    advance(duration);
  }

  /** Lets time pass on both clocks. */
  public synchronized void advance(Duration duration) {
    long end = nanos + duration.toNanos();
    long second = Duration.ofSeconds(1).toNanos();
    while (observer != null && nanos / second < end / second) {
      moveTo((nanos / second + 1) * second);
      observer.run();
    }
    moveTo(end);
  }

  private void moveTo(long later) {
    now = now.plusNanos(later - nanos);
    nanos = later;
  }

  /** Calls the observer at every full second that passes from now on. */
  public synchronized void everySecond(Runnable each) {
    observer = each;
  }

  /** Sets the wall clock, as a bad time server would; the monotonic clock does not notice. */
  public synchronized void jump(Instant to) {
    now = to;
  }
}
