package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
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
@Requires({Tool.ROOT, Tool.IPROUTE2, Tool.NGINX, Tool.UTIL_LINUX})
@HostNetwork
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
    Scene scenario = stage.scene("crash");
    Node node = scenario.holder();
    long before = node.web();

    scenario.recordAction("SIGKILL to nginx");
    node.killWeb();

    stage.await("the restart", () -> scenario.failures() == 1 && isBack(node, before));
    scenario.assertNotMoved();
  }

  @Test
  void aServerThatCrashesAgainLosesTheGroup() throws Exception {
    Scene scenario = stage.scene("crash, twice (threshold 2)");
    Node node = scenario.holder();
    long before = node.web();

    scenario.recordAction("SIGKILL to nginx");
    node.killWeb();
    stage.await("the restart", () -> scenario.failures() == 1 && isBack(node, before));
    scenario.recordAction("SIGKILL to nginx");
    node.killWeb();

    stage.await("the move", scenario::hasMoved);
    scenario.assertMoved();
  }

  @Test
  void aServerThatHangsIsRestartedInPlace() throws Exception {
    Scene scenario = stage.scene("hang");
    Node node = scenario.holder();
    long before = node.web();

    scenario.recordAction("SIGSTOP to nginx and its workers");
    node.hangWeb();

    stage.await("the restart", () -> scenario.failures() == 1 && isBack(node, before));
    scenario.assertNotMoved();
  }

  @Test
  void aServerThatAnswersWronglyLosesTheGroup() throws Exception {
    Scene scenario = stage.scene("wrong status");
    stage.await("an answer", () -> scenario.answered().contains(scenario.holder().name()));

    scenario.recordAction("nginx answers 503 from now on");
    scenario.holder().failWeb();

    stage.await("the move", scenario::hasMoved);
    scenario.assertMoved();
    assertTrue(detail(scenario).startsWith("answered status 503 at http"), detail(scenario));
  }

  @Test
  void aServerThatRefusesItsPortLosesTheGroup() throws Exception {
    Scene scenario = stage.scene("refused port");

    scenario.recordAction("nginx is reloaded to listen on another port");
    scenario.holder().misconfigureWeb();

    stage.await("the move", scenario::hasMoved);
    scenario.assertMoved();
    assertTrue(detail(scenario).contains("Connection refused"), detail(scenario));
  }

  @Test
  void aServerWhosePidFileIsDeletedIsRestartedInPlace() throws Exception {
    Scene scenario = stage.scene("deleted pid file");
    Node node = scenario.holder();
    long before = node.web();

    scenario.recordAction("nginx's pid file is removed");
    node.deletePidFile();

    stage.await("the restart", () -> scenario.failures() == 1 && isBack(node, before));
    scenario.assertNotMoved();
    assertEquals("there is no /mnt/web.pid", detail(scenario));
  }

  @Test
  void anAddressThatAnotherProgramRemovesIsPutBackUncounted() throws Exception {
    Scene scenario = stage.scene("address removed by another program");
    Node node = scenario.holder();
    long before = node.web();

    scenario.recordAction("ip addr del");
    node.removeAddress();

    stage.await("the address", node::hasAddress);
    stage.await("the group", () -> stage.control().isUp(node.name()));
    scenario.assertRestored();
    assertEquals(before, node.web());
  }

  @Test
  void aUnitThatIsStoppedIsStartedAgain() throws Exception {
    Scene scenario = stage.scene("unit stop");
    Node node = scenario.holder();
    String before = node.unit();

    scenario.recordAction("systemctl stop admin");
    node.stopUnit();

    stage.await("the restart", () -> scenario.failures() == 1 && stage.control().isUp(node.name()));
    scenario.assertNotMoved();
    assertNotEquals(before, node.unit());
  }

  @Test
  void aUnitThatIsStoppedAgainLosesTheGroup() throws Exception {
    Scene scenario = stage.scene("unit stop, twice (threshold 2)");
    Node node = scenario.holder();

    scenario.recordAction("systemctl stop admin");
    node.stopUnit();
    stage.await("the restart", () -> scenario.failures() == 1 && stage.control().isUp(node.name()));
    scenario.recordAction("systemctl stop admin");
    node.stopUnit();

    stage.await("the move", scenario::hasMoved);
    scenario.assertMoved();
  }

  @Test
  void aNodeThatLosesTheGatewayLosesTheGroup() throws Exception {
    Scene scenario = stage.scene("gateway loss");

    scenario.recordAction("the gateway answers this node no more");
    scenario.holder().loseGateway();

    stage.await("the move", scenario::hasMoved);
    scenario.assertMoved();
  }

  @Test
  void aBeaconThatIsKilledAndStartedAgainChangesNothing() throws Exception {
    Scene scenario = stage.scene("kill of the beacon, started again after 0.5 s");
    Node node = scenario.holder();
    long before = node.web();
    String unit = node.unit();
    long last = sequence(node);

    scenario.recordAction("SIGKILL to the beacon");
    node.killBeacon();
    Thread.sleep(RESTART);
    scenario.recordAction("the beacon is started again, as its unit says");
    node.startBeacon();

    stage.await("beats of the new beacon", () -> sequence(node) > last);
    Thread.sleep(MORE_THAN_TIMEOUT);
    scenario.assertNotMoved();
    assertEquals(before, node.web());
    assertEquals(unit, node.unit());
    assertTrue(
        scenario.events().stream().noneMatch(ClusterEvent.NodeSilent.class::isInstance),
        scenario::seen);
  }

  @Test
  void aBeaconThatStaysDeadLosesTheAddressBeforeAnotherHasIt() throws Exception {
    Scene scenario = stage.scene("kill of the beacon, not started again; `fence: none`");
    Node node = scenario.holder();

    scenario.recordAction("SIGKILL to the beacon");
    node.killBeacon();
    stage.await("the move", scenario::hasMoved);
    scenario.recordAction("the beacon is started again");
    node.startBeacon();

    stage.await("one server", () -> !node.serves());
    stage.await("the node's return", stage.control()::isSettled);
    scenario.assertMoved();
  }

  @Test
  void pausedBeaconLosesAddressAndCatchesUp() throws Exception {
    Scene scenario = stage.scene("freeze of the beacon; `fence: none`");
    Node node = scenario.holder();

    scenario.recordAction("SIGSTOP to the beacon");
    node.signalBeacon("STOP");
    stage.await("the move", scenario::hasMoved);
    scenario.recordAction("SIGCONT to the beacon");
    node.signalBeacon("CONT");

    stage.await("one server", () -> !node.serves());
    stage.await("the node's return", stage.control()::isSettled);
    scenario.assertMoved();
  }

  @Test
  void pausedBeaconIsFencedBeforeTakeover() throws Exception {
    stage.control().apply("stop");
    try {
      Scene scenario = stage.scene("freeze of the beacon; `fence: stop`");
      Node node = scenario.holder();

      scenario.recordAction("SIGSTOP to the beacon");
      node.signalBeacon("STOP");

      stage.await("the move", scenario::hasMoved);
      assertFalse(node.serves(), scenario::seen);
      scenario.recordAction("the node boots");
      node.boot();
      stage.await("the node's return", stage.control()::isSettled);
      scenario.assertMoved();
    } finally {
      stage.control().apply("none");
    }
  }

  @Test
  void aNodeThatIsCutFromTheStoreStopsBeforeAnotherStarts() throws Exception {
    Scene scenario = stage.scene("cut of the path to the store");
    Node node = scenario.holder();

    scenario.recordAction("the interface to the store goes down; clients reach the node as before");
    node.connectStore(false);
    long cut = System.nanoTime();

    stage.await("the move", scenario::hasMoved);
    assertFalse(node.serves(), scenario::seen);
    assertTrue(
        stage.clients().since(cut).stream().anyMatch(a -> a.node().equals(node.name())),
        "no client reached the node after the cut");
    scenario.recordAction("the interface comes up again");
    node.connectStore(true);
    stage.await("the node's return", stage.control()::isSettled);
    scenario.assertMoved();
  }

  /** Returns whether a new process is serving. */
  private boolean isBack(Node node, long before) throws IOException {
    return node.web() != before && node.serves() && stage.control().isUp(node.name());
  }

  private long sequence(Node node) {
    return stage.control().beat(node.name()).map(Beat::sequence).orElse(0L);
  }

  private static String detail(Scene scenario) {
    return scenario.events().stream()
        .filter(ClusterEvent.ResourceFailed.class::isInstance)
        .map(ClusterEvent.ResourceFailed.class::cast)
        .map(failed -> String.valueOf(failed.detail()))
        .findFirst()
        .orElse("nothing failed");
  }
}
