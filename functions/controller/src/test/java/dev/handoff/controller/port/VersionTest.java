package dev.handoff.controller.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Versions of a cluster's record. */
class VersionTest {

  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00.000123Z");
  private static final long MICROS = NOW.getEpochSecond() * 1_000_000 + 123;

  @Test
  void isTheTimeOfTheCommit() {
    assertEquals(MICROS, ClusterStore.versionAfter(0, NOW));
    assertEquals(MICROS, ClusterStore.versionAfter(MICROS - 1, NOW));
  }

  @Test
  void growsAlsoWhereAnotherClockIsAhead() {
    for (int later = 0; later < 2_000; later++) {
      assertTrue(ClusterStore.versionAfter(MICROS, NOW.minusNanos(later * 1_000L)) > MICROS);
    }
  }

  @Test
  void differsFromTheVersionCommittedBeforeARestore() {
    long ahead = MICROS + 60_000_000;

    assertNotEquals(
        ClusterStore.versionAfter(ahead, NOW),
        ClusterStore.versionAfter(ahead, NOW.plusMillis(7_123).plusNanos(45_000)));
  }
}
