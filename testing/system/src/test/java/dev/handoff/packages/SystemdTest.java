package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Beat;
import dev.handoff.events.ResourceReport;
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
  void isNotRestartedOnInvalidConfiguration() throws Exception {
    systemctl("start", UNIT);

    assertEquals("failed", systemctl("is-active", UNIT));
    assertEquals("0", systemctl("show", "--property=NRestarts", "--value", UNIT));
  }

  @Test
  @Order(3)
  void startsAndServes() throws Exception {
    beacon.start();

    assertEquals("active", systemctl("is-active", UNIT));
    assertEquals("active", systemctl("is-active", "app.service"));
  }

  @Test
  @Order(4)
  void restartsAfterKillAndKeepsServicesRunning() throws Exception {
    LiveBeacon.Before before = beacon.beforeUpgrade();

    Result killed = machine.run("systemctl", "kill", "--signal=SIGKILL", "--kill-who=main", UNIT);

    beacon.assertReplacedWithSameService(before, killed);
  }

  @Test
  @Order(5)
  void watchdogRestartsPausedBeacon() throws Exception {
    LiveBeacon.Before before = beacon.beforeUpgrade();

    Result frozen = machine.run("systemctl", "kill", "--signal=SIGSTOP", "--kill-who=main", UNIT);

    beacon.assertReplacedWithSameService(before, frozen);
  }

  @Test
  @Order(6)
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
  @Order(7)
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
