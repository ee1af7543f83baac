package dev.handoff.commands.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SimulatedClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RolloutTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Test
  void aServedClusterIsInEffectAtOnce() throws Exception {
    SimulatedCluster cluster = SimulatedCluster.after("probe-as-cause");

    assertEquals(List.of(), await(cluster, cluster.spec()));
  }

  @Test
  void aGroupThatTheSpecStopsIsNotWaitedFor() throws Exception {
    SimulatedCluster cluster = SimulatedCluster.after("stopped-as-asked");

    assertEquals(List.of(), await(cluster, new SimulatedClient(cluster).record().spec()));
  }

  @Test
  void namesTheNodesThatHaveNotConfirmedWhenTheTimeIsOver() throws Exception {
    SimulatedCluster cluster = SimulatedCluster.after("backup-check-skipped");
    ClusterSpec next = cluster.spec().withLimits(new Limits(9, Duration.ofHours(1), Duration.ZERO));
    operate(cluster, OperatorCommand.Apply.ofSpec(next));
    List<String> open =
        new Rollout(new SimulatedClient(cluster), new VirtualTime(Instant.EPOCH), discarded())
            .await(next, TIMEOUT);

    assertEquals(
        List.of("node-a has not confirmed the spec", "node-b has not confirmed the spec"), open);
  }

  @Test
  void anotherSpecEndsTheWait() throws Exception {
    SimulatedCluster cluster = SimulatedCluster.after("backup-check-skipped");

    assertEquals(
        List.of("another spec was applied in the meantime; 'handoff spec' shows it"),
        await(
            cluster, cluster.spec().withLimits(new Limits(9, Duration.ofHours(1), Duration.ZERO))));
  }

  @Test
  void maintenanceEndsTheWait() throws Exception {
    SimulatedCluster cluster = SimulatedCluster.after("backup-check-skipped");
    operate(cluster, OperatorCommand.Maintenance.ofDefaultLifetime(true));

    assertEquals(
        List.of("maintenance is on, so nothing changes until 'handoff maintenance off'"),
        await(cluster, cluster.spec()));
  }

  private static void operate(SimulatedCluster cluster, OperatorCommand command) {
    new Operator(cluster.ports()).run(cluster.spec().cluster(), command);
  }

  private static List<String> await(SimulatedCluster cluster, ClusterSpec spec)
      throws ClusterClientException {
    return new Rollout(new SimulatedClient(cluster), cluster.ports().time(), discarded())
        .await(spec, TIMEOUT);
  }

  private static PrintWriter discarded() {
    return new PrintWriter(new StringWriter());
  }
}
