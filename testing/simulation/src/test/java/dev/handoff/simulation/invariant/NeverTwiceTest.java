package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.spec.Monitor.OnFail;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A cluster in which httpd runs on node-a, and begins to run on node-b. */
class NeverTwiceTest {

  private static final List<String> TWICE = List.of("httpd runs on node-a and on node-b");

  /** No machine is excused for so long. */
  private static final long LONG_AGO_NANOS = Duration.ofHours(1).toNanos();

  private final CheckedCluster cluster =
      new CheckedCluster(
          new NeverTwice(),
          yaml ->
              yaml.replace("timeout: 8s", "timeout: 30s")
                      .replace(
                          "unit: httpd", "unit: httpd, monitor: {interval: 10s, on-fail: block}")
                  + "self-fencing: {after: 4s, do: stop}");
  private final GroundTruth truth = cluster.truth;
  private final NodeGroundTruth former = truth.node("node-a");
  private final List<String> broken = cluster.broken();

  @Test
  void secondInstanceIsAViolation() {
    former.setRunning("httpd", true);

    assertEquals(TWICE, startedOnNodeB());
  }

  @Test
  void fencingAloneIsCheckedToo() {
    var fenced = CheckedCluster.serving(new NeverTwice(), "fence: stop");
    fenced.truth.node("node-a").setRunning("httpd", true);
    fenced.truth.node("node-a").machinePaused().set(true, 0);
    fenced.truth.node("node-b").setRunning("httpd", true);

    fenced.see(new Fact.ServiceChanged("shop", "node-b", "httpd", true));

    assertEquals(TWICE, fenced.broken());
  }

  @Test
  void startAfterTheOtherInstanceStoppedIsAccepted() {
    former.setRunning("httpd", true);
    former.setRunning("httpd", false);

    assertEquals(List.of(), startedOnNodeB());
  }

  @Test
  void pausedMachineIsExcused() {
    former.setRunning("httpd", true);
    former.machinePaused().set(true, 0);

    assertEquals(List.of(), startedOnNodeB());
  }

  @Test
  void machineThatResumedASecondAgoIsNotExcused() {
    former.setRunning("httpd", true);
    former.machinePaused().set(true, -LONG_AGO_NANOS);
    former.machinePaused().set(false, -Duration.ofSeconds(1).toNanos());

    assertEquals(TWICE, startedOnNodeB());
  }

  @Test
  void missingBeaconDoesNotExcuseAUnit() {
    former.setRunning("httpd", true);
    former.beaconCannotStopServices().set(true, 0);

    assertEquals(TWICE, startedOnNodeB());
  }

  @Test
  void anotherServiceThatCannotBeKilledDoesNotExcuseAUnit() {
    former.setRunning("httpd", true);
    former.setUnkillable("db", true, 0);

    assertEquals(TWICE, startedOnNodeB());
  }

  @Test
  void overlapThatOutlastsItsExcuseIsAViolation() {
    former.setRunning("httpd", true);
    former.setUnkillable("httpd", true, 0);
    truth.node("node-b").setRunning("httpd", true);
    startedOnNodeB();

    former.setUnkillable("httpd", false, 0);
    cluster.see(new Fact.MachineLogged("shop", "node-a", "anything"));

    assertEquals(List.of(TWICE.getFirst() + ", although the reason for that has ended"), broken);
  }

  @Test
  void excusedOverlapMayLastWhileANewRecordLeavesTheGroupAsItIs() {
    former.setRunning("httpd", true);
    former.setUnkillable("httpd", true, 0);
    truth.node("node-b").setRunning("httpd", true);
    startedOnNodeB();

    former.setUnkillable("httpd", false, 0);
    Fact left = new Fact.MachineLogged("shop", "node-a", "web: left as it is, epoch 0");
    cluster.see(left);

    assertEquals(List.of(), broken);
  }

  @Test
  void droppedUnmanagedServiceIsExcusedUntilAPlanNamesItAgain() {
    former.setRunning("httpd", true);
    former.recordDroppedFromPlan("httpd");
    assertEquals(List.of(), startedOnNodeB());

    former.recordListedInPlan("httpd");
    assertEquals(TWICE, startedOnNodeB());
  }

  @Test
  void droppedServiceIsNotExcusedAfterARestart() {
    former.setRunning("httpd", true);
    former.recordDroppedFromPlan("httpd");
    former.setRunning("httpd", false);
    former.setRunning("httpd", true);

    assertEquals(TWICE, startedOnNodeB());
  }

  @Test
  void ownerMayRestartBesideAnInstanceBlockedSinceAPause() {
    former.setRunning("httpd", true);
    former.machinePaused().set(true, -LONG_AGO_NANOS);
    startedOnNodeB();
    former.machinePaused().set(false, -LONG_AGO_NANOS);
    assertEquals(TWICE, startedOnNodeB());
    broken.clear();

    cluster.reports("node-a", 1, OnFail.BLOCK);
    assertEquals(TWICE, startedOnNodeB(), "a fail-count without a failure is no excuse");
    broken.clear();

    former.recordServiceFailure("httpd");
    assertEquals(List.of(), startedOnNodeB());

    former.setRunning("httpd", false);
    former.setRunning("httpd", true);
    assertEquals(TWICE, startedOnNodeB());
  }

  private List<String> startedOnNodeB() {
    cluster.see(new Fact.ServiceChanged("shop", "node-b", "httpd", true));
    return broken;
  }
}
