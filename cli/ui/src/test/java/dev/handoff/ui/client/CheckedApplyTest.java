package dev.handoff.ui.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.Score;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.dashboard.SimulatedClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CheckedApplyTest {
  private static final String WHY = "beacon.yaml does not allow [/usr/bin/app, -v]";

  private final SimulatedCluster cluster = SimulatedCluster.after("serving");
  private final SimulatedClient client = new SimulatedClient(cluster);
  private final List<String> warnings = new ArrayList<>();
  private final ClusterSpec former = cluster.spec();
  private ClusterSpec next = former.withLimits(new Limits(9, Duration.ofHours(1), Duration.ZERO));

  /** Applies the next spec. The nodes answer in the moment after the controller's reply. */
  private void apply(Runnable meanwhile) throws ClusterClientException {
    new CheckedApply(client, cluster.ports().time(), _ -> meanwhile.run(), warnings::add)
        .run(OperatorCommand.Apply.ofFile(next, "next"));
  }

  private void refuse(String... nodes) {
    Stream.of(nodes).forEach(node -> cluster.refusePlans(node, WHY));
    cluster.passABeat();
    cluster.passABeat();
    new Evaluation(cluster.ports()).run(former.cluster(), Trigger.BEAT);
  }

  @Test
  void aSpecThatAllNodesAcceptNeedsNoWord() throws Exception {
    apply(this::refuse);

    assertEquals(List.of(), warnings);
  }

  @Test
  void theFormerSpecReturnsIfAllNodesRefuse() throws Exception {
    var error =
        assertThrows(ClusterClientException.class, () -> apply(() -> refuse("node-a", "node-b")));

    assertEquals(1, error.getExitCode());
    assertTrue(String.valueOf(error.getMessage()).contains(WHY), error::toString);
    assertEquals(former, client.record().spec());
  }

  @Test
  void aSpecBeyondTheLimitsIsNotSent() throws Exception {
    next = tooLargeSpec();

    var error = assertThrows(ClusterClientException.class, () -> apply(() -> {}));

    assertTrue(String.valueOf(error.getMessage()).contains("bytes as JSON"), error::toString);
    assertEquals(ExitCode.BAD_INPUT, error.getExitCode());
    assertEquals(former, client.record().spec());
  }

  @Test
  void aLiveSpecBeyondTheLimitsCanBeAppliedAgain() throws Exception {
    next = tooLargeSpec();
    client.operate(OperatorCommand.Apply.ofFile(next, "large"));

    apply(this::refuse);

    assertEquals(next, client.record().spec());
  }

  @Test
  void aFormerSpecBeyondTheLimitsReturnsIfAllNodesRefuse() throws Exception {
    client.operate(OperatorCommand.Apply.ofFile(tooLargeSpec(), "large"));
    refuse();

    assertThrows(ClusterClientException.class, () -> apply(() -> refuse("node-a", "node-b")));

    assertEquals(tooLargeSpec(), client.record().spec());
  }

  /** Returns a spec that version 0.1.0 accepted. */
  private ClusterSpec tooLargeSpec() {
    var constraint = new Constraint.OnNode("web", "node-a", Score.of(1));
    return former.withConstraints(Collections.nCopies(1_500, constraint));
  }

  @Test
  void aNodeThatIsOffHasNoSay() throws Exception {
    cluster.crash("node-b");
    for (int minute = 0; minute < 2; minute++) {
      cluster.passAMinute();
      new Evaluation(cluster.ports()).run(former.cluster(), Trigger.SCHEDULE);
    }

    assertThrows(
        ClusterClientException.class, () -> apply(() -> refuse("node-a")), warnings::toString);

    assertEquals(former, client.record().spec());
  }

  @Test
  void aPartialRefusalOnlyWarns() throws Exception {
    apply(() -> refuse("node-b"));

    assertEquals(List.of("node-b refuses the spec: " + WHY), warnings);
    assertEquals(next, client.record().spec());
  }

  @Test
  void oneRefusalIsEnoughToTakeARenameBack() throws Exception {
    next = Json.read(Json.write(former).replace("httpd", "apache"), ClusterSpec.class);

    assertThrows(ClusterClientException.class, () -> apply(() -> refuse("node-b")));

    assertEquals(former, client.record().appliedSpec());
  }

  @Test
  void silenceOnlyWarns() throws Exception {
    apply(() -> {
      cluster.crash("node-b");
      cluster.refusePlans("node-a", WHY);
      cluster.passABeat();
    });

    assertEquals("node-b has not accepted the spec yet; see 'handoff status'", warnings.getLast());
    assertEquals(next, client.record().spec());
  }

  @Test
  void aNewerSpecIsNotUndone() throws Exception {
    ClusterSpec newer = former.withLimits(new Limits(7, Duration.ofHours(1), Duration.ZERO));
    Runnable colleague =
        () -> {
          refuse("node-a", "node-b");
          client.operate(OperatorCommand.Apply.ofFile(newer, "newer"));
        };

    assertThrows(ClusterClientException.class, () -> apply(colleague));

    assertEquals(newer, client.record().spec());
  }

  @Test
  void aSpecThatWasRefusedTooDoesNotReturn() throws Exception {
    refuse("node-a", "node-b");

    assertThrows(ClusterClientException.class, () -> apply(() -> {}));

    assertEquals(next, client.record().spec());
  }
}
