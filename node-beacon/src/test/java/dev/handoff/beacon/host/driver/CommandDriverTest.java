package dev.handoff.beacon.host.driver;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.host.exec.AllowedCommands;
import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.threads.Background;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.testing.LinuxOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests command services. A flag file stands in for the service. */
class CommandDriverTest {

  private static final InspectionResult STOPPED = InspectionResult.IsStopped.withoutFindings();

  @TempDir Path folder;

  private StateDirectory state;
  private CommandDriver driver;

  @BeforeEach
  void opensTheStateDirectory() throws IOException {
    state = StateDirectory.open(folder.resolve("state"));
    driver = new CommandDriver(state, new AllowedCommands(Plans.ALLOW_ALL));
  }

  @AfterEach
  void closesTheStateDirectory() throws IOException {
    state.close();
  }

  @Test
  void aMonitorThatPassesMayGiveAWarning() throws Exception {
    Service service = commands("true", "true", "echo fine; echo warning: nearly full");

    assertEquals(new TaskResult.Ok("nearly full"), driver.check(service, new Task(1)));
  }

  @Test
  void startsFindsChecksAndStops() throws Exception {
    Service service = flag();
    assertEquals(
        InspectionResult.IsStopped.withoutFindings(), driver.inspect(service, new Task(1)));

    assertEquals(TaskResult.OK, driver.start(service, new Task(2)));
    assertTrue(Files.exists(folder.resolve("flag")));
    assertEquals(TaskResult.OK, driver.check(service, new Task(3)));
    assertEquals(new InspectionResult.Runs(null), driver.inspect(service, new Task(4)));

    assertEquals(TaskResult.OK, driver.stop(service, new Task(5)));
    assertEquals(TaskResult.Failed.of("monitor exited with 7"), driver.check(service, new Task(6)));
  }

  @Test
  void doesNotWaitForADaemonThatHoldsTheOutput() throws Exception {
    Service service = commands("sleep 1000 & echo $! > " + folder + "/pid", "true", "true");

    assertEquals(TaskResult.OK, driver.start(service, new Task(1)));

    long pid = Long.parseLong(Files.readString(folder.resolve("pid")).strip());
    ProcessHandle daemon = ProcessHandle.of(pid).orElseThrow();
    assertTrue(daemon.isAlive());
    daemon.destroyForcibly();
  }

  @Test
  void reportsOutputOfFailedStart() throws Exception {
    Service service = commands("echo no licence; exit 5", "true", "true");

    assertEquals(
        TaskResult.Failed.of("exited with 5: no licence"), driver.start(service, new Task(1)));
  }

  @Test
  void checkDecidesWhenStopFails() throws Exception {
    Service stopped = commands("true", "exit 1", "exit 7");
    Service running = commands("true", "exit 1", "exit 0");

    assertEquals(TaskResult.OK, driver.stop(stopped, new Task(1)));
    assertEquals(TaskResult.Failed.of("exited with 1"), driver.stop(running, new Task(2)));
  }

  @Test
  void anyFailureOfTheMonitorIsEnoughAfterAStopThatFailedByItself() throws Exception {
    assertEquals(TaskResult.OK, driver.stop(commands("true", "exit 1", "exit 2"), new Task(1)));
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, false", "2, false", "7, true"})
  void afterAKilledStopOnlyNotRunningMeansStopped(int code, boolean stopped) throws Exception {
    Task killed = new Task(1);
    killed.kill();

    TaskResult result = driver.stop(commands("true", "exec sleep 1000", "exit " + code), killed);

    assertEquals(stopped ? TaskResult.OK : TaskResult.Failed.of("killed by SIGKILL"), result);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKilledStopIsRememberedUntilTheServiceIsHealthyAgain(boolean recovers) throws Exception {
    Task killed = new Task(1);
    killed.kill();
    driver.stop(commands("true", "exec sleep 1000", "exit 1"), killed);
    driver.check(commands("true", "true", recovers ? "exit 0" : "exit 1"), new Task(2));

    TaskResult retry = driver.stop(commands("true", "exit 1", "exit 1"), new Task(3));

    assertEquals(recovers ? TaskResult.OK : TaskResult.Failed.of("exited with 1"), retry);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestartedBeaconStillWaitsForAShutdownThatHangs(boolean stopWasKilled) throws Exception {
    Task stop = new Task(1);
    Path begun = folder.resolve("begun");
    Service hangs = commands("true", "touch " + begun + "; exec sleep 1000", "exit 1");
    CommandDriver first = driver;
    Future<TaskResult> firstStop = Background.submit(() -> first.stop(hangs, stop));
    try {
      await().until(() -> Files.exists(begun));
      if (stopWasKilled) {
        stop.kill();
        firstStop.get();
      }

      restartBeacon();

      Service shuttingDown = commands("true", "exit 1", "exit 1");
      assertEquals(new InspectionResult.InTransition(), driver.inspect(shuttingDown, new Task(2)));
      assertEquals(TaskResult.Failed.of("exited with 1"), driver.stop(shuttingDown, new Task(3)));
      assertEquals(TaskResult.Failed.of("exited with 1"), driver.stop(shuttingDown, new Task(4)));
      assertEquals(TaskResult.OK, driver.stop(commands("true", "exit 1", "exit 7"), new Task(5)));
      assertEquals(STOPPED, driver.inspect(shuttingDown, new Task(6)));
    } finally {
      stop.kill();
      firstStop.get();
    }
  }

  @Test
  void aStopThatFailedByItselfIsNotTakenForAHungOneAfterARestart() throws Exception {
    driver.stop(commands("true", "exit 1", "exit 0"), new Task(1));

    restartBeacon();

    assertEquals(TaskResult.OK, driver.stop(commands("true", "exit 1", "exit 1"), new Task(2)));
  }

  @Test
  void aServiceWhoseDiskIsNotMountedIsStopped() throws Exception {
    assertEquals(STOPPED, driver.inspect(onDisk(), new Task(1)));
    assertEquals(STOPPED, driver.recheck(onDisk(), new Task(2)));
  }

  @Test
  void aStartThatFoundNoProgramLeavesNothingToStop() throws Exception {
    assertInstanceOf(TaskResult.Failed.class, driver.start(onDisk(), new Task(1)));

    assertEquals(TaskResult.OK, driver.stop(onDisk(), new Task(2)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aServiceWhoseDiskVanishesMayStillRun(boolean adopted) throws Exception {
    mountAndRun(adopted);

    unmount();

    assertMayStillRun();
    restartBeacon();
    assertMayStillRun();
  }

  @Test
  @LinuxOnly
  void aServiceThatThePreviousVersionStartedMayStillRunWithoutItsDisk() throws Exception {
    state.recordStartCommandPid("web", SupervisedPid.of(ProcessHandle.current().pid()));

    assertMayStillRun();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFormerOwnerHasStoppedTheServiceWhoseDiskItHasUnmounted(boolean adopted) throws Exception {
    mountAndRun(adopted);
    assertEquals(TaskResult.OK, driver.stop(onDisk(), new Task(2)));

    unmount();
    restartBeacon();

    assertEquals(STOPPED, driver.inspect(onDisk(), new Task(3)));
  }

  @ParameterizedTest
  @CsvSource({"1, false, true", "7, false, true", "1, true, false"})
  void onlyAMonitorThatEndsByItselfShowsThatAnAdoptedServiceHasStopped(
      int code, boolean killed, boolean stopped) throws Exception {
    mountAndRun(true);
    Task recheck = new Task(2);
    if (killed) {
      recheck.kill();
    }
    driver.recheck(commands("true", "true", "exit " + code), recheck);

    unmount();

    assertEquals(stopped, driver.recheck(onDisk(), new Task(3)).equals(STOPPED));
  }

  @Test
  void aProgramThatCannotBeLookedUpIsNotMissing() throws Exception {
    // A loop of links makes each lookup fail, as a disk with I/O errors does.
    Files.createSymbolicLink(folder.resolve("disk"), folder.resolve("disk"));

    assertMayStillRun();
  }

  @Test
  void aKilledStopThatExitsWithZeroProvesNothing() throws Exception {
    LateKill kill = new LateKill(folder);
    Service service = commands("true", kill.stopScript(), "exit 1");

    assertInstanceOf(TaskResult.Failed.class, kill.run(task -> driver.stop(service, task)));
  }

  @Test
  @Timeout(60)
  void aMonitorThatHangsAfterAFailedStopIsKilledAndProvesNothing() throws Exception {
    assertEquals(
        TaskResult.Failed.of("exited with 1"),
        driver.stop(commands("true", "exit 1", "exec sleep 1000"), new Task(1)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @LinuxOnly
  void aFailingServiceMayBeStartingOnlyIfItsMonitorHasNotPassedYet(boolean passed)
      throws Exception {
    driver.check(commands("true", "true", "exit 0"), new Task(1));
    state.recordStartCommandPid("web", SupervisedPid.of(ProcessHandle.current().pid()));
    driver.check(commands("true", "true", passed ? "exit 0" : "exit 1"), new Task(2));

    var runs =
        assertInstanceOf(
            InspectionResult.Runs.class,
            driver.inspect(commands("true", "true", "exit 1"), new Task(3)));

    assertEquals(passed, runs.age() == null);
  }

  @Test
  void missingMonitorCommandIsUnknown() throws Exception {
    Service service =
        Plans.service(
            "web",
            new ServiceType.Command(List.of("true"), List.of("true"), List.of("/no/such/monitor")));

    InspectionResult.Unclear unclear =
        assertInstanceOf(InspectionResult.Unclear.class, driver.inspect(service, new Task(1)));
    assertTrue(unclear.detail().contains("no program /no/such/monitor"), unclear::detail);
    assertInstanceOf(TaskResult.Unknown.class, driver.check(service, new Task(2)));
  }

  @Test
  void endsAStartThatIsKilled() throws Exception {
    Task task = new Task(1);
    task.kill();

    assertEquals(
        TaskResult.Failed.of("killed by SIGKILL"),
        driver.start(commands("exec sleep 1000", "true", "true"), task));
  }

  private void restartBeacon() throws IOException {
    closesTheStateDirectory();
    opensTheStateDirectory();
  }

  private void assertMayStillRun() throws InterruptedException {
    assertInstanceOf(InspectionResult.Unclear.class, driver.inspect(onDisk(), new Task(11)));
    assertInstanceOf(InspectionResult.Unclear.class, driver.recheck(onDisk(), new Task(12)));
    assertInstanceOf(TaskResult.Failed.class, driver.stop(onDisk(), new Task(13)));
  }

  /** Returns a service whose only program lies in the folder that stands in for a shared disk. */
  private Service onDisk() {
    List<String> control = List.of(folder.resolve("disk/sh").toString(), "-c", "true");
    return Plans.service("web", new ServiceType.Command(control, control, control));
  }

  private void mountAndRun(boolean adopted) throws Exception {
    Files.createDirectory(folder.resolve("disk"));
    Files.createSymbolicLink(folder.resolve("disk/sh"), Path.of("/bin/sh"));
    if (adopted) {
      assertEquals(new InspectionResult.Runs(null), driver.inspect(onDisk(), new Task(1)));
    } else {
      assertEquals(TaskResult.OK, driver.start(onDisk(), new Task(1)));
    }
  }

  private void unmount() throws IOException {
    Files.delete(folder.resolve("disk/sh"));
  }

  private Service flag() {
    String flag = folder.resolve("flag").toString();
    return commands("touch " + flag, "rm " + flag, "test -e " + flag + " || exit 7");
  }

  private static Service commands(String start, String stop, String monitor) {
    return Plans.service("web", new ServiceType.Command(sh(start), sh(stop), sh(monitor)));
  }

  private static List<String> sh(String script) {
    return List.of("/bin/sh", "-c", script);
  }
}
