package dev.handoff.beacon.host.driver;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.host.exec.AllowedCommands;
import dev.handoff.beacon.host.exec.ProcessStat;
import dev.handoff.beacon.host.exec.ProcessTree;
import dev.handoff.beacon.host.exec.ServiceLog;
import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.secret.SecretFiles;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.testing.LinuxOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes. */
class SupervisedDriverTest {

  @TempDir Path folder;

  private final Exits exits = new Exits();
  private StateDirectory state;
  private SupervisedDriver driver;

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

  @Test
  void startsAProcessAndWritesItsPidDown() throws Exception {
    assertEquals(TaskResult.OK, start(sh("exec sleep 1000")));

    SupervisedPid pid = state.findServicePid("web").orElseThrow();
    assertTrue(pid.isAlive());
    assertEquals(TaskResult.OK, driver.check(sh(""), new Task(2)));
    String file = Files.readString(folder.resolve("state/services/web.pid"));
    assertTrue(file.startsWith(pid.pid() + " " + pid.startedTicks() + " "), file);
  }

  @Test
  void aRecheckFindsAProcessThatWasStartedAfterTheFirstInspection() throws Exception {
    Service service = sh("exec sleep 1000");
    driver.inspect(service, new Task(1));

    start(service);

    assertInstanceOf(InspectionResult.Runs.class, driver.recheck(service, new Task(3)));
  }

  @Test
  @LinuxOnly
  void anInspectionReportsTheTimeSinceTheProcessWasStarted() throws Exception {
    Service service = sh("exec sleep 1000");
    long beforeNanos = System.nanoTime();
    start(service);

    var runs = assertInstanceOf(InspectionResult.Runs.class, driver.inspect(service, new Task(2)));

    Duration limit = Duration.ofNanos(System.nanoTime() - beforeNanos).plus(ProcessStat.TICK);
    assertTrue(runs.age() != null && runs.age().compareTo(limit) <= 0, runs::toString);
  }

  @Test
  void saysWhyAProcessCannotBeStarted() throws Exception {
    Service missing = Plans.process("web", List.of("/no/such/program"));

    assertEquals(TaskResult.Failed.of("there is no program /no/such/program"), start(missing));
    assertEquals(
        TaskResult.Failed.of(
            "there is no program nosuchprogram in the beacon's PATH: correct the name, install the program, or write its absolute path"),
        start(Plans.process("web", List.of("nosuchprogram"))));
  }

  @Test
  void reportsCrashWithLogTail() throws Exception {
    start(sh("echo one; echo two >&2; echo three; echo four; exit 3"));

    assertEquals(new Exits.Exit(1, "exited with 3: two | three | four"), exits.await());
    assertEquals(TaskResult.Failed.of("not running"), driver.check(sh(""), new Task(2)));
  }

  @Test
  void reportsKill() throws Exception {
    start(sh("exec sleep 1000"));

    kill("KILL", state.findServicePid("web").orElseThrow().pid());

    assertEquals(new Exits.Exit(1, "killed by SIGKILL"), exits.await());
  }

  @Test
  void startsWithACleanEnvironment() throws Exception {
    ServiceType.Supervised kind =
        new ServiceType.Supervised(
            List.of("/bin/sh", "-c", "env | sort > " + folder.resolve("env") + "; pwd; exit 1"),
            Map.of("COLOUR", "blue"),
            folder.toString());

    start(Plans.service("web", kind));

    assertEquals("exited with 1: " + folder.toRealPath(), exits.await().detail());
    List<String> names =
        Files.readAllLines(folder.resolve("env")).stream()
            .map(line -> line.substring(0, line.indexOf('=')))
            .filter(name -> !List.of("_", "PWD", "SHLVL", "OLDPWD").contains(name))
            .toList();
    assertEquals(List.of("COLOUR", "LANG", "PATH"), names);
  }

  @Test
  void stopsProcessGracefully() throws Exception {
    Path lastBeat = folder.resolve("farewell");
    start(sh("trap 'echo bye > " + lastBeat + "; exit 0' TERM; while :; do sleep 0.05; done"));
    await("the trap is set").until(() -> hasStarted(1));

    assertEquals(TaskResult.OK, driver.stop(sh(""), new Task(2)));

    assertTrue(Files.exists(lastBeat));
    assertTrue(state.findServicePid("web").isEmpty());
    assertEquals(InspectionResult.IsStopped.withoutFindings(), driver.inspect(sh(""), new Task(3)));
  }

  @Test
  void killsAProcessThatIgnoresTheSignal() throws Exception {
    start(sh("trap '' TERM; while :; do sleep 0.05; done"));
    await("the trap is set").until(() -> hasStarted(1));
    SupervisedPid pid = state.findServicePid("web").orElseThrow();
    Task stop = new Task(2);
    AtomicReference<@Nullable TaskResult> outcome = new AtomicReference<>();
    Thread stopping = Thread.startVirtualThread(() -> outcome.set(stopped(stop)));
    await("the stop has been asked for").until(() -> stopping.getState() != Thread.State.NEW);

    stop.kill();
    stopping.join();

    assertEquals(TaskResult.OK, outcome.get());
    assertFalse(pid.isAlive());
  }

  @Test
  void killsAProcessThatHangs() throws Exception {
    start(sh("exec sleep 1000"));
    SupervisedPid pid = state.findServicePid("web").orElseThrow();
    kill("STOP", pid.pid());
    Task stop = new Task(2);
    stop.kill();

    assertEquals(TaskResult.OK, driver.stop(sh(""), stop));

    assertFalse(pid.isAlive());
  }

  @Test
  void stopsTheWholeTree() throws Exception {
    start(sh("sleep 1000 & echo $! > " + folder + "/child; wait"));
    await("the child has started").until(() -> childPid() > 0);
    SupervisedPid child = SupervisedPid.of(childPid());

    assertEquals(TaskResult.OK, driver.stop(sh(""), new Task(2)));

    assertFalse(child.isAlive());
  }

  @Test
  void findsAProcessOfAnEarlierBeacon() throws Exception {
    start(sh("exec sleep 1000"));
    SupervisedDriver next =
        new SupervisedDriver(
            state, new AllowedCommands(Plans.ALLOW_ALL), SecretFiles.SYSTEM, exits);

    assertInstanceOf(InspectionResult.Runs.class, next.inspect(sh(""), new Task(7)));

    kill("KILL", state.findServicePid("web").orElseThrow().pid());
    List<Exits.Exit> both = List.of(exits.await(), exits.await());
    assertTrue(both.contains(new Exits.Exit(7, "ended")), both::toString);
  }

  @Test
  @LinuxOnly
  void ignoresReusedPid() throws Exception {
    long own = ProcessHandle.current().pid();
    state.recordServicePid("web", new SupervisedPid(own, 1));

    assertEquals(InspectionResult.IsStopped.withoutFindings(), driver.inspect(sh(""), new Task(7)));
    assertEquals(TaskResult.OK, driver.stop(sh(""), new Task(8)));
    assertTrue(state.findServicePid("web").isEmpty());
  }

  @Test
  void keepsTheLogSmall() throws Exception {
    Path log = state.logFile("web");
    Files.writeString(log, "x".repeat((int) ServiceLog.MAX_BYTES + 1));

    start(sh("echo fresh; exit 1"));

    assertEquals("exited with 1: fresh", exits.await().detail());
    assertEquals("fresh\n", Files.readString(log));
    assertEquals(
        ServiceLog.MAX_BYTES + 1, Files.size(log.resolveSibling(log.getFileName() + ".1")));
  }

  @Test
  void trimsALogThatIsStillOpen() throws Exception {
    Path log = state.logFile("web");
    try (var output =
        Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      output.write(new byte[(int) ServiceLog.MAX_BYTES + 1]);
      state.rotateLogs();
      output.write('x');
      state.rotateLogs();
    }

    assertEquals("x", Files.readString(log));
    assertEquals("x", ServiceLog.readTailAfter(log, ServiceLog.MAX_BYTES));
    assertEquals(ServiceLog.MAX_BYTES + 1, Files.size(log.resolveSibling("web.log.1")));
  }

  @Test
  void stopIsNoOpIfNeverStarted() throws Exception {
    assertEquals(TaskResult.OK, driver.stop(sh(""), new Task(1)));
    assertInstanceOf(InspectionResult.IsStopped.class, driver.inspect(sh(""), new Task(2)));
  }

  private TaskResult start(Service service) throws InterruptedException {
    return driver.start(service, new Task(1));
  }

  private TaskResult stopped(Task task) {
    try {
      return driver.stop(sh(""), task);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** The shell has got as far as its loop: it has a child. */
  private boolean hasStarted(int children) {
    long pid = state.findServicePid("web").orElseThrow().pid();
    return ProcessHandle.of(pid).orElseThrow().children().count() >= children;
  }

  private long childPid() {
    try {
      Path file = folder.resolve("child");
      String text = Files.exists(file) ? Files.readString(file).strip() : "";
      return text.isEmpty() ? 0 : Long.parseLong(text);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Uses the shell's built-in, because a minimal system has no program {@code kill}. */
  private static void kill(String signal, long pid) throws Exception {
    new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid).start().waitFor();
  }

  private static Service sh(String script) {
    return Plans.process("web", List.of("/bin/sh", "-c", script));
  }
}
