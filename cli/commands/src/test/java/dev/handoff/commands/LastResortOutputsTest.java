package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.drill.Drill;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.events.OperatorCommand;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SimulatedClient;
import dev.handoff.ui.status.ExplanationText;
import dev.handoff.ui.status.StatusText;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command says the same of a backup whose proxy has failed, and runs again. */
final class LastResortOutputsTest {
  private static final String ANSWER =
      "node-b takes over if node-a fails, and 'handoff cleanup web node-b' frees it for a switchover";

  private final SimulatedCluster cluster = SimulatedCluster.after("backup-has-recovered");
  private final SimulatedClient client = new SimulatedClient(cluster);

  @ParameterizedTest
  @ValueSource(strings = {"status", "explain", "move", "move node-b", "drill", "dashboard"})
  void allGiveOneAnswer(String command) throws ClusterClientException {
    String said =
        switch (command) {
          case "status" ->
              String.join(" ", StatusText.lines(client.status())).replaceAll("\\s+", " ");
          case "explain" -> String.join(" ", ExplanationText.renderLines(client.explain("web")));
          case "move" -> client.operate(TestRecords.move("web", null, null));
          case "move node-b" -> client.operate(TestRecords.move("web", "node-b", null));
          case "drill" ->
              String.valueOf(
                  assertThrows(
                          ClusterClientException.class,
                          () ->
                              new Drill(client, cluster.ports().time(), _ -> {})
                                  .prepare("web", null))
                      .getMessage());
          default -> client.headline();
        };

    assertTrue(said.contains(ANSWER), said);
    assertFalse(said.toLowerCase(Locale.ROOT).contains("no other node"), said);
  }

  @Test
  void theNodeTakesOverIfTheOwnerFails() throws ClusterClientException {
    cluster.crash("node-a");
    cluster.passAMinute();
    new Evaluation(cluster.ports()).run(cluster.spec().cluster(), Trigger.SCHEDULE);

    assertEquals("node-b", client.record().group("web").owner());
  }

  @Test
  void aCleanupFreesItForASwitchover() throws ClusterClientException {
    client.operate(new OperatorCommand.Cleanup("web", "node-b"));
    client.operate(TestRecords.move("web", "node-b", null));
    cluster.passAMinute();

    assertEquals("node-b", client.record().group("web").owner());
  }
}
