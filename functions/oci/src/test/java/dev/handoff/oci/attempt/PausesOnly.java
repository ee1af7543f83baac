package dev.handoff.oci.attempt;

import dev.handoff.controller.port.Time;
import java.time.Duration;
import java.time.Instant;

/**
 * A per-thread fake clock that advances only on pauses, which return at once. A deadline thus
 * allows the same number of attempts on any machine.
 */
public final class PausesOnly implements Time {

  private final ThreadLocal<Long> nanos = ThreadLocal.withInitial(() -> 0L);

  @Override
  public Instant now() {
    return Instant.EPOCH.plusNanos(nanos.get());
  }

  @Override
  public long nanos() {
    return nanos.get();
  }

  @Override
  public void pause(Duration duration) {
    nanos.set(nanos.get() + duration.toNanos());
  }
}
