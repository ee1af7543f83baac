package dev.handoff.controller.adoption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.liveness.NodeStatusUpdate;
import dev.handoff.controller.operation.OperationResult;
import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which nodes the first start of a group waits for. */
class FirstStartTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(8);
  private static final ClusterRecord RECORD = record("{httpd: {type: systemd, unit: httpd}}");

  @Test
  void waitsForANodeThatHasNotReported() {
    ClusterLiveness liveness =
        new ClusterLiveness(
            Map.of("a", alive("a", Map.of("ping", "1000")), "b", new LivenessVerdict.NeverHeard()));

    assertEquals(TIMEOUT, FirstStart.remainingWait(RECORD, liveness, Samples.NOON));
  }

  @Test
  void waitsForTheProbeResultsOfANode() {
    ClusterLiveness liveness =
        new ClusterLiveness(
            Map.of("a", alive("a", Map.of("ping", "1000")), "b", alive("b", Map.of())));

    assertEquals(
        TIMEOUT.minusSeconds(3),
        FirstStart.remainingWait(RECORD, liveness, Samples.NOON.plusSeconds(3)));
  }

  @Test
  void waitsForTheFirstResultOfANewCheck() {
    Beat proving =
        Beat.builder("web", "a", "boot")
            .attributes(Map.of("ping", "1000"))
            .resources(
                List.of(
                    new ResourceReport(
                        "httpd",
                        ResourceReport.State.RUNNING,
                        0,
                        null,
                        null,
                        null,
                        null,
                        null,
                        true,
                        null,
                        null)))
            .build();
    ClusterLiveness liveness =
        new ClusterLiveness(Map.of("a", LivenessVerdict.Alive.viaStore(proving)));

    assertEquals(TIMEOUT, FirstStart.remainingWait(RECORD, liveness, Samples.NOON));
  }

  @Test
  void waitsNoLongerThanATimeout() {
    ClusterLiveness liveness =
        new ClusterLiveness(
            Map.of("a", alive("a", Map.of()), "b", new LivenessVerdict.NeverHeard()));

    assertEquals(
        Duration.ZERO, FirstStart.remainingWait(RECORD, liveness, Samples.NOON.plus(TIMEOUT)));
  }

  @Test
  void waitRestartsAtTheClustersFirstBeat() {
    ClusterLiveness liveness =
        new ClusterLiveness(
            Map.of("a", alive("a", Map.of("ping", "0")), "b", new LivenessVerdict.NeverHeard()));
    Instant installed = Samples.NOON.plus(Duration.ofHours(1));

    ClusterRecord heard = NodeStatusUpdate.apply(RECORD, liveness, installed);
    ClusterRecord again = NodeStatusUpdate.apply(heard, liveness, installed.plusSeconds(3));

    assertEquals(TIMEOUT, FirstStart.remainingWait(heard, liveness, installed));
    assertEquals(
        TIMEOUT.minusSeconds(3),
        FirstStart.remainingWait(again, liveness, installed.plusSeconds(3)));
  }

  @Test
  void doesNotWaitOnceEveryNodeHasReported() {
    Map<String, String> measured = Map.of("ping", "0");
    ClusterLiveness liveness =
        new ClusterLiveness(Map.of("a", alive("a", measured), "b", alive("b", measured)));

    assertEquals(Duration.ZERO, FirstStart.remainingWait(RECORD, liveness, Samples.NOON));
  }

  @Test
  void waitsForServicesThatRunEverywhereUnlessTheyHaveFailed() {
    ClusterRecord everywhere = record("{httpd: {type: systemd, unit: httpd, runs: everywhere}}");

    assertEquals(TIMEOUT, waitFor(everywhere));
    assertEquals(TIMEOUT, waitFor(everywhere, State.STOPPED));
    assertEquals(TIMEOUT, waitFor(everywhere, State.STARTING));
    assertEquals(Duration.ZERO, waitFor(everywhere, State.RUNNING));
    assertEquals(Duration.ZERO, waitFor(everywhere, State.FAILED));
    assertEquals(Duration.ZERO, waitFor(RECORD, State.STOPPED));
  }

  @Test
  void groupDoesNotStartBeforeEveryNodeReportsItsServices() {
    String line = "b has not reported yet whether httpd runs there";

    assertEquals(List.of(line), missingInspections(alive("b", Map.of())));
    assertEquals(List.of(line), missingInspections(alive("b", Map.of(), reports(State.UNKNOWN))));
    assertEquals(List.of(), missingInspections(alive("b", Map.of(), reports(State.STOPPED))));
    assertEquals(List.of(), missingInspections(alive("b", Map.of(), reports(State.RUNNING))));
  }

  @Test
  void offlineNodeIsNotAwaited() {
    ClusterRecord gone =
        NodeStatusUpdate.apply(
            RECORD,
            new ClusterLiveness(
                Map.of("b", new LivenessVerdict.Unreachable(null, "{", TIMEOUT, Set.of()))),
            Samples.NOON);

    assertEquals(List.of(), missingInspections(new LivenessVerdict.NeverHeard()));
    assertEquals(
        List.of(),
        missingInspections(new LivenessVerdict.Unreachable(null, "{", TIMEOUT, Set.of())));
    assertEquals(
        List.of(),
        missingInspections(gone, LivenessVerdict.Unreadable.withoutRecheck("throttled")));
  }

  @Test
  void unreadableNodeIsAwaited() {
    ClusterRecord seen =
        NodeStatusUpdate.apply(
            RECORD, new ClusterLiveness(Map.of("b", alive("b", Map.of()))), Samples.NOON);

    assertEquals(
        1, missingInspections(seen, LivenessVerdict.Unreadable.withoutRecheck("throttled")).size());
  }

  /** The service had kept running there after a cluster of that name was destroyed. */
  @Test
  void unreadableNodeIsAwaitedEvenIfNeverSeen() {
    LivenessVerdict unread = LivenessVerdict.Unreadable.withoutRecheck("throttled");
    ClusterLiveness liveness =
        new ClusterLiveness(Map.of("a", alive("a", Map.of("ping", "1000")), "b", unread));

    assertEquals(TIMEOUT, FirstStart.remainingWait(RECORD, liveness, Samples.NOON));
    assertEquals(1, missingInspections(unread).size());
  }

  @Test
  void waitsForANodeThatALaterSpecAdds() {
    ClusterSpec spec = RECORD.spec();
    Instant later = Samples.NOON.plus(Duration.ofDays(1));
    ClusterRecord oneNode =
        RECORD.withSpec(spec.withNodesAndGroups(spec.nodes().subList(0, 1), List.of()));
    Evidence evidence = new Evidence(oneNode, Map.of(), Map.of(), Duration.ZERO, later);

    OperationResult result = Operations.decide(evidence, OperatorCommand.Apply.ofSpec(spec), null);

    ClusterRecord applied = assertInstanceOf(OperationResult.Granted.class, result).next();
    assertEquals(
        TIMEOUT,
        FirstStart.remainingWait(
            applied, new ClusterLiveness(Map.of("b", new LivenessVerdict.NeverHeard())), later));
  }

  private static List<String> missingInspections(LivenessVerdict b) {
    return missingInspections(RECORD, b);
  }

  private static List<String> missingInspections(ClusterRecord record, LivenessVerdict b) {
    return FirstStart.describeMissingInspections(
        record,
        record.spec().group("front").orElseThrow(),
        new ClusterLiveness(Map.of("a", alive("a", Map.of(), reports(State.STOPPED)), "b", b)));
  }

  private static List<ResourceReport> reports(State... httpd) {
    return Arrays.stream(httpd)
        .map(state -> ResourceReport.basic("httpd", state, 0, null))
        .toList();
  }

  private static Duration waitFor(ClusterRecord record, State... httpd) {
    return FirstStart.remainingWait(
        record,
        new ClusterLiveness(Map.of("a", alive("a", Map.of("ping", "0"), reports(httpd)))),
        Samples.NOON);
  }

  private static LivenessVerdict alive(String node, Map<String, String> attributes) {
    return alive(node, attributes, List.of());
  }

  private static LivenessVerdict alive(
      String node, Map<String, String> attributes, List<ResourceReport> reports) {
    return LivenessVerdict.Alive.viaStore(Samples.beat("web", node, "boot", attributes, reports));
  }

  private static ClusterRecord record(String resources) {
    SpecResult read =
        SpecReader.read(
            "spec",
            """
            cluster: web
            heartbeat: {interval: 2s, timeout: 8s}
            nodes: {a: {}, b: {}}
            groups: {front: {resources: %s}}
            probes: {ping: {type: ping, hosts: [192.168.0.1]}}
            """
                .formatted(resources));
    ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, read).spec();
    return TestRecords.cluster(
        spec, Map.of(), Map.of(), List.of(), false, null, Samples.NOON, 1, List.of());
  }
}
