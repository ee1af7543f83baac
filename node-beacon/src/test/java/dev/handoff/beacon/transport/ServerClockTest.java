package dev.handoff.beacon.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ServerClockTest {

  private Instant machine = Instant.parse("2026-01-05T21:31:40Z");
  private final ServerClock clock = new ServerClock(() -> machine);

  @Test
  void followsCorrectLocalClock() {
    assertFalse(clock.adjust("Mon, 05 Jan 2026 21:31:36 GMT"));
    assertEquals(machine, clock.instant());
  }

  @Test
  void followsServerIfLocalClockIsWrong() {
    assertTrue(clock.adjust("Mon, 05 Jan 2026 21:41:40 GMT"));
    machine = machine.plusSeconds(3);

    assertEquals(Instant.parse("2026-01-05T21:41:43Z"), clock.instant());
  }

  @Test
  void followsLocalClockAfterCorrection() {
    clock.adjust("Mon, 05 Jan 2026 21:41:40 GMT");
    machine = machine.plus(Duration.ofMinutes(10));

    assertTrue(clock.adjust("Mon, 05 Jan 2026 21:41:40 GMT"));
    assertEquals(machine, clock.instant());
  }

  @Test
  void ignoresInvalidDate() {
    assertFalse(clock.adjust(null));
    assertFalse(clock.adjust("yesterday"));
    assertEquals(machine, clock.instant());
  }
}
