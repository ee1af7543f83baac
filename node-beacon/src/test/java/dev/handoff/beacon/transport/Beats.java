package dev.handoff.beacon.transport;

import dev.handoff.events.Beat;
import java.time.Duration;

/** Beats of node {@code a}. */
public final class Beats {

  private Beats() {}

  public static Beat beat(long sequence, boolean urgent) {
    return beat(sequence, urgent, false);
  }

  /** The last one of a node that leaves. */
  public static Beat leaving(long sequence) {
    return beat(sequence, true, true);
  }

  private static Beat beat(long sequence, boolean urgent, boolean leaving) {
    return Beat.builder("web", "a", "boot")
        .sequence(sequence)
        .uptime(Duration.ofSeconds(sequence))
        .urgent(urgent)
        .leaving(leaving)
        .planVersion("v1")
        .build();
  }
}
