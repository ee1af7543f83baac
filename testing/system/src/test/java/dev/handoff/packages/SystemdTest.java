package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Beat;
import dev.handoff.events.ResourceReport;
import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.BootedDebian;
import dev.handoff.testbed.Built;
import dev.handoff.testing.Program.Result;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests the installed beacon and two of its services under a real systemd. Each test builds on the
 * previous one.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP})
class SystemdTest {

  private static final String UNIT = "handoff-beacon.service";

  /** A unit that restarts on failure, like haproxy's. It records when it stops. */
  private static final String SERVICE =
      """
      [Service]
      ExecStart=/bin/sleep infinity
      ExecStop=/bin/sleep %s
      ExecStopPost=/bin/sh -c 'echo %%N >>/root/stopped'
      Restart=always
      [Install]
      WantedBy=multi-user.target
      """;

  private BootedDebian machine;
  private LiveBeacon beacon;

  @BeforeAll
  void boots() throws Exception {
    machine = BootedDebian.boot("systemd-tree");
    Files.writeString(machine.file("/etc/systemd/system/db.service"), SERVICE.formatted("0"));
    Files.writeString(machine.file("/etc/systemd/system/app.service"), SERVICE.formatted("1"));
    machine.run("systemctl", "daemon-reload").orFail();
    beacon = new LiveBeacon(machine, "db", "app");
  }

  @AfterAll
  void cutsThePower() throws Exception {
    if (beacon != null) {
      beacon.close();
    }
    if (machine != null) {
      machine.close();
    }
  }

  @Test
  @Order(1)
  void isEnabledByItsInstallationAndNotYetStarted() throws Exception {
    machine.run("dpkg", "-i", machine.tree().copyPackage(Built.only("deb"))).orFail();

    assertEquals("enabled", systemctl("is-enabled", UNIT));
    assertEquals("inactive", systemctl("is-active", UNIT));
  }

  @Test
  @Order(2)
  void getsACpuWeightOnAKernelWithoutRealTimeGroups() throws Exception {
    sh(
        """
        echo '# CONFIG_RT_GROUP_SCHED is not set' >/boot/config-$(uname -r)
        [ ! -e /proc/config.gz ] || mount --bind /boot/config-$(uname -r) /proc/config.gz
        """);

    assertEquals("100", weightAfterReload());
  }

  @Test
  @Order(3)
  void theManualsCommandMasksTheCpuWeight() throws Exception {
    sh(Excerpt.CPU_WEIGHT_OFF.text().replace("sudo ", ""));

    assertEquals("[not set]", weightAfterReload());
  }

  @Test
  @Order(4)
  void theManualsCommandTurnsTheCpuWeightOn() throws Exception {
    sh(Excerpt.CPU_WEIGHT_ON.text().replace("sudo ", ""));

    assertEquals("100", weightAfterReload());
  }

  private String weightAfterReload() throws IOException, InterruptedException {
    return sh("systemctl daemon-reload; systemctl show --property=CPUWeight --value " + UNIT);
  }

  /** A stand-in for the JVM reports where it runs, and then dies as if memory had run out. */
  @Test
  @Order(5)
  void theClassArchiveIsTheKernelsFirstVictimAndTakesNoInstallerWithIt() throws Exception {
    String output =
        sh(
            """
            mkdir -p /root/copy/runtime/bin
            cd /usr/lib/handoff-beacon
            cp create-class-archive find-java class-path /root/copy
            printf '#!/bin/sh\\ncat /proc/self/oom_score_adj /proc/self/cgroup\\nkill -9 $$\\n' |
              install /dev/stdin /root/copy/runtime/bin/java
            systemd-run --unit=installer --quiet --pipe /root/copy/create-class-archive 2>&1 | cat
            """);

    assertTrue(output.startsWith("1000\n"), output);
    assertFalse(output.contains("installer.service"), output);
    assertTrue(output.contains("The beacon works without it"), output);
  }

  @Test
  @Order(6)
  void isNotRestartedOnInvalidConfiguration() throws Exception {
    systemctl("start", UNIT);

    assertEquals("failed", systemctl("is-active", UNIT));
    assertEquals("0", systemctl("show", "--property=NRestarts", "--value", UNIT));
  }

  @Test
  @Order(7)
  void startsAndServes() throws Exception {
    beacon.start();

    assertEquals("active", systemctl("is-active", UNIT));
    assertEquals("active", systemctl("is-active", "app.service"));
  }

  @Test
  @Order(8)
  void restartsAfterKillAndKeepsServicesRunning() throws Exception {
    LiveBeacon.Before before = beacon.beforeUpgrade();

    Result killed = machine.run("systemctl", "kill", "--signal=SIGKILL", "--kill-who=main", UNIT);

    beacon.assertReplacedWithSameService(before, killed);
  }

  @Test
  @Order(9)
  void watchdogRestartsPausedBeacon() throws Exception {
    LiveBeacon.Before before = beacon.beforeUpgrade();

    Result frozen = machine.run("systemctl", "kill", "--signal=SIGSTOP", "--kill-who=main", UNIT);

    beacon.assertReplacedWithSameService(before, frozen);
  }

  @Test
  @Order(10)
  void countsTheFailureOfAUnitThatSystemdWouldHaveRestarted() throws Exception {
    String before = systemctl("show", "--property=MainPID", "--value", "app.service");

    systemctl("kill", "--signal=SIGKILL", "app.service");

    beacon.await(
        "a failure that is mended", beat -> failures(beat) == 1 && LiveBeacon.isActive(beat));
    assertNotEquals(before, systemctl("show", "--property=MainPID", "--value", "app.service"));
  }

  private static long failures(Beat beat) {
    return beat.resource("app").map(ResourceReport::failures).orElse(0L);
  }

  @Test
  @Order(11)
  void locksItsOwnMemoryAndNotThatOfItsServices() throws Exception {
    assertNotEquals("0", lockedKilobytes(beacon.pid()));
    assertEquals("0", lockedKilobytes(beacon.service()));
  }

  @Test
  @Order(12)
  void runsWhereItMayNotLockItsMemory() throws Exception {
    LiveBeacon.Before before = beacon.beforeUpgrade();
    sh(
        """
        mkdir -p /run/systemd/system/handoff-beacon.service.d
        cd /run/systemd/system/handoff-beacon.service.d
        printf '[Service]\\nCapabilityBoundingSet=~CAP_IPC_LOCK\\nLimitMEMLOCK=64K\\n' >no-lock.conf
        systemctl daemon-reload
        """);

    Result restarted = machine.run("systemctl", "restart", UNIT);

    beacon.assertReplacedWithSameService(before, restarted);
    assertEquals("0", lockedKilobytes(beacon.pid()));
  }

  private String lockedKilobytes(long pid) throws IOException, InterruptedException {
    return sh("awk '/^VmLck/ { print $2 }' /proc/" + pid + "/status");
  }

  private String sh(String script) throws IOException, InterruptedException {
    return machine.run("sh", "-ec", script).orFail().output().strip();
  }

  @Test
  @Order(13)
  void stopsServicesInOrderAndLeavesOnShutdown() throws Exception {
    Files.deleteIfExists(machine.file("/root/stopped"));

    machine.powerOff();

    assertEquals("app\ndb\n", Files.readString(machine.file("/root/stopped")));
    Beat last = beacon.last();
    assertTrue(last.leaving() && last.urgent(), last::toString);
    assertFalse(LiveBeacon.isActive(last), last::toString);
  }

  private String systemctl(String... args) throws IOException, InterruptedException {
    String[] command = new String[args.length + 1];
    command[0] = "systemctl";
    System.arraycopy(args, 0, command, 1, args.length);
    return machine.run(command).output().strip();
  }
}
