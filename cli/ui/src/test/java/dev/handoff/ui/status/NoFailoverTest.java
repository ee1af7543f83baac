package dev.handoff.ui.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.events.OperatorCommand;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SimulatedClient;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the status and explain say while nothing can fail over. */
final class NoFailoverTest {
  private static final String PROBABLY_DOWN =
      "web is probably DOWN: node-a has stopped sending heartbeats";

  private final SimulatedCluster cluster = SimulatedCluster.after("serving");
  private final SimulatedClient client = new SimulatedClient(cluster);

  @Test
  void maintenancePromisesNoFailover() throws ClusterClientException {
    client.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    String status = String.join("\n", StatusText.lines(client.status()));
    assertTrue(status.contains("node-b, but not while maintenance is on"), status);
    assertEquals(List.of("nothing while maintenance is on"), client.explain("web").moveTriggers());
  }

  @Test
  void aGroupIsProbablyDownBeforeTheControllerMissesAllNodes() throws ClusterClientException {
    cluster.crash("node-a");
    cluster.crash("node-b");
    cluster.passAMinute();

    ClusterHealth health = ClusterHealth.of(client.status());
    assertEquals(ClusterHealth.Level.UNKNOWN, health.level());
    assertEquals(PROBABLY_DOWN, health.problems().getFirst().message());
    assertEquals(PROBABLY_DOWN + ".", client.explain("web").why().getFirst());
    assertEquals(
        List.of("it cannot move at present: no other node can take over"),
        client.explain("web").moveTriggers());
  }

  @Test
  void aGroupIsOnlyInDoubtWhileAnotherNodeCanStillReportItsOwner() throws ClusterClientException {
    cluster.crash("node-a");
    cluster.passAMinute();

    String problem = ClusterHealth.of(client.status()).problems().getFirst().message();
    assertTrue(problem.startsWith("It is not known whether web is served"), problem);
  }
}
