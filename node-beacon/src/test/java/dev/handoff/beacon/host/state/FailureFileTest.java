package dev.handoff.beacon.host.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.beacon.loop.message.FailedChecks;
import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.events.spec.Monitor.OnFail;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailureFileTest {

  private static final Map<String, FailureRecord> FAILURES =
      Map.of(
          "web", new FailureRecord(3, 1, OnFail.STOP, 2, "status 500", false, null, null),
          "db",
              new FailureRecord(
                  1, 0, null, 0, null, false, null, new FailedChecks(0, 2, 5_000_000_000L)));

  @TempDir Path root;

  @Test
  void remembersTheFailuresOfABoot() throws Exception {
    new FailureFile(root, "boot-1").save(FAILURES);

    assertEquals(FAILURES, new FailureFile(root, "boot-1").read());
  }

  @Test
  void discardsFailuresAfterReboot() throws Exception {
    new FailureFile(root, "boot-1").save(FAILURES);

    assertEquals(Map.of(), new FailureFile(root, "boot-2").read());
  }

  @Test
  void startsWithoutFailures() throws Exception {
    assertEquals(Map.of(), new FailureFile(root, "boot-1").read());
  }

  @Test
  void ignoresCorruptFailures() throws Exception {
    Files.writeString(root.resolve("failures.json"), "{\"boot\"");

    assertEquals(Map.of(), new FailureFile(root, "boot-1").read());
  }

  @Test
  void leavesNoHalfWrittenFileBehind() throws Exception {
    new FailureFile(root, "boot-1").save(FAILURES);
    new FailureFile(root, "boot-1").save(Map.of());

    assertEquals(Map.of(), new FailureFile(root, "boot-1").read());
    assertFalse(Files.exists(root.resolve("failures.json.next")));
  }
}
