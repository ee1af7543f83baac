package dev.handoff.testbed;

import java.time.Duration;

/**
 * How long the cloud needs to move an address. Others have measured 1 to 6 s for both parts
 * together.
 *
 * @param answer from the call until the API answers, and shows the address at its new place
 * @param packets from that answer until packets follow
 */
public record Delays(Duration answer, Duration packets) {

  /** A move of 2 s. With a faster one, mistakes in the order of steps stay hidden. */
  public static final Delays USUAL = new Delays(Duration.ofSeconds(1), Duration.ofSeconds(1));

  /** For a test whose subject is not the cloud's time. */
  public static final Delays SHORT = new Delays(Duration.ofMillis(200), Duration.ofMillis(100));
}
