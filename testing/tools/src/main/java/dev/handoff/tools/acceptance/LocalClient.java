package dev.handoff.tools.acceptance;

import dev.handoff.lab.net.OutageLog;
import dev.handoff.tools.acceptance.Testbed.Client;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A client in this process. */
public record LocalClient(OutageLog gaps) implements Client {

  private static final Duration STEADY = Duration.ofSeconds(1);

  @Override
  public void mark() {
    gaps.startMeasurement(System.nanoTime());
  }

  @Override
  public boolean isServed() {
    return gaps.steadyFor(System.nanoTime()).compareTo(STEADY) >= 0;
  }

  @Override
  public Duration waited() {
    return gaps.largestGap(System.nanoTime());
  }

  @Override
  public Optional<Instant> resumed() {
    return waited().compareTo(RemoteClient.SHORTEST_GAP) < 0
        ? Optional.empty()
        : Optional.of(Instant.now().minus(gaps.timeSinceLargestGap(System.nanoTime())));
  }

  @Override
  public String place() {
    return "this machine";
  }
}
