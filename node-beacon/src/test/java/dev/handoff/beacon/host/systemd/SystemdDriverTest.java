package dev.handoff.beacon.host.systemd;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.host.driver.Advice;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.state.UnitAliases;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Against a stand-in for systemctl that answers as the real one does. */
class SystemdDriverTest {

  private static final Service HTTPD = Plans.service("web", new ServiceType.Systemd("httpd"));

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"active", "reloading", "refreshing"})
  void activeUnitCountsAsRunning(String state) throws Exception {
    SystemdDriver driver = systemctl("echo ActiveState=" + state);

    assertEquals(TaskResult.OK, driver.check(HTTPD, new Task(1)));
    assertEquals(new InspectionResult.Runs(null), driver.inspect(HTTPD, new Task(2)));
  }

  @ParameterizedTest
  @CsvSource({
    "inactive,true,RESTART",
    "failed,true,RESTART",
    "activating,false,AWAIT_START",
    "deactivating,false,RESTART"
  })
  void otherStatesCountAsFailed(String state, boolean down, TaskResult.Recovery recovery)
      throws Exception {
    SystemdDriver driver = systemctl("echo ActiveState=" + state);

    assertEquals(
        new TaskResult.Failed("unit is " + state, recovery), driver.check(HTTPD, new Task(1)));
    assertEquals(
        down ? InspectionResult.IsStopped.withoutFindings() : new InspectionResult.InTransition(),
        driver.inspect(HTTPD, new Task(2)));
  }

  @Test
  void theAgeOfAUnitCountsFromTheBeginningOfItsStart() {
    var unit =
        UnitProperties.parse(
            "InactiveExitTimestampMonotonic=2000000|ActiveEnterTimestampMonotonic=5000000");

    assertEquals(Duration.ofSeconds(7), unit.age(Duration.ofSeconds(9).toNanos()));
  }

  @Test
  void reportsHowLastRunEnded() throws Exception {
    SystemdDriver driver =
        systemctl(
            "case $1 in show) printf 'ActiveState=failed\\nResult=signal\\nExecMainCode=2\\nExecMainStatus=9\\n';;"
                + " *) echo failed; exit 3;; esac");

    assertEquals(
        TaskResult.Failed.of(
            "unit is failed, result signal, its main process was killed by SIGKILL"),
        driver.check(HTTPD, new Task(1)));
  }

  @Test
  void rechecksAtTheSameMomentShareACall() throws Exception {
    SystemdDriver driver =
        systemctl(
            "echo >> "
                + folder
                + "/calls; shift 4; for u; do printf 'ActiveState=inactive\\n\\n'; done; echo ActiveState=inactive");
    List<Callable<InspectionResult>> rechecks = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      Service unit = Plans.service("s" + i, new ServiceType.Systemd("u" + i));
      rechecks.add(() -> driver.recheck(unit, new Task(1)));
    }

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<InspectionResult> found : threads.invokeAll(rechecks)) {
        assertEquals(InspectionResult.IsStopped.withoutFindings(), found.get());
      }
    }

    // One call, unless this test itself is held up.
    assertTrue(Files.readAllLines(folder.resolve("calls")).size() < 10);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reportsWatchedUnitGoingDown(boolean started) throws Exception {
    Process main = new ProcessBuilder("sleep", "1000").start();
    LinkedBlockingQueue<Long> reported = new LinkedBlockingQueue<>();
    SystemdDriver driver = unitOf(main, reported::add);

    if (started) {
      driver.start(HTTPD, new Task(7));
    } else {
      driver.inspect(HTTPD, new Task(7));
    }
    main.destroyForcibly();

    assertEquals(7, reported.take());
  }

  @Test
  void doesNotReportItsOwnStop() throws Exception {
    Process main = new ProcessBuilder("sleep", "1000").start();
    LinkedBlockingQueue<Long> reported = new LinkedBlockingQueue<>();
    SystemdDriver driver = unitOf(main, reported::add);
    driver.start(HTTPD, new Task(7));

    driver.stop(HTTPD, new Task(8));
    main.destroyForcibly().waitFor();

    await().during(UnitWatch.POLL_INTERVAL.multipliedBy(4)).until(reported::isEmpty);
  }

  /** Active as long as its main process lives. */
  private SystemdDriver unitOf(Process main, LongConsumer down) throws IOException {
    String script =
        """
        if kill -0 %1$d 2>/dev/null; then state=active; pid=%1$d; else state=failed; pid=0; fi
        case $1 in
          show) echo MainPID=$pid; echo ActiveState=$state;;

        esac
        """
            .formatted(main.pid());
    systemctl(script);
    return new SystemdDriver(
        folder.resolve("systemctl").toString(), units(), aliases(), down, _ -> {});
  }

  @Test
  void aMemberThatCannotBeQueriedIsNotTakenForStopped() throws Exception {
    SystemdDriver driver =
        systemctl(
            """
            case $1$4 in
              showhttpd*) printf 'ActiveState=inactive\\nConsistsOf=part.service\\n';;
              show*) echo Connection timed out; exit 1;;
            esac
            """);

    assertEquals(
        new InspectionResult.Unclear("systemctl show exited with 1: Connection timed out"),
        driver.recheck(HTTPD, new Task(1)));
    assertEquals(
        TaskResult.Failed.of("systemctl show exited with 1: Connection timed out"),
        driver.stop(HTTPD, new Task(2)));
  }

  @ParameterizedTest
  @CsvSource({"activating, true", "active, true", "failed, false"})
  void theUnitsStateDecidesIfAStartLosesItsConnectionToSystemd(String state, boolean started)
      throws Exception {
    SystemdDriver driver = interruptedOnce(state);

    assertEquals(started, driver.start(HTTPD, new Task(1)) instanceof TaskResult.Ok);
    driver.stop(HTTPD, new Task(2));
  }

  @Test
  void aFailedStartThatASocketBeginsAgainIsAFailure() throws Exception {
    Path flag = Files.createDirectories(folder.resolve("handoff/failed")).resolve("httpd.service");
    SystemdDriver driver =
        systemctl(
            "case $1 in show) echo ActiveState=activating;; *) [ -e %1$s ] || { touch %1$s; exit 1; };; esac"
                .formatted(flag));

    assertEquals(TaskResult.Failed.of("exited with 1"), driver.start(HTTPD, new Task(1)));
  }

  @Test
  void aStopThatLosesItsConnectionToSystemdWaitsAgain() throws Exception {
    assertEquals(TaskResult.OK, interruptedOnce("deactivating").stop(HTTPD, new Task(1)));
  }

  @Test
  void aStopFailsIfTheUnitStaysActive() throws Exception {
    assertInstanceOf(TaskResult.Failed.class, interruptedOnce("active").stop(HTTPD, new Task(1)));
  }

  /** The first start or stop fails, and so does the query that follows it. */
  private SystemdDriver interruptedOnce(String state) throws IOException {
    return systemctl(
        """
        cd %s
        case $1 in
          show) [ -e refuses ] && rm refuses && exit 1; echo ActiveState=%s;;
          *) [ -e interrupted ] || { touch interrupted refuses; exit 1; };;
        esac
        """
            .formatted(folder, state));
  }

  @Test
  void missingBusIsUnknown() throws Exception {
    SystemdDriver driver = systemctl("echo Failed to connect to bus >&2; exit 1");

    assertEquals(
        new TaskResult.Unknown("systemctl show exited with 1: Failed to connect to bus"),
        driver.check(HTTPD, new Task(1)));
    assertInstanceOf(InspectionResult.Unclear.class, driver.inspect(HTTPD, new Task(2)));
  }

  @Test
  void missingSystemctlIsUnknown() throws Exception {
    SystemdDriver driver =
        new SystemdDriver("/no/such/systemctl", units(), aliases(), task -> {}, _ -> {});

    assertInstanceOf(TaskResult.Unknown.class, driver.check(HTTPD, new Task(1)));
  }

  @Test
  void startsAndStopsTheUnit() throws Exception {
    // The unit watch only reads.
    SystemdDriver driver = systemctl("test $1 = show || echo \"$*\" >> " + folder + "/calls");

    assertEquals(TaskResult.OK, driver.start(HTTPD, new Task(1)));
    assertEquals(TaskResult.OK, driver.stop(HTTPD, new Task(2)));

    assertEquals("start -- httpd\nstop -- httpd\n", Files.readString(folder.resolve("calls")));
  }

  @Test
  void reportsWhyStartFailed() throws Exception {
    SystemdDriver driver =
        systemctl("test $1 = show || { echo Unit httpd.service not found. >&2; exit 5; }");

    assertEquals(
        TaskResult.Failed.of("exited with 5: Unit httpd.service not found."),
        driver.start(HTTPD, new Task(1)));
  }

  @Test
  void killsTheUnitWhenAStopIsForced() throws Exception {
    SystemdDriver driver =
        systemctl(
            "case $1 in kill) echo \"$*\" > %1$s/killed;; *) while ! test -e %1$s/killed; do sleep 0.02; done;; esac"
                .formatted(folder));
    Task task = new Task(1);
    task.kill();

    assertEquals(TaskResult.OK, driver.stop(HTTPD, task));

    assertEquals("kill --signal=SIGKILL -- httpd\n", Files.readString(folder.resolve("killed")));
  }

  @Test
  void marksManagedUnitsOnce() throws Exception {
    SystemdDriver driver = systemctl("test $1 = show || echo \"$*\" >> " + folder + "/calls");

    assertNull(driver.manageUnits(Map.of("httpd", ClusterUnits.Use.EXCLUSIVE)));
    assertNull(driver.manageUnits(Map.of("httpd", ClusterUnits.Use.EXCLUSIVE)));

    assertEquals("daemon-reload\n", Files.readString(folder.resolve("calls")));
  }

  @Test
  void theBackupCheckBlocksAMemberThatWasAddedLater() throws Exception {
    Path parts = Files.createFile(folder.resolve("parts"));
    SystemdDriver driver =
        systemctl("echo ActiveState=active; case $4 in httpd*) cat %s;; esac".formatted(parts));
    driver.manageUnits(Map.of("httpd", ClusterUnits.Use.EXCLUSIVE));
    Files.writeString(parts, "ConsistsOf=part.service\n");

    driver.findInstallationProblem(HTTPD, new Task(1));

    await().until(() -> Files.exists(dropInOf("part.service")));
  }

  @Test
  void aMemberStaysBlockedWhileSystemdDoesNotAnswer() throws Exception {
    SystemdDriver driver =
        systemctl(
            "echo ActiveState=inactive; case $4 in httpd*) echo ConsistsOf=part.service;; esac");
    driver.manageUnits(Map.of("httpd", ClusterUnits.Use.EXCLUSIVE));
    systemctl("exit 1");

    driver.manageUnits(Map.of("httpd", ClusterUnits.Use.EXCLUSIVE));

    assertTrue(Files.exists(dropInOf("part.service")));
  }

  private Path dropInOf(String unit) {
    return folder.resolve("systemd/system").resolve(unit + ".d", ClusterUnits.DROP_IN_NAME);
  }

  @Test
  void doesNotAdviseDisablingAUnitThatAGeneratorEnables() throws Exception {
    SystemdDriver driver =
        systemctl(
            "printf 'ActiveState=inactive\\nUnitFileState=enabled-runtime\\nWantedBy=all.service\\n'");

    assertEquals(
        List.of(
            Advice.warning(
                "unit starts with all.service, even after 'systemctl disable httpd': make sure that no boot starts that")),
        driver.checkSetup(HTTPD, new Task(1)));
  }

  @Test
  void reportsWhyMarkingFailed() throws Exception {
    SystemdDriver driver = systemctl("echo Access denied >&2; exit 1");

    assertEquals(
        "systemctl daemon-reload exited with 1: Access denied",
        driver.manageUnits(Map.of("httpd", ClusterUnits.Use.EXCLUSIVE)));
  }

  @Test
  void releasesUnitBeforeFinalStop() throws Exception {
    SystemdDriver driver = systemctl("test $1 = show || echo \"$*\" >> " + folder + "/calls");
    driver.manageUnits(Map.of("httpd", ClusterUnits.Use.EXCLUSIVE));

    driver.prepareForShutdown();
    driver.stop(HTTPD, new Task(1));

    assertEquals(
        "daemon-reload\ndaemon-reload\nstop -- httpd\n", Files.readString(folder.resolve("calls")));
  }

  @Test
  void stopsTheUnitAndWarnsIfSystemdRefusesToReload() throws Exception {
    SystemdDriver driver =
        systemctl(
            "case $1 in daemon-reload) echo No space; exit 1;; stop) touch "
                + folder
                + "/stopped;; esac");
    driver.manageUnits(Map.of("httpd", ClusterUnits.Use.EXCLUSIVE));
    driver.prepareForShutdown();

    assertEquals(
        new TaskResult.Ok(
            "stopped, but its drop-in could not be updated: systemctl daemon-reload exited with 1: No space"),
        driver.stop(HTTPD, new Task(1)));
    assertTrue(Files.exists(folder.resolve("stopped")));
  }

  @Test
  void aStopWaitsUntilSystemdHasLoadedTheDropIns() throws Exception {
    Path calls = folder.resolve("calls");
    SystemdDriver driver =
        systemctl(
            "case $1 in daemon-reload) : >%1$s; sleep 0.5; echo loaded >>%1$s;; stop) echo stop >>%1$s;; esac"
                .formatted(calls));
    Task.runInBackground(() -> driver.manageUnits(Map.of("httpd", ClusterUnits.Use.EXCLUSIVE)));
    await().pollInterval(Duration.ofMillis(10)).until(() -> Files.exists(calls));

    driver.stop(HTTPD, new Task(1));

    assertEquals("loaded\nstop\n", Files.readString(calls));
  }

  @Test
  void followsAnAliasToAnotherUnitOnlyOnceTheFormerHasStopped() throws Exception {
    SystemdDriver driver =
        systemctl(
            """
            cd %s
            case $4 in httpd) id=$(cat alias);; *) id=$4;; esac
            case $1 in
              show) echo Id=$id; [ -e "$id" ] && echo ActiveState=active || echo ActiveState=inactive;;
              start) touch $3;;
              stop) rm $3;;
            esac
            """
                .formatted(folder));
    Files.writeString(folder.resolve("alias"), "old.service");
    driver.inspect(HTTPD, new Task(1));
    driver.start(HTTPD, new Task(2));
    Files.writeString(folder.resolve("alias"), "new.service");

    assertInstanceOf(InspectionResult.Runs.class, driver.inspect(HTTPD, new Task(3)));
    driver.stop(HTTPD, new Task(4));
    driver.inspect(HTTPD, new Task(5));
    driver.start(HTTPD, new Task(6));

    assertFalse(Files.exists(folder.resolve("old.service")));
    assertTrue(Files.exists(folder.resolve("new.service")));
  }

  private UnitAliases aliases() {
    return new UnitAliases(folder.resolve("aliases"), false);
  }

  private ClusterUnits units() throws IOException {
    Files.createDirectories(folder.resolve("systemd/system"));
    return new ClusterUnits(folder, Map.of("NOTIFY_SOCKET", "/run/systemd/notify"));
  }

  private SystemdDriver systemctl(String script) throws IOException {
    Path file = folder.resolve("systemctl");
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    return new SystemdDriver(file.toString(), units(), aliases(), task -> {}, _ -> {});
  }
}
