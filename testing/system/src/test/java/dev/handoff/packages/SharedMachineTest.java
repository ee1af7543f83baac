package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.beacon.Plans;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Role;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the beacon with small units while operators and other programs use systemd. */
class SharedMachineTest extends SingleNodeCase {

  @BeforeAll
  void boots() throws Exception {
    install("");
  }

  private Service define(String name, String lines) throws Exception {
    node.write(
        "/usr/lib/systemd/system/" + name + ".service",
        "[Install]\nWantedBy=multi-user.target\n[Service]\nExecStart=sleep infinity\n"
            + lines
            + "\n");
    node.sh("systemctl daemon-reload");
    return unit(name);
  }

  private void dropIn(String unit, String name, String text) throws Exception {
    node.write("/etc/systemd/system/%s.service.d/%s.conf".formatted(unit, name), text + "\n");
    node.sh("systemctl daemon-reload");
  }

  @ParameterizedTest
  @ValueSource(strings = {"restart", "try-restart", "kill --kill-who=main"})
  void aRestartOfTheBeaconLeavesServicesRunning(String verb) throws Exception {
    serve(define("plain", ""));
    String service = node.show("plain", "MainPID");
    String beacon = node.show(BEACON, "InvocationID");

    node.sh("systemctl " + verb + " " + BEACON);

    node.await("another beacon", () -> !node.show(BEACON, "InvocationID").equals(beacon));
    await(Progress.ACTIVE);
    assertEquals(service, node.show("plain", "MainPID"));
    assertFalse(hasLeft());
  }

  @Test
  void aStopOfTheBeaconStopsAndReleasesItsUnits() throws Exception {
    serve(define("plain", ""));

    node.sh("systemctl stop " + BEACON);

    assertLeftCleanly(cloud.beats().getLast());
    assertEquals("", node.show("plain", "DropInPaths"));
  }

  @Test
  void aKilledBeaconReturnsWhileAUnitIsStillStarting() throws Exception {
    becomeBackup(define("slow", "ExecStartPre=sh -c 'until [ -e /run/go ]; do sleep 0.1; done'"));
    order(Role.ACTIVE);
    node.await("the start", () -> node.show("slow", "ActiveState").equals("activating"));
    String run = node.show("slow", "InvocationID");

    node.sh("kill -9 " + node.show(BEACON, "MainPID"));

    await(Progress.STARTING);
    await(Progress.STARTING);
    node.sh("touch /run/go");
    await(Progress.ACTIVE);
    assertEquals(run, node.show("slow", "InvocationID"));
  }

  @Test
  void aBackupStopsAUnitThatIsStillStarting() throws Exception {
    Service late = define("late", "ExecStartPre=sleep 60");
    node.sh("systemctl start --no-block late");

    becomeBackup(late);

    assertFalse(node.isPopulated("late.service"));
  }

  @Test
  void aStopWaitsForThePartsOfAUnit() throws Exception {
    serve(wrapperOf("slow-part", "ExecStop=sleep 4"));

    order(Role.BACKUP);
    await(Progress.BACKUP);

    assertFalse(node.isPopulated("slow-part.service"));
  }

  @Test
  void aStopEndsWhatTriggersHaveStarted() throws Exception {
    serve(triggers());
    startTheTriggeredUnits();

    order(Role.BACKUP);
    await(Progress.BACKUP);

    assertEquals("kept.service", triggeredUnits());
  }

  @Test
  void theEndOfTheLeaseKillsWhatTriggersHaveStarted() throws Exception {
    serveWithSelfFencing(triggers());
    startTheTriggeredUnits();

    loseTheBeacon();

    node.await("the timer's end", () -> !node.isPopulated(BEACON + ".service"));
    node.await("the kill", () -> triggeredUnits().equals("kept.service"));
  }

  @Test
  void aBackupStopsTheJobOfAStoppedTimer() throws Exception {
    node.write("/usr/lib/systemd/system/stray.timer", "[Timer]\nOnActiveSec=1h\n");
    define("stray", "");
    becomeBackup(unit("stray.timer"));
    overrideTheBlock("stray.service");

    node.sh("systemctl start stray");

    awaitDetail("was started outside the cluster");
    await(Progress.BACKUP);
    assertFalse(node.isPopulated("stray.service"));
  }

  /**
   * Defines a timer whose job runs, a path whose job waits for another unit, a socket with an
   * instance for each connection, and a timer whose service the spec runs everywhere.
   */
  private Service[] triggers() throws Exception {
    String folder = "/usr/lib/systemd/system/";
    String job = "[Service]\nType=oneshot\nExecStart=sleep infinity\n";
    node.write(
        folder + "nightly.timer",
        "[Timer]\nOnActiveSec=0\nAccuracySec=1ms\nUnit=a\\x2djob.service\n");
    node.write(folder + "a\\x2djob.service", job);
    node.write(folder + "spool.path", "[Path]\nPathExists=/run\n");
    node.write(
        folder + "spool.service", job + "[Unit]\nWants=endless.service\nAfter=endless.service\n");
    node.write(folder + "endless.service", job);
    node.write(folder + "each.socket", "[Socket]\nListenStream=127.0.0.1:7001\nAccept=yes\n");
    node.write(folder + "each@.service", "[Service]\nExecStart=sleep infinity\n");
    node.write(folder + "hourly.timer", "[Timer]\nOnActiveSec=1h\nUnit=kept.service\n");
    Service own = define("kept", "");
    Service kept =
        new Service(
            own.name(),
            own.kind(),
            own.monitors(),
            own.startTimeout(),
            own.stopTimeout(),
            Service.Runs.EVERYWHERE,
            null,
            List.of());
    return new Service[] {
      unit("hourly.timer"), kept, unit("nightly.timer"), unit("spool.path"), unit("each.socket")
    };
  }

  private void startTheTriggeredUnits() throws Exception {
    node.sh(
        "bash -c 'exec 3<>/dev/tcp/127.0.0.1/7001; until systemctl -q is-active each@*; do sleep 0.1; done'");
    node.await("four units", () -> triggeredUnits().lines().count() == 4);
    node.sh("systemctl daemon-reload");
  }

  /** Returns those units of {@link #triggers} that run or have a job, one on each line. */
  private String triggeredUnits() throws Exception {
    return node.sh(
        "systemctl list-units --plain --no-legend --full 'a*job.service' spool.service 'each@*' kept.service"
            + " | awk '$3 != \"failed\" { print $1 }'");
  }

  @Test
  void aStopKillsWhatAUnitLeavesBehind() throws Exception {
    serve(
        define(
            "jobs", "KillMode=process\nExecStart=\nExecStart=sh -c 'sleep 999 & exec sleep 998'"));
    awaitDetail("KillMode=process leaves processes");

    order(Role.BACKUP);
    await(Progress.BACKUP);

    assertFalse(node.isPopulated("jobs.service"));
    assertEquals(0, failures());
  }

  @Test
  void aBackupKillsWhatAnEarlierStopHasLeftBehind() throws Exception {
    Service left = define("left", "KillMode=none");
    node.sh("systemctl start left; systemctl stop left");

    becomeBackup(left);

    assertFalse(node.isPopulated("left.service"));
  }

  @Test
  void aUnitCannotRefuseTheClustersStarts() throws Exception {
    becomeBackup(
        define(
            "limited",
            "[Unit]\nStartLimitIntervalSec=1h\nStartLimitBurst=1\nRefuseManualStart=yes"));
    node.await("the drop-in", () -> !node.show("limited", "DropInPaths").isEmpty());
    order(Role.ACTIVE);
    await(Progress.ACTIVE);

    crash("limited");

    assertEquals(1, failures());
  }

  @Test
  void theEndOfTheLeaseKillsThePartsOfAUnit() throws Exception {
    serveUntilTheBeaconIsLost(
        wrapperOf("hung-part", "ExecStop=sleep infinity\nTimeoutStopSec=infinity"));

    // systemd may run ExecStop after the kill, so the control group need not become empty.
    node.await("the kill", () -> node.show("hung-part", "MainPID").equals("0"));
  }

  @Test
  void aSocketStartsNoUnitAfterTheEndOfTheLease() throws Exception {
    node.write("/usr/lib/systemd/system/asked.socket", "[Socket]\nListenStream=127.0.0.1:7000\n");
    Service asked = define("asked", "");
    node.sh("systemctl start asked.socket");
    serveUntilTheBeaconIsLost(asked);
    node.await("the kill", () -> !node.isPopulated("asked.service"));
    node.await("the timer's end", () -> !node.isPopulated(BEACON + ".service"));

    node.sh("bash -c ': >/dev/tcp/127.0.0.1/7000'");

    node.await("an answer", () -> !node.show("asked.socket", "SubState").equals("listening"));
    assertFalse(node.isPopulated("asked.service"));
  }

  @Test
  void theLeaseEndsWhileTheBeaconsWholeUnitIsPaused() throws Exception {
    serveWithSelfFencing(define("plain", ""));

    node.sh("systemctl kill --signal=STOP " + BEACON);
    // The watchdog must not end the pause. The store is there, so a new beacon would serve on.
    dropIn(BEACON, "no-restart", "[Service]\nRestart=no");

    try {
      node.await("the kill", () -> !node.isPopulated("plain.service"));
    } finally {
      node.sh("systemctl kill --signal=KILL %1$s; systemctl revert %1$s".formatted(BEACON));
    }
  }

  /** Defines a unit that only groups another one, as postgresql.service does on Debian. */
  private Service wrapperOf(String part, String lines) throws Exception {
    String whole = part + "-wrapper";
    node.write(
        "/usr/lib/systemd/system/" + whole + ".service",
        "[Unit]\nWants=%s.service\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=true\n"
            .formatted(part));
    define(part, lines + "\n[Unit]\nPartOf=%1$s.service\nBefore=%1$s.service".formatted(whole));
    return unit(whole);
  }

  /** Serves with self-fencing. Then the beacon restarts with a mistake in its configuration. */
  private void serveUntilTheBeaconIsLost(Service service) throws Exception {
    serveWithSelfFencing(service);
    loseTheBeacon();
  }

  private void loseTheBeacon() throws Exception {
    node.sh("echo mistake >>%s; systemctl restart %s || :".formatted(LiveBeacon.CONFIG, BEACON));
  }

  private void serveWithSelfFencing(Service... services) throws Exception {
    cloud.plan(
        Plans.of(
            "1",
            BeatSpec.withoutLink(Duration.ofSeconds(1), Duration.ofSeconds(12)),
            new SelfFencing(Duration.ofSeconds(8), SelfFencing.Action.STOP),
            List.of(Plans.group("front", 3, services))));
    join(Role.ACTIVE);
    await(Progress.ACTIVE);
    String unit = ((ServiceType.Systemd) services[0].kind()).unit();
    node.await("the drop-in", () -> !node.show(unit, "DropInPaths").isEmpty());
  }

  @Test
  void aBackupSkipsAStartByHand() throws Exception {
    becomeBackup(define("manual", ""));
    node.await("the drop-in", () -> !node.show("manual", "DropInPaths").isEmpty());

    node.sh("systemctl start manual");

    assertEquals("inactive", node.show("manual", "ActiveState"));
  }

  @Test
  void backupStopsAndReportsUnitThatStartsAnyway() throws Exception {
    becomeBackup(define("forced", ""), define("plain", ""));
    dropIn("forced", "zzz", "[Unit]\nConditionPathExists=");

    node.sh("systemctl start forced");

    awaitDetail("was started outside the cluster");
    await(Progress.BACKUP);
    assertEquals("inactive", node.show("forced", "ActiveState"));
  }

  @Test
  void theDropInWinsOverSystemctlEdit() throws Exception {
    serve(define("edited", ""));
    dropIn("edited", "override", "[Service]\nRestart=always\nRestartSec=0");

    crash("edited");

    assertEquals("no", node.show("edited", "Restart"));
  }

  @Test
  void aCrashIsCountedAlthoughAnotherDropInWins() throws Exception {
    serve(define("eager", ""));
    dropIn("eager", "zzz", "[Service]\nRestart=always\nRestartSec=0");

    crash("eager");

    assertEquals(1, failures());
    assertCheckPrints("remove it from /etc/systemd/system/eager.service.d/zzz.conf");
  }

  @Test
  void theDropInReturnsAfterSystemctlRevert() throws Exception {
    serve(define("reverted", "Restart=always"));

    node.sh("systemctl revert reverted");

    node.await("Restart=no", () -> node.show("reverted", "Restart").equals("no"));
  }

  @Test
  void aRestartOfAUnitByHandIsNoFailure() throws Exception {
    serve(define("app", "ExecStartPre=sleep 2"));

    node.sh("systemctl restart app");

    await(Progress.ACTIVE);
    assertEquals(0, failures());
  }

  @Test
  void aShutdownKeepsTheOrderWithAMountAndAUnitAfterMultiUser() throws Exception {
    node.write(
        "/etc/systemd/system/srv.mount",
        "[Mount]\nWhat=tmpfs\nWhere=/srv\nType=tmpfs\nOptions=_netdev\n");
    String stop = "ExecStop=sh -c 'sleep 1; mountpoint /srv >/root/seen'";
    serve(unit("srv.mount"), define("last", stop + "\n[Unit]\nAfter=multi-user.target"));
    node.sh("systemctl enable last");

    assertLeftCleanly(reboot());

    assertEquals("/srv is a mountpoint", node.sh("cat /root/seen"));
    assertEquals("0", node.show("last", "ExecMainPID"));
  }

  @Test
  void reportsWhyAStopCommandFailed() throws Exception {
    List<String> stop = List.of("sh", "-c", "echo the disk is busy; exit 1");

    begin(
        Role.BACKUP,
        service("disk", new ServiceType.Command(List.of("true"), stop, List.of("true"))));

    awaitDetail("the disk is busy");
  }

  @Test
  void aProcessRunsOnceAfterACrashOnAReadOnlyDisk() throws Exception {
    serve(service("web", new ServiceType.Supervised(List.of("sleep", "777"), Map.of(), null)));
    String find = "grep -lax '.*/sleep.777.' /proc/[0-9]*/cmdline 2>/dev/null || :";
    node.sh("mount --bind -o ro /var/lib/handoff /var/lib/handoff");
    try {
      node.sh("kill -9 $(cut -d' ' -f1 /var/lib/handoff/services/web.pid)");
      cloud.await("a failure", _ -> failures() == 1);
      await(Progress.ACTIVE);
      node.sh("systemctl restart " + BEACON);
      await(Progress.ACTIVE);

      assertEquals(1, node.sh(find).lines().count());
    } finally {
      node.sh("umount -l /var/lib/handoff");
    }
  }

  @Test
  void aBackupReportsAMissingUnitUntilItIsInstalled() throws Exception {
    becomeBackup(unit("absent"));
    assertEquals(
        "unit absent is not installed", cloud.beats().getLast().resources().getFirst().obstacle());

    define("absent", "");

    cloud.await(
        "no obstacle", _ -> cloud.beats().getLast().resources().getFirst().obstacle() == null);
  }

  @Test
  void aUnitThatIsBoundToAFailedOneDoesNotCountAsFailed() throws Exception {
    serve(
        define("base", "ExecStopPost=sleep 2"),
        define("bound", "[Unit]\nBindsTo=base.service\nAfter=base.service"));

    crash("base");

    assertEquals(Map.of("base", 1L, "bound", 0L), failuresByService());
  }
}
