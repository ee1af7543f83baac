package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests the packaged beacon on two machines with real interfaces, web servers and clients. The
 * address is sampled every 10 ms. It must never be on both machines, and on neither only during a
 * handover. This also holds when the beacon cannot act and the kernel removes the address. Each
 * test starts wherever the group is.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the first test
class NetworkNamespacesTest {

  /** The spec's node timeout, plus time for a decision. */
  private static final Duration MORE_THAN_TIMEOUT = Duration.ofSeconds(7);

  /** The restart delay of the packaged unit. */
  private static final Duration RESTART = Duration.ofMillis(500);

  private Stage stage;

  @BeforeAll
  void opens() throws Exception {
    stage = Stage.open();
  }

  @AfterAll
  void leavesNothingBehind() throws Exception {
    if (stage != null) {
      stage.close();
    }
  }

  @Test
  void aServerThatCrashesIsRestartedInPlace() throws Exception {
    Scene scene = stage.scene("crash");
    Node node = scene.holder();
    long before = node.web();

    scene.recordAction("SIGKILL to nginx");
    node.killWeb();

    stage.await("the restart", () -> scene.failures() == 1 && isBack(node, before));
    scene.assertNotMoved();
  }

  @Test
  void aServerThatCrashesAgainLosesTheGroup() throws Exception {
    Scene scene = stage.scene("crash, twice (threshold 2)");
    Node node = scene.holder();
    long before = node.web();

    scene.recordAction("SIGKILL to nginx");
    node.killWeb();
    stage.await("the restart", () -> scene.failures() == 1 && isBack(node, before));
    scene.recordAction("SIGKILL to nginx");
    node.killWeb();

    stage.await("the move", scene::hasMoved);
    scene.assertMoved();
  }

  @Test
  void aServerThatHangsIsRestartedInPlace() throws Exception {
    Scene scene = stage.scene("hang");
    Node node = scene.holder();
    long before = node.web();

    scene.recordAction("SIGSTOP to nginx and its workers");
    node.hangWeb();

    stage.await("the restart", () -> scene.failures() == 1 && isBack(node, before));
    scene.assertNotMoved();
  }

  @Test
  void aServerThatAnswersWronglyLosesTheGroup() throws Exception {
    Scene scene = stage.scene("wrong status");
    stage.await("an answer", () -> scene.answered().contains(scene.holder().name()));

    scene.recordAction("nginx answers 503 from now on");
    scene.holder().failWeb();

    stage.await("the move", scene::hasMoved);
    scene.assertMoved();
    assertTrue(detail(scene).startsWith("answered status 503 at http"), detail(scene));
  }

  @Test
  void aServerThatRefusesItsPortLosesTheGroup() throws Exception {
    Scene scene = stage.scene("refused port");

    scene.recordAction("nginx is reloaded to listen on another port");
    scene.holder().misconfigureWeb();

    stage.await("the move", scene::hasMoved);
    scene.assertMoved();
    assertTrue(detail(scene).contains("Connection refused"), detail(scene));
  }

  @Test
  void aServerWhosePidFileIsDeletedIsRestartedInPlace() throws Exception {
    Scene scene = stage.scene("deleted pid file");
    Node node = scene.holder();
    long before = node.web();

    scene.recordAction("nginx's pid file is removed");
    node.deletePidFile();

    stage.await("the restart", () -> scene.failures() == 1 && isBack(node, before));
    scene.assertNotMoved();
    assertEquals("there is no /mnt/web.pid", detail(scene));
  }

  @Test
  void anAddressThatAnotherProgramRemovesIsPutBackUncounted() throws Exception {
    Scene scene = stage.scene("address removed by another program");
    Node node = scene.holder();
    long before = node.web();

    scene.recordAction("ip addr del");
    node.removeAddress();

    stage.await("the address", () -> scene.path().size() == 3);
    stage.await("the group", () -> stage.control().isUp(node.name()));
    scene.assertRestored();
    assertEquals(before, node.web());
  }

  @Test
  void aUnitThatIsStoppedIsStartedAgain() throws Exception {
    Scene scene = stage.scene("unit stop");
    Node node = scene.holder();
    String before = node.unit();

    scene.recordAction("systemctl stop admin");
    node.stopUnit();

    stage.await("the restart", () -> scene.failures() == 1 && stage.control().isUp(node.name()));
    scene.assertNotMoved();
    assertNotEquals(before, node.unit());
  }

  @Test
  void aUnitThatIsStoppedAgainLosesTheGroup() throws Exception {
    Scene scene = stage.scene("unit stop, twice (threshold 2)");
    Node node = scene.holder();

    scene.recordAction("systemctl stop admin");
    node.stopUnit();
    stage.await("the restart", () -> scene.failures() == 1 && stage.control().isUp(node.name()));
    scene.recordAction("systemctl stop admin");
    node.stopUnit();

    stage.await("the move", scene::hasMoved);
    scene.assertMoved();
  }

  @Test
  void aNodeThatLosesTheGatewayLosesTheGroup() throws Exception {
    Scene scene = stage.scene("gateway loss");

    scene.recordAction("the gateway answers this node no more");
    scene.holder().loseGateway();

    stage.await("the move", scene::hasMoved);
    scene.assertMoved();
  }

  @Test
  void aBeaconThatIsKilledAndStartedAgainChangesNothing() throws Exception {
    Scene scene = stage.scene("kill of the beacon, started again after 0.5 s");
    Node node = scene.holder();
    long before = node.web();
    String unit = node.unit();
    long last = sequence(node);

    scene.recordAction("SIGKILL to the beacon");
    node.killBeacon();
    Thread.sleep(RESTART);
    scene.recordAction("the beacon is started again, as its unit says");
    node.startBeacon();

    stage.await("beats of the new beacon", () -> sequence(node) > last);
    Thread.sleep(MORE_THAN_TIMEOUT);
    scene.assertNotMoved();
    assertEquals(before, node.web());
    assertEquals(unit, node.unit());
    assertTrue(
        scene.happenings().stream().noneMatch(ClusterEvent.NodeSilent.class::isInstance),
        scene::seen);
  }

  @Test
  void aBeaconThatStaysDeadLosesTheAddressBeforeAnotherHasIt() throws Exception {
    Scene scene = stage.scene("kill of the beacon, not started again; `fence: none`");
    Node node = scene.holder();

    scene.recordAction("SIGKILL to the beacon");
    node.killBeacon();
    stage.await("the move", scene::hasMoved);
    scene.recordAction("the beacon is started again");
    node.startBeacon();

    stage.await("one server", () -> !node.serves());
    stage.await("the node's return", stage.control()::isSettled);
    scene.assertMoved();
  }

  @Test
  void pausedBeaconLosesAddressAndCatchesUp() throws Exception {
    Scene scene = stage.scene("freeze of the beacon; `fence: none`");
    Node node = scene.holder();

    scene.recordAction("SIGSTOP to the beacon");
    node.signalBeacon("STOP");
    stage.await("the move", scene::hasMoved);
    scene.recordAction("SIGCONT to the beacon");
    node.signalBeacon("CONT");

    stage.await("one server", () -> !node.serves());
    stage.await("the node's return", stage.control()::isSettled);
    scene.assertMoved();
  }

  @Test
  void pausedBeaconIsFencedBeforeTakeover() throws Exception {
    stage.control().apply("stop");
    try {
      Scene scene = stage.scene("freeze of the beacon; `fence: stop`");
      Node node = scene.holder();

      scene.recordAction("SIGSTOP to the beacon");
      node.signalBeacon("STOP");

      stage.await("the move", scene::hasMoved);
      assertFalse(node.serves(), scene::seen);
      scene.recordAction("the node boots");
      node.boot();
      stage.await("the node's return", stage.control()::isSettled);
      scene.assertMoved();
    } finally {
      stage.control().apply("none");
    }
  }

  @Test
  void aNodeThatIsCutFromTheStoreStopsBeforeAnotherStarts() throws Exception {
    Scene scene = stage.scene("cut of the path to the store");
    Node node = scene.holder();

    scene.recordAction("the interface to the store goes down; clients reach the node as before");
    node.connectStore(false);
    long cut = System.nanoTime();

    stage.await("the move", scene::hasMoved);
    assertFalse(node.serves(), scene::seen);
    assertTrue(
        stage.clients().since(cut).stream().anyMatch(a -> a.node().equals(node.name())),
        "no client reached the node after the cut");
    scene.recordAction("the interface comes up again");
    node.connectStore(true);
    stage.await("the node's return", stage.control()::isSettled);
    scene.assertMoved();
  }

  /** Returns whether a new process is serving. */
  private boolean isBack(Node node, long before) throws IOException {
    return node.web() != before && node.serves() && stage.control().isUp(node.name());
  }

  private long sequence(Node node) {
    return stage.control().beat(node.name()).map(Beat::sequence).orElse(0L);
  }

  private static String detail(Scene scene) {
    return scene.happenings().stream()
        .filter(ClusterEvent.ResourceFailed.class::isInstance)
        .map(ClusterEvent.ResourceFailed.class::cast)
        .map(failed -> String.valueOf(failed.detail()))
        .findFirst()
        .orElse("nothing failed");
  }
}
