package dev.handoff.tools.acceptance;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A client that is served whenever it is asked, and always reports a wait of two seconds. */
record ServedClient() implements Testbed.Client {
  @Override
  public void mark() {}

  @Override
  public boolean isServed() {
    return true;
  }

  @Override
  public Duration waited() {
    return Duration.ofSeconds(2);
  }

  @Override
  public Optional<Instant> resumed() {
    return Optional.empty();
  }

  @Override
  public String place() {
    return "another instance of the network";
  }
}
