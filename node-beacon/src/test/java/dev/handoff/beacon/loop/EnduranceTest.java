package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Service;
import dev.handoff.testing.Level;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs a day of virtual time, or its first hours at the default level: a beacon runs for years and
 * must not leak memory.
 */
class EnduranceTest {

  private static final int HOURS = Level.cases(4, 24);

  /** By then everything has happened once. */
  private static final int WARM = 2;

  /**
   * Allows for fields that are set late. In a whole day, any leak per beat or check exceeds it. The
   * default level finds only one of more than 36 bytes per second.
   */
  private static final long TOLERANCE = 256 * 1024;

  @Test
  void aDayOfBeatsChecksAndFailuresLeavesNothingBehind() {
    Service web = Plans.process("web", List.of("/bin/web"), Plans.monitor(new Check.Own()));
    Service port =
        Plans.process(
            "port", List.of("/bin/port"), Plans.monitor(Check.Tcp.connectOnly("127.0.0.1", 80)));
    LoopHarness world = LoopHarness.active(Plans.of("1", 1_000_000, web, port));
    long before = 0;
    for (int hour = 1; hour <= HOURS; hour++) {
      world.run(Duration.ofMinutes(20));
      world.crash("web");
      world.run(Duration.ofMinutes(20));
      world.storeAway = true;
      world.run(Duration.ofSeconds(30));
      world.storeAway = false;
      world.run(Duration.ofMinutes(19).plusSeconds(30));
      assertTrue(world.service("web").runs, "web runs again after hour " + hour);
      world.done.clear();
      if (hour == WARM) {
        before = used();
      }
    }
    long grown = used() - before;
    assertTrue(grown < TOLERANCE, () -> "the heap grew by " + grown + " bytes");
  }

  private static long used() {
    long min = Long.MAX_VALUE;
    for (int i = 0; i < 5; i++) {
      System.gc();
      Runtime runtime = Runtime.getRuntime();
      min = Math.min(min, runtime.totalMemory() - runtime.freeMemory());
    }
    return min;
  }
}
