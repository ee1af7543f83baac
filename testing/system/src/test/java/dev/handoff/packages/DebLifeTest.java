package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Beat;
import dev.handoff.testbed.Built;
import dev.handoff.testbed.DebianTree;
import dev.handoff.testing.Program;
import dev.handoff.testing.Program.Result;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests the .deb on a clean Debian, from install to purge. Each test builds on the previous one.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP})
class DebLifeTest {

  private static final String CONFIG = LiveBeacon.CONFIG;
  private static final String STATE = LiveBeacon.STATE;
  private static final String UNCONFIGURED = CONFIG + ":1:1: ";
  private static final String NEWER = "0.2.0~snapshot+newer";

  private DebianTree tree;
  private LiveBeacon beacon;

  @BeforeAll
  void opens() throws Exception {
    tree = DebianTree.clean("deb-tree");
    beacon = new LiveBeacon(tree);
  }

  @AfterAll
  void leavesNothingBehind() throws Exception {
    if (beacon != null) {
      beacon.close();
    }
  }

  @Test
  @Order(1)
  void installsWithoutSystemdAndPrintsNextSteps() throws Exception {
    Result installed = tree.run("dpkg", "-i", tree.copyPackage(Built.only("deb"))).orFail();

    assertTrue(installed.output().contains("write " + CONFIG), installed.output());
    assertEquals("", tree.run("dpkg", "--verify", "handoff-beacon").orFail().output());
    assertEquals("drwx------", mode(STATE));
    assertFalse(Files.exists(tree.file(CONFIG)));
    assertEquals("-rwxr-xr-x", mode("/usr/bin/handoff-beacon"));
  }

  @Test
  @Order(2)
  void doesNotStartWithoutAConfiguration() throws Exception {
    Result refused = tree.run("handoff-beacon", "run");

    assertEquals(2, refused.code(), refused.output());
    assertTrue(refused.output().contains(UNCONFIGURED), refused.output());
  }

  @Test
  @Order(2)
  void printsItsVersionWithoutAConfiguration() throws Exception {
    String printed = tree.run("handoff-beacon", "--version").orFail().output();

    assertTrue(printed.matches("handoff-beacon \\d+\\.\\d+\\.\\d+\\S*\n"), printed);
  }

  @Test
  @Order(3)
  void usesClassArchiveOnlyWithMatchingJars() throws Exception {
    Result mapped = runRequiringArchive();
    assertEquals(2, mapped.code(), mapped.output());
    assertTrue(mapped.output().contains(UNCONFIGURED), mapped.output());

    String jar =
        tree.run("sh", "-c", "ls /usr/lib/handoff-beacon/lib/node-beacon-*.jar").output().strip();
    tree.run("touch", "--date=2001-01-01", jar).orFail();
    Result changed = runRequiringArchive();
    tree.run("touch", "--reference=/usr/bin/handoff-beacon", jar).orFail();

    assertFalse(changed.output().contains(UNCONFIGURED), changed.output());
    assertEquals(1, changed.code(), changed.output());
  }

  @Test
  @Order(4)
  void createsAnArchiveForTheOtherCloudToo() throws Exception {
    tree.run("/usr/lib/handoff-beacon/create-class-archive", "oci").orFail();

    Result mapped = runRequiringArchive();

    assertEquals(2, mapped.code(), mapped.output());
    assertTrue(mapped.output().contains(UNCONFIGURED), mapped.output());
  }

  @Test
  @Order(5)
  void sendsBeatsOnceConfigured() throws Exception {
    tree.installFakeSystemctl();
    beacon.start();

    assertTrue(beacon.isAlive(beacon.service()), "no process");
    assertNotNull(beacon.last().beacon().version(), "it does not tell its version");
  }

  @Test
  @Order(6)
  void checksWhileABeaconRuns() throws Exception {
    Result checked = tree.run("handoff-beacon", "check");

    assertEquals(
        """
        GROUP  NAME   CHECK              OUTCOME  DETAIL
        front  httpd  supervised         ok
        front  ever   command /bin/true  ok
        """,
        checked.output());
    assertEquals(0, checked.code());
  }

  @Test
  @Order(7)
  void upgradeKeepsServicesRunning() throws Exception {
    LiveBeacon.Before before = beacon.beforeUpgrade();

    Result upgraded = tree.run("dpkg", "-i", tree.copyPackage(newer())).orFail();

    beacon.assertReplacedWithSameService(before, upgraded);
    assertEquals(
        NEWER, tree.run("dpkg-query", "-f", "${Version}", "-W", "handoff-beacon").output());
  }

  @Test
  @Order(8)
  void sendsLeavingBeatOnRemoval() throws Exception {
    long service = beacon.service();

    tree.run("dpkg", "-r", "handoff-beacon").orFail();

    Beat last = beacon.last();
    assertTrue(last.leaving() && last.urgent(), last::toString);
    assertFalse(beacon.isAlive(service), "the service runs on");
    assertTrue(Files.exists(tree.file(CONFIG)) && Files.exists(tree.file(STATE + "/plan.json")));
    assertFalse(Files.exists(tree.file("/usr/lib/handoff-beacon")));
  }

  @Test
  @Order(9)
  void leavesNothingWhenItIsPurged() throws Exception {
    tree.run("dpkg", "-P", "handoff-beacon").orFail();

    String left =
        tree.run(
                "find",
                "/etc",
                "/usr",
                "/var",
                "-xdev",
                "-name",
                "*handoff*",
                "-not",
                "-name",
                "handoff-beacon.log")
            .output();
    assertEquals("", left);
  }

  /** Makes the JVM fail if it cannot map the archive. */
  private Result runRequiringArchive() throws IOException, InterruptedException {
    return tree.run("env", "JDK_JAVA_OPTIONS=-Xshare:on", "handoff-beacon", "run");
  }

  /** Rebuilds the package with a later version. */
  private Path newer() throws IOException, InterruptedException {
    Path folder = Built.folder().resolve("newer");
    Path deb = Built.folder().resolve("newer.package");
    Program.of("rm", "-rf", folder.toString()).run().orFail();
    Program.of("dpkg-deb", "-R", Built.only("deb").toString(), folder.toString()).run().orFail();
    Path control = folder.resolve("DEBIAN/control");
    Files.writeString(
        control, Files.readString(control).replaceAll("(?m)^Version: .*", "Version: " + NEWER));
    Program.of("dpkg-deb", "-Zgzip", "-z1", "-b", folder.toString(), deb.toString()).run().orFail();
    return deb;
  }

  private String mode(String file) throws IOException, InterruptedException {
    return tree.run("stat", "--format=%A", file).orFail().output().strip();
  }
}
