package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client of web gets no answer. */
class ServedDuringFaultsTest {

  private CheckedCluster cluster = new CheckedCluster(new ServedDuringFaults(), "");

  @Test
  void anOutageOfTwoMinutesNeedsNothingYet() {
    waits(120, "node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aLongerOneNeedsACriticalAlert() {
    receive("warning");
    waits(170);

    assertTrue(cluster.broken().getFirst().contains("no critical alert"));
  }

  @Test
  void withoutANodeTheAlertIsEnough() {
    receive("critical");
    waits(600);

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void withAHealthyNodeItIsNot() {
    receive("critical");
    waits(600, "node-b");

    assertTrue(cluster.broken().getFirst().contains("node-b could have served"));
  }

  @Test
  void aServiceThatMayNotRunTwiceWaitsForANodeThatCannotStopIt() {
    selfFences("");
    cluster.truth.node("node-a").unkillable("httpd", true, 0);

    waits(600, "node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void itDoesNotWaitForANodeThatWasOnlyNeverToldToStop() {
    selfFences("");

    waits(600, "node-b");

    assertFalse(cluster.broken().isEmpty());
  }

  @Test
  void aFenceNeedsNoWordOfTheOldNode() {
    selfFences("fence: stop");
    cluster.truth.node("node-a").unkillable("httpd", true, 0);

    waits(600, "node-b");

    assertFalse(cluster.broken().isEmpty());
  }

  @Test
  void anOrderExcusesOnlyWhileTheFirstGroupIsDown() {
    withDatabase("{type: order, first: data, then: web}");
    waits(600, "node-b");
    assertEquals(List.of(), cluster.broken());

    cluster.truth.node("node-b").up("db").set(true, cluster.nowNanos);
    waits(60, "node-b");
    assertEquals(List.of(), cluster.broken());

    waits(600, "node-b");
    assertFalse(cluster.broken().isEmpty());
  }

  @Test
  void theFirstGroupOfAnOrderIsNotExcusedByTheLaterOne() {
    withDatabase("{type: order, first: web, then: data}");

    waits(600, "node-b");

    assertFalse(cluster.broken().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "INFINITY,  node-a, true",
    "INFINITY,  node-b, false",
    "-INFINITY, node-a, false",
    "-INFINITY, node-b, true",
    "50,        node-a, false"
  })
  void aColocationExcusesOnlyTheNodesThatItRulesOut(String score, String at, boolean excused) {
    withDatabase("{type: colocation, group: web, with: data, score: " + score + "}");
    cluster.truth.node(at).up("db").set(true, 0);

    waits(600, "node-b");

    assertEquals(excused, cluster.broken().isEmpty());
  }

  @Test
  void aFailureExcusesUntilItsCleanup() {
    cluster = new CheckedCluster(new ServedDuringFaults());
    receive("critical");
    cluster.truth.node("node-b").markFaulted("httpd");
    cluster.commits(new ClusterEvent.ResourceFailed("httpd", "node-b", 2, 2, null, null));
    waits(600, "node-b");
    assertEquals(List.of(), cluster.broken());

    cluster.grants(new OperatorCommand.Cleanup("web", null));
    waits(600, "node-b");

    assertFalse(cluster.broken().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"true, 240, true", "false, 240, false", "true, 600, false"})
  void aBackoffExcusesOnlyTheMinutesAfterARestart(boolean restarted, int seconds, boolean excused) {
    receive("critical");
    cluster.truth.node("node-b").markFaulted("httpd");
    cluster.commits(new ClusterEvent.ResourceFailed("httpd", "node-b", 2, 2, null, null));
    Fact start = new Fact.ServiceChanged("shop", "node-a", "httpd", true);
    cluster.see(start);
    NodeGroundTruth owner = cluster.truth.node("node-a");
    owner.runs("httpd", true);
    owner.markFaulted("httpd");
    owner.fails("httpd", true);
    if (restarted) {
      cluster.see(start);
    }

    waits(seconds, "node-b");

    assertEquals(excused, cluster.broken().isEmpty(), cluster.broken()::toString);
  }

  @Test
  void aRestoreExcusesUntilTheSpecIsApplied() {
    receive("critical");
    cluster.see(new Fact.Restored("shop", cluster.version, null));
    waits(600, "node-b");
    assertEquals(List.of(), cluster.broken());

    var apply = OperatorCommand.Apply.ofSpec(cluster.truth.spec());
    cluster.see(new Fact.Granted("shop", 1, apply, cluster.nowNanos));
    waits(600, "node-b");

    assertFalse(cluster.broken().isEmpty());
  }

  @Test
  void aCloudThatRefusesIsNoReasonToSayNothing() {
    long nanos = 600 * CheckedCluster.SECOND_NANOS;
    cluster.see(
        new Fact.FaultBegan("shop", new Fault(FaultKind.CLOUD_REFUSES, 0, nanos, 0, 0, 1, 0), ""));

    waits(170, "node-b");

    assertTrue(cluster.broken().getFirst().contains("no critical alert"));
  }

  @Test
  void anOutageOfTheStoreExcusesOnlyWhileItLasts() {
    Fault fault = new Fault(FaultKind.STORE_DOWN, 0, 600 * CheckedCluster.SECOND_NANOS, 0, 0, 1, 0);
    cluster.see(new Fact.FaultBegan("shop", fault, ""));
    waits(700, "node-b");
    assertEquals(List.of(), cluster.broken());

    waits(100, "node-b");
    assertFalse(cluster.broken().isEmpty());
  }

  /** The old owner still runs the service, its beats arrive, and a person knows of the outage. */
  private void selfFences(String more) {
    cluster =
        new CheckedCluster(
            new ServedDuringFaults(),
            yaml ->
                yaml.replace("timeout: 8s", "timeout: 30s")
                    + "self-fencing: {after: 4s, do: stop}\n"
                    + more);
    NodeGroundTruth owner = cluster.truth.node("node-a");
    owner.runs("httpd", true);
    owner.impaired(false, 0);
    owner.stored("boot", 1, Long.MAX_VALUE);
    receive("critical");
  }

  /** A second group has the service db. Both nodes are in contact. */
  private void withDatabase(String constraint) {
    String data = "groups:\n  data: {resources: {db: {type: systemd, unit: db}}}\n";
    cluster =
        new CheckedCluster(
            new ServedDuringFaults(),
            yaml -> yaml.replace("groups:\n", data) + "constraints: [" + constraint + "]");
    cluster.truth.machines().forEach(node -> cluster.truth.node(node).impaired(false, 0));
    receive("critical");
  }

  private void receive(String severity) {
    Map<String, String> attributes = Map.of("group", "web", "severity", severity);
    cluster.see(new Fact.Received("shop", new Alert("1", "shop", "down", "", "{}", attributes)));
  }

  private void waits(int seconds, String... spares) {
    for (int i = 0; i < seconds; i++) {
      cluster.nowNanos += CheckedCluster.SECOND_NANOS;
      cluster.see(new Fact.FunctionBegan("shop", 1, Trigger.SCHEDULE));
      cluster.see(
          new Fact.Unanswered("shop", "web", "eip", "node-a", false, false, 0, List.of(spares)));
    }
  }

  @ParameterizedTest
  @CsvSource({"0, true", "600, false"})
  void aWarningOfANewCheckExcusesOnlyAnOutageThatCameWithItsSpec(int since, boolean excused) {
    Alert alert = new Alert("1", "shop", "down", "httpd is unproven", "{}", Map.of("group", "web"));
    cluster.see(new Fact.Received("shop", alert));
    long sinceNanos = since * CheckedCluster.SECOND_NANOS;

    cluster.pass(Duration.ofMinutes(20));
    cluster.see(new Fact.FunctionBegan("shop", 1, Trigger.SCHEDULE));
    cluster.see(
        new Fact.Unanswered("shop", "web", "eip", "node-a", false, false, sinceNanos, List.of()));

    assertEquals(excused, cluster.broken().isEmpty());
  }
}
