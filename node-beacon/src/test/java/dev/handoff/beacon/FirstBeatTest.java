package dev.handoff.beacon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.loop.LoopHarness;
import dev.handoff.beacon.metrics.MetricsSocket;
import dev.handoff.testing.LinuxOnly;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

/** Runs {@code handoff-beacon wait} on the metrics of a real loop. */
@LinuxOnly
class FirstBeatTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void succeedsAfterAStoredHeartbeat() throws InterruptedException {
    assertEquals(0, exitCode(LoopHarness.backup(Plans.of("1"))));
  }

  @Test
  void failsBeforeTheFirstHeartbeat() throws InterruptedException {
    assertEquals(1, exitCode(new LoopHarness()));
  }

  @Test
  void failsIfTheLastStoredHeartbeatIsOld() throws InterruptedException {
    LoopHarness world = LoopHarness.backup(Plans.of("1"));
    world.storeAway = true;

    world.run(Duration.ofSeconds(20));

    assertEquals(1, exitCode(world));
  }

  private int exitCode(LoopHarness world) throws InterruptedException {
    try (var _ =
            MetricsSocket.open(
                MetricsSocket.pathIn(folder), world::metricsText, NOPLogger.NOP_LOGGER);
        var discarded =
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)) {
      return FirstBeat.await(folder, Duration.ZERO, discarded, discarded);
    }
  }
}
