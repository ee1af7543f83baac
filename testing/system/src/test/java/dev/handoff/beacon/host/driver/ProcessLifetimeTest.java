package dev.handoff.beacon.host.driver;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.host.exec.AllowedCommands;
import dev.handoff.beacon.host.exec.ProcessTree;
import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.secret.SecretFiles;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Service;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes that outlive the thread or the process that started them. */
@Requires(Tool.UTIL_LINUX)
class ProcessLifetimeTest {

  @TempDir Path folder;

  private final Exits exits = new Exits();
  private StateDirectory state;
  private SupervisedDriver driver;

  @Test
  void processWithAParentDeathSignalOutlivesTheCallersThread() throws Exception {
    Path go = folder.resolve("go");
    Path ready = folder.resolve("ready");
    String script = "touch %s; until [ -e %s ]; do sleep 0.05; done; exit 7".formatted(ready, go);
    Service service =
        Plans.process("web", List.of("setpriv", "--pdeathsig", "KILL", "sh", "-c", script));
    var caller =
        new FutureTask<>(() -> {
          TaskResult result = start(service);
          await("the signal is set").until(() -> Files.exists(ready));
          return result;
        });

    Thread.ofPlatform().start(caller).join();
    Files.createFile(go);

    assertEquals(TaskResult.OK, caller.get());
    assertEquals(new Exits.Exit(1, "exited with 7"), exits.await());
  }

  @Test
  void stopsWhatACrashedLeaderHasLeftBehind() throws Exception {
    start(sh("sleep 1000 & echo $! > " + folder + "/child; exit 1"));
    exits.await();
    SupervisedPid child =
        SupervisedPid.of(Long.parseLong(Files.readString(folder.resolve("child")).strip()));
    assertTrue(child.isAlive());

    assertEquals(TaskResult.OK, driver.stop(sh(""), new Task(2)));

    assertFalse(child.isAlive());
  }

  @BeforeEach
  void opensTheStateDirectory() throws IOException {
    state = StateDirectory.open(folder.resolve("state"));
    driver =
        new SupervisedDriver(
            state, new AllowedCommands(Plans.ALLOW_ALL), SecretFiles.SYSTEM, exits);
  }

  @AfterEach
  void leavesNothingRunning() throws IOException {
    state.findServicePid("web").ifPresent(pid -> new ProcessTree(pid).kill());
    state.close();
  }

  private TaskResult start(Service service) throws InterruptedException {
    return driver.start(service, new Task(1));
  }

  private static Service sh(String script) {
    return Plans.process("web", List.of("/bin/sh", "-c", script));
  }
}
