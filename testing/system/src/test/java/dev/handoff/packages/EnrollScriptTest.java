package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Beat;
import dev.handoff.testbed.BootedDebian;
import dev.handoff.testbed.Built;
import dev.handoff.testing.Program.Result;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Runs the script of {@code handoff enroll} on a booted machine that serves. Each test builds on
 * the previous one.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP})
class EnrollScriptTest {

  private static final Path SCRIPT =
      Path.of("../../cli/commands/src/main/resources/dev/handoff/commands/enroll/node.sh");

  private static final String HOME = "/usr/lib/handoff-beacon";

  /**
   * Builds two packages with the version and the size of the original: one whose Java calls itself
   * newer, and one whose beacon cannot start.
   */
  private static final String REBUILD =
      """
      cd /root
      mv handoff-beacon_*.deb original.deb
      dpkg-deb --raw-extract original.deb files
      echo 'SECURITY_UPDATE="1"' >>files/usr/lib/handoff-beacon/runtime/release
      dpkg-deb -Znone --build files newer.deb
      echo 'exit 2' >files/usr/lib/handoff-beacon/find-java
      dpkg-deb -Znone --build files broken.deb
      dpkg --install original.deb
      """;

  private BootedDebian machine;
  private LiveBeacon beacon;
  private String configuration;
  private long service;

  @BeforeAll
  void serves() throws Exception {
    machine = BootedDebian.boot("enroll-tree");
    Files.copy(SCRIPT, machine.file("/root/enroll.sh"));
    machine.tree().copyPackage(Built.only("deb"));
    sh(REBUILD);
    beacon = new LiveBeacon(machine);
    beacon.start();
    configuration = Files.readString(machine.file(LiveBeacon.CONFIG));
    service = beacon.service();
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
  void rebuildOfTheInstalledVersionArrives() throws Exception {
    assertEquals("first heartbeat stored\n", enroll(configuration, "newer.deb").orFail().output());

    assertTrue(hasNewerJava());
    assertTrue(inspect().contains("package=" + digest("newer.deb") + "\ngroups=1\n"));
    assertStillServes();
  }

  @Test
  @Order(2)
  void inspectionNamesTheClusterOfTheNode() throws Exception {
    assertTrue(inspect().contains("\ncluster=web\n"));
  }

  @Test
  @Order(2)
  void samePackageAndConfigurationRestartNothing() throws Exception {
    long before = beacon.pid();

    enroll(configuration, "newer.deb").orFail();

    assertEquals(before, beacon.pid());
  }

  @Test
  @Order(3)
  void invalidConfigurationNeverReachesTheBeacon() throws Exception {
    long before = beacon.pid();

    Result refused = enroll(configuration.replace("commands", "command"), "newer.deb");

    assertEquals(1, refused.code(), refused.output());
    assertTrue(refused.output().contains("beacon.yaml.new:5:9: "), refused.output());
    assertEquals(before, beacon.pid());
    assertStillServes();
  }

  @Test
  @Order(4)
  void configurationThatStoresNoBeatIsUndone() throws Exception {
    Result undone = enroll(configuration.replaceFirst("token: .*}", "token: wrong}"), "newer.deb");

    assertEquals(1, undone.code(), undone.output());
    assertTrue(undone.output().contains("no heartbeat was stored"), undone.output());
    assertTrue(
        undone.output().endsWith("runs with the previous configuration.\n"), undone.output());
    assertStillServes();
  }

  @Test
  @Order(5)
  void packageThatCannotStartIsUndone() throws Exception {
    Result undone = enroll(configuration, "broken.deb");

    assertEquals(1, undone.code(), undone.output());
    assertTrue(undone.output().contains("runs with the previous package"), undone.output());
    assertTrue(inspect().contains("package=" + digest("newer.deb") + "\n"));
    assertStillServes();
  }

  /** An upgrade unpacks another Java's helper beside the beacon that still runs. */
  @Test
  @Order(6)
  void beaconStartsProgramsWhileItsRuntimeIsReplaced() throws Exception {
    sh("cp --remove-destination /bin/false " + HOME + "/runtime/lib/jspawnhelper");
    long before = beacon.pid();

    sh("kill -s KILL " + service);

    Awaitility.await("a new process")
        .ignoreExceptions()
        .until(() -> beacon.service() != service && beacon.isAlive(beacon.service()));
    assertEquals(before, beacon.pid());
  }

  @Test
  @Order(7)
  void installationByHandIsNotTakenForTheEnrolledPackage() throws Exception {
    sh("dpkg --install /root/original.deb");

    assertFalse(hasNewerJava());
    assertTrue(inspect().contains("package=\n"));
  }

  @Test
  @Order(8)
  void anEditByHandIsShownAndNotReplaced() throws Exception {
    sh("echo '# mine' >>" + LiveBeacon.CONFIG);

    Result refused = enroll(configuration, "newer.deb");

    assertEquals(1, refused.code(), refused.output());
    assertTrue(
        refused.output().contains("+# mine\nPut that into beacon_settings"), refused.output());
    assertTrue(sh("cat " + LiveBeacon.CONFIG).endsWith("# mine\n"));
  }

  @Test
  @Order(9)
  void anEditThatIsSetAsideIsKeptBesideTheNewFile() throws Exception {
    sh("sh /root/enroll.sh set_edits_aside");

    enroll(configuration, "newer.deb").orFail();

    assertEquals(configuration, sh("cat " + LiveBeacon.CONFIG));
    assertTrue(sh("cat " + LiveBeacon.CONFIG + ".edited").endsWith("# mine\n"));
  }

  private void assertStillServes() throws Exception {
    assertEquals(configuration, Files.readString(machine.file(LiveBeacon.CONFIG)));
    assertNotEquals(0, beacon.pid());
    long sequence = beacon.last().sequence();
    Beat next =
        beacon.await("a new heartbeat", b -> b.sequence() > sequence && LiveBeacon.isActive(b));
    assertFalse(next.leaving());
    assertEquals(service, beacon.service());
    assertTrue(beacon.isAlive(service));
  }

  private Result enroll(String text, String file) throws IOException, InterruptedException {
    return machine.run(
        "sh", "/root/enroll.sh", "start_beacon", text, file, digest(file), "cat /root/" + file);
  }

  private String inspect() throws IOException, InterruptedException {
    return sh("sh /root/enroll.sh inspect");
  }

  private String digest(String file) throws IOException, InterruptedException {
    return sh("sha256sum /root/" + file).substring(0, 64);
  }

  private boolean hasNewerJava() throws IOException {
    return Files.readString(machine.file(HOME + "/runtime/release")).contains("SECURITY_UPDATE");
  }

  private String sh(String script) throws IOException, InterruptedException {
    return machine.run("sh", "-ec", script).orFail().output();
  }
}
