package dev.handoff.commands.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Warning;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.dashboard.SimulatedClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class FirstStartsTest {

  private final StringWriter screen = new StringWriter();
  private SimulatedCluster cluster = SimulatedCluster.after("two-copies");

  @Test
  void theQuestionNamesTheCopyThatStaysAndYesStartsTheGroupThere() throws Exception {
    settle(() -> "y");

    assertEquals(
        "web waits: httpd runs on node-a and node-b; a start would keep the copy on node-a, and STOP the one on node-b.",
        screen.toString().lines().findFirst().orElseThrow());
    assertEquals("node-a", new SimulatedClient(cluster).record().group("web").owner());
  }

  @Test
  void noLeavesTheGroupWaiting() throws Exception {
    assertThrows(InvalidInputException.class, () -> settle(() -> "n"));

    assertTrue(new SimulatedClient(cluster).record().group("web").isNew());
  }

  @Test
  void withoutATerminalTheWaysOnAreNamed() {
    assertThrows(InvalidInputException.class, () -> settle(null));

    for (String way : List.of("runs: everywhere", "follows", "by hand", "--yes")) {
      assertTrue(screen.toString().contains(way), screen::toString);
    }
  }

  @Test
  void statusNamesTheNodes() throws Exception {
    List<Warning> warnings = new SimulatedClient(cluster).status().warnings();

    assertTrue(warnings.getFirst().describe().contains("node-a and node-b"), warnings::toString);
  }

  @Test
  void aGroupWithAnOwnerNeedsNoQuestion() throws Exception {
    cluster = SimulatedCluster.after("backup-checked");

    assertEquals(Optional.empty(), settle(null));
    assertEquals("", screen.toString());
  }

  private Optional<String> settle(@Nullable Supplier<@Nullable String> answer) throws Exception {
    return new FirstStarts(
            new SimulatedClient(cluster), cluster.ports().time(), answer, new PrintWriter(screen))
        .settle(new OperatorCommand.Apply(cluster.spec()));
  }
}
