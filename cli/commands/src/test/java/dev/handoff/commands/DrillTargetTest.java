package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.commands.drill.Drill;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.TestRecords;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.dashboard.SimulatedClient;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the node that a drill chooses with the one that the real controller chooses. */
final class DrillTargetTest {

  private static final String SPEC =
      """
      cluster: shop
      nodes:
        node-a: {instance: i-a, interface: eni-a}
        node-b: {instance: i-b, interface: eni-b}
        node-c: {instance: i-c, interface: eni-c}
      groups:
        web: {resources: {web-ip: {type: elastic-ip, allocation: eipalloc-1}}}
        mail: {resources: {mail-ip: {type: private-ip, address: 10.0.0.50, prefix: 24}}}
      constraints:
        - {type: location, group: web, node: node-a, score: 500}
        - {type: location, group: mail, node: node-b, score: 500}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{type: location, group: web, node: node-c, score: -50}   | node-b",
        "{type: location, group: web, node: node-c, score: 50}    | node-c",
        "{type: colocation, group: web, with: mail, score: -100}  | node-c"
      })
  void aDrillWithoutANodeChoosesTheSameNodeAsAMove(String constraint, String best)
      throws Exception {
    ClusterSpec spec =
        ((SpecResult.Valid) SpecReader.read("spec", SPEC + "  - " + constraint)).spec();
    SimulatedCluster cluster = SimulatedCluster.beforeTheFirstApply(spec);
    SimulatedClient client = new SimulatedClient(cluster);
    client.operate(OperatorCommand.Apply.ofSpec(spec));
    cluster.passAMinute();

    String chosen = new Drill(client, cluster.ports().time(), _ -> {}).prepare("web", null).to();

    client.operate(TestRecords.move("web", null, null));
    cluster.passAMinute();
    assertEquals(best, client.record().group("web").owner());
    assertEquals(best, chosen);
  }
}
