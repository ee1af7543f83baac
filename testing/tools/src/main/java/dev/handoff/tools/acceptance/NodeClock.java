package dev.handoff.tools.acceptance;

import java.math.BigDecimal;
import java.time.Instant;

/** Parses timestamps from a run's machines. */
public final class NodeClock {

  private NodeClock() {}

  /**
   * Parses the output of {@code date +%s.%N}.
   *
   * @throws NumberFormatException if it is malformed
   */
  public static Instant read(String printed) {
    BigDecimal seconds = new BigDecimal(printed.strip());
    long whole = seconds.longValue();
    long nanos = seconds.subtract(BigDecimal.valueOf(whole)).movePointRight(9).longValue();
    return Instant.ofEpochSecond(whole, nanos);
  }
}
