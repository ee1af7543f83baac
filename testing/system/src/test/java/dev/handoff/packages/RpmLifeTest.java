package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests the .rpm with the real rpm in a clean tree, from install to removal. Each test builds on
 * the previous one. The tree is Debian, so the dependencies exist but are not in rpm's database.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.RPM})
class RpmLifeTest {

  private DebianTree tree;
  private LiveBeacon beacon;

  @BeforeAll
  void opens() throws Exception {
    tree = DebianTree.clean("rpm-tree");
    beacon = new LiveBeacon(tree);
    rpm("--initdb");
  }

  @AfterAll
  void leavesNothingBehind() throws Exception {
    if (beacon != null) {
      beacon.close();
    }
  }

  @Test
  @Order(1)
  void installsAndPrintsNextSteps() throws Exception {
    Result installed = rpm("-i", "--nodeps", "--ignoresize", Built.only("rpm").toString());

    assertTrue(installed.output().contains("write " + LiveBeacon.CONFIG), installed.output());
    Result run = tree.run("env", "JDK_JAVA_OPTIONS=-Xshare:on", "handoff-beacon", "run");
    assertTrue(run.output().contains(LiveBeacon.CONFIG + ":1:1: "), run.output());
    assertEquals(2, run.code());
  }

  @Test
  @Order(2)
  void sendsBeatsOnceConfigured() throws Exception {
    tree.installFakeSystemctl();

    beacon.start();

    assertTrue(beacon.isAlive(beacon.service()), "no process");
  }

  /** Reinstalls the same version, which also runs the upgrade scripts. */
  @Test
  @Order(3)
  void upgradeKeepsServicesRunning() throws Exception {
    LiveBeacon.Before before = beacon.beforeUpgrade();

    Result upgraded =
        rpm("-U", "--replacepkgs", "--nodeps", "--ignoresize", Built.only("rpm").toString());

    beacon.assertReplacedWithSameService(before, upgraded);
  }

  @Test
  @Order(4)
  void sendsLeavingBeatOnRemoval() throws Exception {
    long service = beacon.service();

    rpm("-e", "--nodeps", "handoff-beacon");

    Beat last = beacon.last();
    assertTrue(last.leaving() && last.urgent(), last::toString);
    assertFalse(beacon.isAlive(service), "the service runs on");
    assertFalse(Files.exists(tree.file("/usr/lib/handoff-beacon")));
    assertTrue(Files.exists(tree.file(LiveBeacon.CONFIG)));
  }

  /** With a /proc in the tree, for the scripts of the package. */
  private Result rpm(String... args) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("unshare", "--mount", "sh", "-c"));
    all.add("mount -t proc proc \"$0/proc\" && exec rpm --root \"$0\" \"$@\"");
    all.add(tree.root().toString());
    all.addAll(List.of(args));
    return Program.of(all).run().orFail();
  }
}
