package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.CloudFinding;
import dev.handoff.controller.record.DeniedCall;
import dev.handoff.controller.record.ObservationCache;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Notice;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node has failed one of the schedule's checks of the cloud. */
class LastChoiceTest {

  private TestCluster cluster = TestCluster.serving(SourceCheckTest.ROUTED.threeNodes().spec());

  @ParameterizedTest
  @CsvSource({"nothing, node-b", "finding, node-c", "source check, node-c", "denied call, node-c"})
  void aFailoverTakesAnotherBackup(String fault, String chosen) {
    String eni = String.valueOf(Samples.node(cluster.spec, "node-b").networkInterface());
    switch (fault) {
      case "finding" -> findFaultOn("node-b");
      case "source check" -> observe(cache -> cache.withSourceCheckedInterfaces(List.of(eni)));
      case "denied call" ->
          observe(
              cache -> cache.withDeniedCalls(List.of(new DeniedCall("route", "node-b", "a call"))));
      default -> {}
    }

    loseTheOwner();

    assertServesOn(chosen);
    assertEquals(List.of("node-a", chosen), owners());
  }

  @Test
  void aFailoverTakesTheNodeIfNoOtherIsLeft() {
    findFaultOn("node-b");
    cluster.operate(new OperatorCommand.Standby("node-c", true));

    loseTheOwner();

    assertServesOn("node-b");
  }

  @Test
  void aFailoverGoesAheadIfEveryBackupHasAFinding() {
    findFaultOn("node-b", "node-c");

    loseTheOwner();

    assertServesOn("node-b");
  }

  @Test
  void anOwnerWhoseServiceKeepsFailingIsLeftForTheNode() {
    cluster = TestCluster.serving(Specs.twoNodes().spec());
    findFaultOn("node-b");

    cluster.node("node-a").fail("web", "httpd", false);
    cluster.node("node-a").fail("web", "httpd", true);
    cluster.advance(6);

    assertServesOn("node-b");
  }

  @Test
  void anOwnerThatIsDrainedIsLeftForTheNode() {
    cluster = TestCluster.serving(Specs.twoMembers().spec());
    findFaultOn("i-2");

    cluster.node("i-1").notice(Notice.REBALANCE);
    cluster.schedule();
    cluster.advance(6);

    assertServesOn("i-2");
  }

  @Test
  void anOwnerThatFailsAWeightedProbeIsLeftForTheNode() {
    var timing = new Probe.Timing(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ZERO);
    var probe =
        new Probe.Command("fit", List.of("check"), timing, Probe.Command.Result.EXIT_CODE, false);
    Rule fit = new Rule.Compare("fit", Rule.Operator.EQ, "1", Rule.Type.NUMBER);
    cluster =
        TestCluster.serving(
            Specs.twoNodes().ruled(fit, new Score(5000)).spec().withProbes(List.of(probe)));
    cluster.actors.values().forEach(node -> node.measures("fit", "1"));
    findFaultOn("node-b");

    cluster.node("node-a").measures("fit", "0");
    cluster.schedule();
    cluster.advance(6);

    assertServesOn("node-b");
  }

  @Test
  void anOwnerThatFailsTheOutsideCheckIsLeftForTheNode() {
    cluster = OutsideCheckTest.cluster(OutsideCheck.OnFail.MOVE);
    OutsideCheckTest.finds(cluster, true);
    findFaultOn("node-b");

    OutsideCheckTest.finds(cluster, false);

    assertServesOn("node-b");
  }

  @Test
  void aFindingOnTheOwnerMovesNothing() {
    findFaultOn("node-a");

    assertEquals(List.of("node-a"), owners());
  }

  @Test
  void anOperatorMayChooseTheNode() {
    findFaultOn("node-b");

    cluster.operate(TestRecords.move("web", "node-b", null));
    cluster.advance(6);

    assertServesOn("node-b");
  }

  @Test
  void aFailbackWaitsForTheRepair() {
    cluster = TestCluster.serving(Specs.twoNodes().spec());
    findFaultOn("node-b");

    cluster.apply(Specs.twoNodes().preferring("node-b", Score.INFINITY.value()).spec());
    cluster.schedule();
    cluster.schedule();

    assertServesOn("node-a");
    String explanation = cluster.explain("web").toString();
    assertTrue(explanation.contains("node-b has failed a check of the cloud"), explanation);

    findFaultOn();

    assertServesOn("node-b");
  }

  @Test
  void theOnlyBackupGetsOneWarning() {
    cluster = TestCluster.serving(Specs.twoNodes().spec());

    findFaultOn("node-b");
    cluster.after(Duration.ofMinutes(20));

    assertEquals(
        List.of(WarningKind.CLOUD_CHECK_FAILED),
        cluster.events(ClusterEvent.WarningRaised.class).stream()
            .map(raised -> raised.warning().kind())
            .toList());
  }

  private void assertServesOn(String node) {
    assertEquals(node, cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
  }

  private List<String> owners() {
    return cluster.events(ClusterEvent.OwnerChanged.class).stream()
        .map(ClusterEvent.OwnerChanged::to)
        .toList();
  }

  private void loseTheOwner() {
    cluster.node("node-a").die();
    cluster.node("node-b").reportMissed(cluster.node("node-a"), Duration.ofSeconds(5));
    cluster.node("node-c").reportMissed(cluster.node("node-a"), Duration.ofSeconds(5));
    cluster.advance(6);
  }

  private void findFaultOn(String... nodes) {
    List<CloudFinding> findings =
        Stream.of(nodes)
            .map(node -> CloudFinding.of("resources", "eni-1", node, "it is detached", "attach it"))
            .toList();
    observe(cache -> cache.withCloudFindings(findings));
  }

  /** Saves a result as the scheduled checks do, and lets two scheduled runs pass. */
  private void observe(UnaryOperator<ObservationCache> change) {
    String name = cluster.spec.cluster();
    var found = (ClusterStore.Reading.Found) cluster.store.read(name);
    var record = found.record();
    cluster.store.commit(
        name, found.version(), record.withObservations(change.apply(record.observations())));
    cluster.schedule();
    cluster.schedule();
  }
}
