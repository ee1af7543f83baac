package dev.handoff.commands.apply;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.TestRecords;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Warning;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.client.ClusterClientException;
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
    ClusterClientException error =
        assertThrows(ClusterClientException.class, () -> settle(() -> "n"));

    assertEquals(ExitCode.FAILED, error.getExitCode(), "the spec is stored, so it is not 2");

    assertTrue(new SimulatedClient(cluster).record().group("web").isNew());
  }

  @Test
  void aYesDoesNotCountIfAnotherCopyWouldStayByNow() throws Exception {
    Supplier<@Nullable String> late =
        () -> {
          assertDoesNotThrow(
              () -> new SimulatedClient(cluster).operate(TestRecords.standby("node-a")));
          return "y";
        };

    assertThrows(ClusterClientException.class, () -> settle(late));

    assertTrue(new SimulatedClient(cluster).record().group("web").isNew());
  }

  @Test
  void withoutATerminalTheWaysOnAreNamed() {
    assertThrows(ClusterClientException.class, () -> settle(null));

    for (String way : List.of("runs: everywhere", "follows", "manually", "--yes")) {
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
        .confirmStoppingCopies(OperatorCommand.Apply.ofSpec(cluster.spec()));
  }
}
