package dev.handoff.beacon.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.LoopHarness;
import dev.handoff.events.Plan;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Feeds the metrics of a real loop to the script that {@code handoff enroll} runs on a node. */
class EnrollMetricsTest {
  private static final Path SCRIPT =
      Path.of("../cli/commands/src/main/resources/dev/handoff/commands/enroll/node.sh");
  private static final Plan PLAN = Plans.of("1", Plans.process("httpd", List.of("httpd")));

  @TempDir private Path folder = Path.of("");

  /** The script saves its rollback copy only in this case. */
  @Test
  void findsAStoredHeartbeat() throws IOException {
    assertEquals(0, call("has_stored_heartbeat", LoopHarness.backup(PLAN)).code());
  }

  @Test
  void findsNoHeartbeatIfTheStoreWasNeverReached() throws IOException {
    var world = new LoopHarness();
    world.storeAway = true;

    world.run(Duration.ofSeconds(10));

    assertEquals(1, call("has_stored_heartbeat", world).code());
  }

  @Test
  void countsTheGroupOfAnOwner() throws IOException {
    assertEquals("1\n", call("active_groups", LoopHarness.active(PLAN)).output());
  }

  @Test
  void countsNoGroupOnABackup() throws IOException {
    assertEquals("0\n", call("active_groups", LoopHarness.backup(PLAN)).output());
  }

  private Program.Result call(String function, LoopHarness world) throws IOException {
    Files.writeString(folder.resolve("metrics"), world.metricsText());
    Path beacon = Files.writeString(folder.resolve("handoff-beacon"), "#!/bin/sh\ncat metrics\n");
    Files.setPosixFilePermissions(beacon, PosixFilePermissions.fromString("rwx------"));
    return Program.of("sh", SCRIPT.toAbsolutePath().toString(), function)
        .with(Map.of("PATH", folder + ":" + System.getenv("PATH")))
        .run(folder);
  }
}
