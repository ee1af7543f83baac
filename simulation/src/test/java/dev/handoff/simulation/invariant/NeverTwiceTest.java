package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A cluster in which httpd runs on node-a, and begins to run on node-b. */
class NeverTwiceTest {

  private static final List<String> TWICE = List.of("httpd runs on node-a and on node-b");

  /** In nanoseconds: no machine is excused for so long. */
  private static final long LONG_AGO = Duration.ofHours(1).toNanos();

  private final ClusterSpec spec = spec();
  private final GroundTruth truth = new GroundTruth(spec);
  private final NodeGroundTruth former = truth.node("node-a");
  private final List<String> broken = new ArrayList<>();
  private Failures blocked = Failures.NONE;

  @Test
  void secondInstanceIsAViolation() {
    former.runs("httpd", true);

    assertEquals(TWICE, startedOnNodeB());
  }

  @Test
  void startAfterTheOtherInstanceStoppedIsAccepted() {
    former.runs("httpd", true);
    former.runs("httpd", false);

    assertEquals(List.of(), startedOnNodeB());
  }

  @Test
  void unresponsiveMachineIsExcused() {
    former.runs("httpd", true);
    former.beginUnresponsive();

    assertEquals(List.of(), startedOnNodeB());
  }

  @Test
  void beaconWithoutItsPlanIsExcusedUntilItHasOne() {
    former.runs("httpd", true);
    former.planLost(true, -LONG_AGO);
    assertEquals(List.of(), startedOnNodeB());

    former.planLost(false, -LONG_AGO);
    assertEquals(TWICE, startedOnNodeB());
  }

  @Test
  void droppedUnmanagedServiceIsExcusedUntilAPlanNamesItAgain() {
    former.runs("httpd", true);
    former.disowned("httpd");
    assertEquals(List.of(), startedOnNodeB());

    former.owned("httpd");
    assertEquals(TWICE, startedOnNodeB());
  }

  @Test
  void droppedServiceIsNotExcusedAfterARestart() {
    former.runs("httpd", true);
    former.disowned("httpd");
    former.runs("httpd", false);
    former.runs("httpd", true);

    assertEquals(TWICE, startedOnNodeB());
  }

  @Test
  void ownerMayRestartBesideAnInstanceBlockedSinceAPause() {
    former.runs("httpd", true);
    former.beginUnresponsive();
    startedOnNodeB();
    former.endUnresponsive(-LONG_AGO);
    assertEquals(TWICE, startedOnNodeB());
    broken.clear();

    blocked = new Failures(1, 0, null);
    assertEquals(List.of(), startedOnNodeB());

    former.runs("httpd", false);
    former.runs("httpd", true);
    assertEquals(TWICE, startedOnNodeB());
  }

  private List<String> startedOnNodeB() {
    NodeRecord nodeA = NodeRecord.UNSEEN.withFailures(Map.of("httpd", blocked));
    ClusterRecord record =
        new ClusterRecord(
            spec, Map.of("node-a", nodeA), Map.of(), List.of(), false, null, null, 1, List.of());
    truth.committed(record, 0);
    new NeverTwice()
        .observe(new Fact.ServiceChanged("web", "node-b", "httpd", true), truth, new Noted(broken));
    return broken;
  }

  private static ClusterSpec spec() {
    SpecResult read =
        SpecReader.read(
            "spec",
            """
            cluster: web
            beat: {interval: 1s, timeout: 30s}
            isolation: {after: 3s, do: stop}
            nodes: {node-a: {}, node-b: {}}
            groups:
              front:
                resources:
                  httpd:
                    type: systemd
                    unit: httpd
                    monitor: {interval: 10s, on-fail: block}
            """);
    return assertInstanceOf(SpecResult.Valid.class, read).spec();
  }
}
