package dev.handoff.controller.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A group that has failed permanently on n1, and moves to n2. */
class ForgivenTest {

  private static final Service HTTPD =
      new Service(
          "httpd",
          new ServiceType.Systemd("httpd"),
          List.of(),
          Duration.ofSeconds(5),
          Duration.ofSeconds(1),
          Service.Runs.ACTIVE,
          80,
          List.of());

  @Test
  void permanentlyFailedNodeIsNotAwaited() {
    assertInstanceOf(Phase.Moving.class, phaseAfter(0));
  }

  @Test
  void forgivenNodeMustStopFirstEvenBeforeItsOrdersShowTheForgiveness() {
    assertInstanceOf(Phase.Releasing.class, phaseAfter(ResourceReport.FATAL));
  }

  /** Returns the phase after one step, with so many failures forgiven in the record. */
  private static Phase phaseAfter(long forgiven) {
    ClusterRecord record =
        TestRecords.cluster(
            Samples.spec(
                "c",
                List.of(
                    NodeSpec.declared("n1", "i-1", "eni-1", Map.of()),
                    NodeSpec.declared("n2", "i-2", "eni-2", Map.of())),
                List.of(HTTPD)),
            Map.of("n1", node(forgiven)),
            Map.of(
                "front",
                TestRecords.assignment(
                    3, "n1", "boot-1", new Phase.Settled(), null, List.of(), null)),
            List.of(),
            false,
            null,
            null,
            1,
            List.of());
    Order reported = Order.forWholeGroup("front", 3, Role.ACTIVE, Map.of());
    Beat failed = beat("n1", Progress.FAILED, State.FAILED, ResourceReport.FATAL);
    Beat ready = beat("n2", Progress.BACKUP, State.STOPPED, 0);
    Map<String, NodeReading> readings =
        Map.of(
            "n1",
            new NodeReading.Heard(
                failed, new Orders("web", "", 1, "boot-1", "", List.of(reported), null, false)),
            "n2",
            new NodeReading.Heard(ready, null));
    Snapshot snapshot =
        new Snapshot(
            new Evidence(record, readings, readings, Duration.ZERO, Samples.NOON),
            true,
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Duration.ofMinutes(1),
            null);
    Cause cause = new Cause.ServiceFailed("httpd", "n1", 1, 1);
    PlacementDecision other = PlacementDecision.withoutOrdering("n2", List.of(), cause, List.of());
    Decision decision =
        GroupSteps.advanceGroups(
            snapshot,
            record,
            new ClusterLiveness(
                Map.of(
                    "n1",
                    LivenessVerdict.Alive.viaStore(failed),
                    "n2",
                    LivenessVerdict.Alive.viaStore(ready))),
            Map.of("front", other));
    assertEquals("n2", decision.next().group("front").owner());
    return decision.next().group("front").phase();
  }

  private static NodeRecord node(long forgiven) {
    Failures failures =
        new Failures(ResourceReport.FATAL, forgiven, Samples.NOON, null, null, null);
    return TestRecords.node(NodeRecord.Presence.ONLINE, false, null, Map.of("httpd", failures));
  }

  private static Beat beat(String node, Progress progress, State state, long failures) {
    return Beat.builder("c", node, "boot-1")
        .sequence(7)
        .uptime(Duration.ofSeconds(7))
        .sent(Samples.NOON)
        .groups(List.of(new GroupReport("front", 3, progress)))
        .resources(List.of(ResourceReport.basic("httpd", state, failures, "no config")))
        .build();
  }
}
