package dev.handoff.beacon.host.driver;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.host.exec.AllowedCommands;
import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.secret.SecretFiles;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Service;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes that no pid file names. */
@Requires(Tool.UTIL_LINUX)
class LostProcessTest {

  private static final Service SLEEP = Plans.process("web", List.of("sleep", "1000"));

  /** Leaves its parent, its process group and its environment, as nginx does. */
  private static final Service DAEMON =
      Plans.process("web", List.of("setsid", "--fork", "env", "-i", "sleep", "1000"));

  @TempDir Path folder;

  private final Exits exits = new Exits();
  private StateDirectory state;
  private SupervisedDriver driver;

  @BeforeEach
  void startsABeacon() throws IOException {
    state = StateDirectory.open(folder);
    driver =
        new SupervisedDriver(
            state, new AllowedCommands(Plans.ALLOW_ALL), SecretFiles.SYSTEM, exits);
  }

  @AfterEach
  void leavesNothingRunning() throws IOException {
    state.processMark("web").findProcesses().forEach(ProcessHandle::destroyForcibly);
    state.close();
  }

  @Test
  void reportsAndStopsAProgramThatGoesIntoTheBackground() throws Exception {
    driver.start(DAEMON, new Task(1));
    String detail = exits.await().detail();
    SupervisedPid daemon =
        SupervisedPid.of(state.processMark("web").findProcesses().getFirst().pid());

    driver.stop(DAEMON, new Task(2));

    assertTrue(detail.startsWith("does not stay in the foreground"), detail);
    assertFalse(daemon.isAlive());
  }

  @Test
  void itsSecondStartFails() throws Exception {
    driver.start(DAEMON, new Task(1));
    String detail = exits.await().detail();
    driver.stop(DAEMON, new Task(2));

    assertEquals(TaskResult.Failed.of(detail), driver.start(DAEMON, new Task(3)));
  }

  @Test
  void runsAServiceWhoseFilesCannotBeWritten() throws Exception {
    Files.createDirectories(folder.resolve("services/web.pid/in-the-way"));
    Files.createDirectories(folder.resolve("logs/web.log"));

    assertEquals(TaskResult.OK, driver.start(SLEEP, new Task(1)));
    assertEquals(TaskResult.OK, driver.check(SLEEP, new Task(2)));
    assertEquals(TaskResult.OK, driver.stop(SLEEP, new Task(3)));
  }

  @Test
  void theNextBeaconFindsAProcessWhosePidFileIsDamaged() throws Exception {
    driver.start(SLEEP, new Task(1));
    Optional<SupervisedPid> started = state.findServicePid("web");
    await().until(() -> !state.processMark("web").findProcesses().isEmpty());
    Files.write(folder.resolve("services/web.pid"), new byte[] {-1, 0});
    state.close();
    startsABeacon();

    assertInstanceOf(InspectionResult.Runs.class, driver.inspect(SLEEP, new Task(2)));
    assertEquals(started, state.findServicePid("web"));
  }
}
