package dev.handoff.ui.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.Time;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SimulatedClient;
import dev.handoff.ui.status.StatusText;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a command prints while the real controller moves a group away from node-a. */
class MoveProgressTest {
  private static final OperatorCommand STANDBY = TestRecords.standby("node-a");

  private final SimulatedCluster cluster = SimulatedCluster.after("serving");
  private final List<String> phases = new ArrayList<>();

  @Test
  void eachPhaseIsPrintedOnce() throws ClusterClientException {
    run(STANDBY);

    assertEquals(
        List.of(
            "... web: stopping on node-a",
            "... web: starting on node-b",
            "... web: started on node-b; checking that it stays healthy"),
        phases);
  }

  @Test
  void aMoveEndsWithItsDuration() throws ClusterClientException {
    assertEquals(
        List.of("web moved node-a -> node-b in 2 s"), run(TestRecords.move("httpd", null, null)));
  }

  @Test
  void aMoveReadsTheJournalOnlyBackToItsCommand() throws ClusterClientException {
    for (int i = 0; i < 20; i++) {
      run(TestRecords.move("web", i % 2 == 0 ? "node-b" : "node-a", null));
    }
    var client = new SimulatedClient(cluster);
    List<JournalEntry> read = new ArrayList<>();
    InvocationHandler recorder =
        (_, method, args) -> {
          Object result = method.invoke(client, args);
          if (result instanceof JournalPage page) {
            read.addAll(page.entries());
          }
          return result;
        };
    var recorded =
        (ClusterClient)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ClusterClient.class}, recorder);
    var progress = new MoveProgress(recorded, TestRecords.move("web", "node-b", null), _ -> {});

    progress.sendCommand();
    progress.await(new BeatTime(cluster), MoveOutcome.NO_LIMIT);

    assertEquals(8, read.size());
  }

  @Test
  void aPowerOffIsReportedByTheCommandAndThenByTheStatus() throws ClusterClientException {
    SimulatedCluster fenced = SimulatedCluster.after("fenced");
    fenced.failStops("node-a");
    var client = new SimulatedClient(fenced);
    var progress = new MoveProgress(client, STANDBY, _ -> {});
    progress.sendCommand();

    List<String> results = progress.await(new BeatTime(fenced), MoveOutcome.NO_LIMIT);

    String sentence =
        "Handoff powered node-a off, because it could not stop web; it stays off until you start it: aws ec2 start-instances --instance-ids i-node-a";
    assertEquals(sentence, results.getLast());
    String status = String.join("\n", StatusText.lines(client.status()));
    assertTrue(status.contains(sentence) && status.contains("POWERED OFF by Handoff"), status);
  }

  @Test
  void aRollbackEndsWithTheSentenceOfItsMail() {
    cluster.failStarts("node-b");

    var error = assertThrows(ClusterClientException.class, () -> run(STANDBY));

    String last = String.valueOf(error.getMessage()).lines().toList().getLast();
    assertTrue(last.startsWith("web is back at node-a after "), last);
    assertTrue(cluster.subjects().getLast().contains(last.replace("web ", "")), last);
  }

  @Test
  void aCommandThatMovesNothingDoesNotReportAnEarlierMove() throws ClusterClientException {
    run(STANDBY);
    cluster.passAMinute();

    assertEquals(List.of(), run(STANDBY));
  }

  @Test
  void aMoveFailsIfASecondMoveBringsTheGroupBack() throws ClusterClientException {
    var client = new SimulatedClient(cluster);
    var first = new MoveProgress(client, TestRecords.move("httpd", null, null), phases::add);
    first.sendCommand();
    client.operate(TestRecords.move("web", "node-a", null));

    var error =
        assertThrows(
            ClusterClientException.class,
            () -> first.await(new BeatTime(cluster), MoveOutcome.NO_LIMIT));

    assertTrue(
        String.valueOf(error.getMessage()).startsWith("node-a has web again"), error::getMessage);
  }

  private List<String> run(OperatorCommand command) throws ClusterClientException {
    var progress = new MoveProgress(new SimulatedClient(cluster), command, phases::add);
    progress.sendCommand();
    return progress.await(new BeatTime(cluster), MoveOutcome.NO_LIMIT);
  }

  /** Lets the nodes and the controller work during each pause. */
  private record BeatTime(SimulatedCluster cluster) implements Time {
    @Override
    public Instant now() {
      return cluster.ports().time().now();
    }

    @Override
    public long nanos() {
      return cluster.ports().time().nanos();
    }

    @Override
    public void pause(Duration duration) {
      cluster.passABeat();
    }
  }
}
