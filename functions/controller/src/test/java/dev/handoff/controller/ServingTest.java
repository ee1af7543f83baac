package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.ServiceStatus.Outage;
import dev.handoff.controller.serving.ServiceStatus.State;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether a group is served, as beats grow old and clocks disagree. */
class ServingTest {
  private static final Specs SELF_FENCING =
      Specs.twoNodes().selfFencing(new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP));

  @Test
  void anOldBeatDoesNotShowThatAGroupIsServed() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    assertEquals(State.SERVED, after(cluster, 3).state());
    assertEquals(State.UNKNOWN, after(cluster, 4).state());
    assertEquals(
        "no heartbeat from node-a for 70 s; it may still serve", after(cluster, 70).reason());
  }

  @Test
  void aSelfFencedOwnerHasStoppedOnceItsTimeIsOver() {
    TestCluster cluster = TestCluster.serving(SELF_FENCING.spec());
    assertEquals(State.UNKNOWN, after(cluster, 3).state());
    assertTrue(after(cluster, 70).isDown());
    assertEquals(cluster.time.now().plusMillis(3300), after(cluster, 70).since());
  }

  @Test
  void selfFencingStopsNothingInMaintenance() {
    TestCluster cluster = TestCluster.serving(SELF_FENCING.spec());
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    assertEquals(State.UNKNOWN, after(cluster, 70).state());
  }

  @Test
  void selfFencingDoesNotStopAServiceThatRunsEverywhere() {
    TestCluster cluster =
        TestCluster.serving(
            SELF_FENCING
                .resources(Specs.EIP, Specs.service("httpd", Service.Runs.EVERYWHERE))
                .spec());
    assertEquals(State.UNKNOWN, after(cluster, 70).state());
  }

  @ParameterizedTest
  @ValueSource(ints = {-600, 600})
  void aWrongClockOnTheOwnerIsNoOutage(int seconds) {
    TestCluster cluster = TestCluster.serving(SELF_FENCING.spec());
    cluster.clock.jump(cluster.time.now().plusSeconds(seconds));
    cluster.node("node-a").beat();
    ServiceStatus status = after(cluster, -seconds);
    assertEquals(State.UNKNOWN, status.state());
    assertTrue(status.describe().contains("clock"), status::describe);
  }

  @Test
  void anAddressWhoseOnlyServiceTheSpecStopsIsNotServed() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.apply(
        Specs.twoNodes()
            .with(
                "httpd",
                own -> new ResourceOptions(own.meta(), GroupSpec.TargetRole.STOPPED, true, true)));
    cluster.advance(3);
    assertEquals(State.NOT_SERVED, after(cluster, 0).state());
    assertEquals(Outage.INTENDED, after(cluster, 0).outage());
  }

  @Test
  void anEvaluationReportsAPartialStartAsDown() {
    var outcome = (Outcome.Evaluated) AlertScenario.PARTIAL_START.cluster().evaluate();
    assertEquals(
        1,
        outcome.record().spec().groups().stream()
            .map(outcome.serving()::statusOf)
            .filter(ServiceStatus::isDown)
            .count());
  }

  @Test
  void aPartialStartResolvesNoIncident() {
    List<String> resolves =
        AlertScenario.PARTIAL_START.advance().stream()
            .map(alert -> alert.attributes().getOrDefault("resolves", ""))
            .distinct()
            .toList();
    assertEquals(List.of("false"), resolves);
  }

  private static ServiceStatus after(TestCluster cluster, int seconds) {
    ClusterRecord record = cluster.record();
    return new Serving(
            record,
            cluster.channel.read(cluster.spec),
            Map.of(),
            cluster.time.now().plusSeconds(seconds))
        .statusOf(record.spec().groups().getFirst());
  }
}
