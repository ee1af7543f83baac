package dev.handoff.ui.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.Time;
import dev.handoff.events.OperatorCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SimulatedClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code online node-b --wait} for a proxy's backup, on which the outside check has passed. */
class NodeReadinessTest {
  private final SimulatedCluster cluster = SimulatedCluster.after("backup-checked");
  private final SimulatedClient client = new SimulatedClient(cluster);

  /** What happens during the wait, by the number of beat intervals since its start. */
  private final Map<Integer, Runnable> script = new TreeMap<>();

  private int beats;

  private void await(String node, Duration timeout) throws ClusterClientException {
    Time clock = cluster.ports().time();
    Time beating =
        new Time() {
          @Override
          public Instant now() {
            return clock.now();
          }

          @Override
          public long nanos() {
            return clock.nanos();
          }

          @Override
          public void pause(Duration duration) {
            cluster.passABeat();
            script.getOrDefault(++beats, () -> {}).run();
          }
        };
    new NodeReadiness(client, node, beating).await(timeout);
  }

  private void assertFails(String reason) {
    var failure =
        assertThrows(ClusterClientException.class, () -> await("node-b", Duration.ofSeconds(40)));
    assertEquals(ExitCode.FAILED, failure.getExitCode());
    assertTrue(String.valueOf(failure.getMessage()).contains(reason), failure::getMessage);
  }

  @ParameterizedTest
  @ValueSource(strings = {"node-a", "node-b"})
  void endsSoonForAnOwnerThatServesAndForAHealthyBackup(String node) throws ClusterClientException {
    await(node, Duration.ofSeconds(20));
  }

  @Test
  void theLastBeatBeforeAResetIsNotEnough() {
    cluster.crash("node-b");

    assertFails("node-b cannot take it");
  }

  @Test
  void aPassFromBeforeTheRebootIsNotEnough() {
    cluster.reboot("node-b");

    assertFails("for web, node-b has yet to pass the outside-check.");
  }

  @Test
  void endsOnceTheCheckHasPassedInTheNewBoot() throws ClusterClientException {
    cluster.reboot("node-b");
    script.put(30, () -> cluster.ownerFinds(true));

    await("node-b", Duration.ofMinutes(5));

    assertTrue(beats > 30);
  }

  @Test
  void aPassFromJustBeforeThePortClosedIsNotEnough() {
    script.put(4, () -> cluster.ownerFinds(false));

    assertFails("node-b fails the outside-check");
  }

  @Test
  void aGroupThatIsBannedFromTheNodeIsNotAwaited() throws ClusterClientException {
    client.operate(TestRecords.ban("web", "node-b", null));
    cluster.ownerFinds(false);

    await("node-b", Duration.ofSeconds(20));
  }

  @Test
  void aNodeThatIsPutOnStandbyAgainIsNotReady() {
    client.operate(TestRecords.standby("node-b"));

    assertFails("standby");
  }

  @Test
  void nothingCanTakeOverDuringMaintenance() {
    client.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    assertFails("maintenance is on");
  }
}
