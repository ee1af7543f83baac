package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.memory.FaultyAddresses.Fault;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Notice;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A switchover asks the cloud, stops, moves and starts. If it fails, node-a serves again. */
class SwitchoverTest {
  private static final OperatorCommand MOVE = TestRecords.move("web", "node-b", null);
  private static final OperatorCommand STANDBY = TestRecords.standby("node-a");
  private static final OperatorCommand BAN = TestRecords.ban("web", "node-a", null);
  private static final Address ROUTE =
      new Address.Route("route", "0.0.0.0/0", List.of("rtb-1"), false, null);
  private static final Specs WEB = Specs.twoNodes();

  static Stream<OperatorCommand> commands() {
    return Stream.of(MOVE, STANDBY, BAN);
  }

  static Stream<OperatorCommand> acts() {
    return Stream.of(STANDBY, new OperatorCommand.Cleanup("web", null));
  }

  @Test
  void theAddressStaysUntilTheProgramHasStopped() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.node("node-a").ignoresOrders(true);

    cluster.operate(MOVE);
    cluster.advance(2);

    assertInstanceOf(Phase.Releasing.class, cluster.phase());
    assertEquals(new Place.AtNode("node-a"), place(cluster, Specs.EIP));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void aSilentCloudFailsTheCommandAndStopsNothing(OperatorCommand command) {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.outage("no answer");

    Reply reply = cluster.operate(command);
    cluster.schedule();

    String why = assertInstanceOf(Reply.Refused.class, reply).why();
    assertTrue(why.contains("node-a still serves web") && why.contains("no answer"), why);
    assertEquals(1, cluster.group().epoch());
  }

  @Test
  void aMoveThatTheCloudDidNotAnswerIsNotRepeated() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.outage("no answer");
    cluster.operate(MOVE);

    cluster.addresses.heal();
    cluster.schedule();

    assertEquals(1, cluster.group().epoch());
  }

  @Test
  void aGroupLeavesABannedNodeOnceTheCloudAnswers() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.outage("no answer");
    cluster.operate(BAN);
    cluster.schedule();

    cluster.addresses.heal();
    cluster.schedule();
    cluster.advance(3);

    assertServedBy("node-b", cluster);
  }

  @Test
  void aDryRunThatKeepsFailingIsMailedOnce() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.outage("no answer");

    cluster.operate(BAN);
    for (int minute = 0; minute < 4; minute++) {
      cluster.schedule();
    }

    assertEquals(
        1,
        cluster.notifier.delivered().stream()
            .filter(mail -> mail.alert().subject().contains("switchover from node-a has failed"))
            .count());
  }

  @Test
  void aSpecThatForbidsTheOwnerWaitsForTheCloudToo() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.outage("no answer");

    cluster.apply(
        WEB.constrained(new Constraint.OnNode("web", "node-a", Score.MINUS_INFINITY)).spec());
    cluster.schedule();

    assertEquals(1, cluster.group().epoch());
  }

  @Test
  void noAddressFollowsAHandoverToANodeThatANewSpecForbidsForAService() {
    Specs web = Specs.twoNodes().resources(Specs.EIP, Specs.service("httpd", Service.Runs.ACTIVE));
    TestCluster cluster = TestCluster.serving(web.spec());
    cluster.node("node-a").ignoresOrders(true);
    cluster.apply(web.preferring("node-b", 1000).spec());
    cluster.advance(2);
    assertEquals("node-b", cluster.group().owner());
    assertTrue(cluster.phase() instanceof Phase.Releasing, cluster.phase()::toString);

    Specs forbidden =
        web.preferring("node-b", 1000)
            .constrained(new Constraint.OnNode("httpd", "node-a", Score.MINUS_INFINITY))
            .constrained(new Constraint.OnNode("httpd", "node-b", Score.MINUS_INFINITY));
    cluster.operate(OperatorCommand.Apply.ofSpec(forbidden.spec()).withAllAgreed());
    cluster.node("node-a").ignoresOrders(false);
    cluster.advance(4);

    assertEquals(
        List.of(),
        cluster.addresses.calls().stream().filter(call -> call.node().equals("node-b")).toList());
  }

  @Test
  void aNodeWhoseDryRunIsDeniedIsPassedOver() {
    TestCluster cluster = TestCluster.serving(WEB.threeNodes().spec());
    cluster.addresses.deny("node-b");

    cluster.operate(STANDBY);
    cluster.advance(3);

    assertServedBy("node-c", cluster);
    assertEquals(2, cluster.group().epoch());
  }

  @Test
  void aFailoverMakesNoDryRun() {
    TestCluster cluster = TestCluster.serving(WEB.spec());

    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(3);

    assertServedBy("node-b", cluster);
    assertEquals(0, cluster.addresses.dryRuns());
  }

  @Test
  void theStopWaitsWhileTheCallOfTheLastMoveMayStillLand() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.failNext(Specs.EIP.name(), Fault.LOSE_REPLY);
    cluster.operate(MOVE);
    cluster.advance(2);

    cluster.operate(TestRecords.move("web", "node-a", null));
    cluster.advance(2);

    assertServedBy("node-a", cluster);
  }

  @Test
  void waitingForAHeartbeatDoesNotUseUpTheTimeForTheAddressMove() {
    var slow = BeatSpec.withoutLink(Duration.ofSeconds(30), Duration.ofSeconds(105));
    TestCluster cluster = TestCluster.serving(WEB.resources(Specs.EIP).spec().withBeat(slow));
    cluster.after(Duration.ZERO);
    cluster.addresses.failNext(Specs.EIP.name(), Fault.APPLY_LATE);

    cluster.operate(STANDBY);
    cluster.advance(4);

    assertServedBy("node-b", cluster);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void aRefusedMoveReturnsAndIsNotRepeated(OperatorCommand command) {
    TestCluster cluster = afterRefused(command);
    long epoch = cluster.group().epoch();

    cluster.addresses.heal();
    cluster.after(Duration.ofMinutes(30));

    assertServedBy("node-a", cluster);
    assertEquals(epoch, cluster.group().epoch());
  }

  @ParameterizedTest
  @EnumSource(Service.Runs.class)
  void oneRefusedAddressBringsTheOtherBackUnderStandby(Service.Runs runs) {
    TestCluster cluster =
        TestCluster.serving(WEB.resources(Specs.EIP, ROUTE, Specs.service("httpd", runs)).spec());
    cluster.addresses.failNext("route", Collections.nCopies(9, Fault.REFUSE).toArray(Fault[]::new));

    cluster.operate(STANDBY);
    cluster.advance(4);

    assertServedBy("node-a", cluster);
  }

  @Test
  void theServiceReturnsWhileACloudThatWentDownAfterItsDryRunStaysDown() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.operate(STANDBY);

    cluster.addresses.outage("no answer");
    cluster.advance(10);

    assertTrue(cluster.node("node-a").isActive("web"));
  }

  @Test
  void theReturnWaitsUntilAnOverlappingNodeHasStopped() {
    TestCluster cluster = TestCluster.serving(WEB.overlapping().spec());
    cluster.operate(STANDBY);
    cluster.addresses.outage("no answer");
    cluster.advance(2);

    cluster.node("node-b").ignoresOrders(true);
    cluster.advance(6);

    assertEquals("node-a", cluster.owner());
    assertFalse(cluster.node("node-a").isActive("web"));
  }

  @Test
  void aColocatedGroupReturnsToo() {
    Constraint beside = new Constraint.Colocation("jobs", "web", Score.INFINITY, null);
    TestCluster cluster = TestCluster.serving(WEB.beside(WEB.group("jobs", "cron"), beside));
    cluster.addresses.refuse("node-b");

    cluster.operate(STANDBY);
    cluster.advance(6);

    assertServedBy("node-a", cluster);
    assertTrue(cluster.node("node-a").isActive("jobs"));
  }

  @Test
  void anotherGroupStillLeavesTheNodeOnStandby() {
    TestCluster cluster = TestCluster.serving(WEB.beside(WEB.group("jobs", "cron")));
    cluster.addresses.refuse("node-b");

    cluster.operate(STANDBY);
    cluster.advance(6);
    cluster.schedule();

    assertServedBy("node-a", cluster);
    assertTrue(cluster.node("node-b").isActive("jobs"));
  }

  @Test
  void aFailedDrainIsNotRepeated() {
    TestCluster cluster = TestCluster.serving(Specs.twoMembers().spec());
    String owner = Objects.requireNonNull(cluster.owner());
    cluster.addresses.failNext(Specs.EIP.name(), Fault.REFUSE);

    cluster.node(owner).notice(Notice.REBALANCE);
    cluster.advance(6);
    cluster.schedule();

    assertServedBy(owner, cluster);
    assertEquals(3, cluster.group().epoch());
  }

  @ParameterizedTest
  @MethodSource("acts")
  void anOperatorAsksForAnotherAttempt(OperatorCommand act) {
    TestCluster cluster = afterRefused(BAN);
    cluster.addresses.heal();

    cluster.operate(act);
    cluster.advance(4);

    assertServedBy("node-b", cluster);
  }

  @Test
  void theSameSpecAsksForNoOtherAttempt() {
    TestCluster cluster = afterRefused(STANDBY);
    cluster.addresses.heal();

    cluster.apply(WEB.spec());
    cluster.schedule();

    assertServedBy("node-a", cluster);
  }

  @Test
  void aPinnedGroupStillFailsOver() {
    TestCluster cluster = afterRefused(STANDBY);
    cluster.addresses.heal();

    cluster.node("node-a").fail("web", "httpd", false);
    cluster.node("node-a").fail("web", "httpd", true);
    cluster.advance(4);

    assertServedBy("node-b", cluster);
    assertEquals(List.of(), cluster.record().constraints());
  }

  @Test
  void aNodeThatShutDownDuringTheMoveIsNotSaidToServe() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.operate(STANDBY);
    cluster.addresses.outage("no answer");

    cluster.node("node-a").leave();
    cluster.advance(10);
    cluster.schedule();

    String why = cluster.explain("web").why().toString();
    assertFalse(why.contains("still serves"), why);
  }

  @Test
  void aNodeWhoseStandbyHasFailedServesOnWhenTheOtherNodeShutsDown() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.outage("no answer");
    cluster.operate(STANDBY);

    cluster.node("node-b").leave();
    cluster.schedule();
    cluster.schedule();

    assertEquals(1, cluster.group().epoch());
  }

  @Test
  void aStandbyThatTheCloudFailsIsWithdrawn() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.outage("no answer");

    String reply = cluster.operate(STANDBY).toString();

    assertTrue(reply.contains("The standby of node-a is withdrawn"), reply);
    assertFalse(cluster.record().node("node-a").standby());
  }

  @Test
  void aCleanupDoesNotLetAFailedBanStopTheLastServer() {
    TestCluster cluster = afterRefused(BAN);
    cluster.node("node-b").leave();
    cluster.schedule();

    cluster.operate(new OperatorCommand.Cleanup("web", null));
    cluster.advance(3);

    assertServedBy("node-a", cluster);
  }

  @Test
  void aRepeatedStandbyStopsTheGroupIfNoNodeIsLeft() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.outage("no answer");
    cluster.operate(STANDBY);
    cluster.node("node-b").leave();
    cluster.schedule();

    cluster.operate(STANDBY.withConsent());
    cluster.advance(3);

    assertFalse(cluster.node("node-a").isActive("web"));
  }

  @Test
  void theCleanupThatExplainNamesAllowsTheSameMoveAgain() {
    TestCluster cluster = afterRefused(MOVE);
    cluster.addresses.heal();
    String why = cluster.explain("web").why().toString();

    cluster.operate(new OperatorCommand.Cleanup("web", null));
    cluster.operate(MOVE);
    cluster.advance(4);

    assertTrue(why.contains("'handoff cleanup web'"), why);
    assertServedBy("node-b", cluster);
  }

  @Test
  void explainSaysThatTheNodeStillServes() {
    TestCluster cluster = afterRefused(STANDBY);

    String why = cluster.explain("web").why().toString();

    assertTrue(why.contains("web stays on node-a") && why.contains("node-a still serves"), why);
  }

  private static TestCluster afterRefused(OperatorCommand command) {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.refuse("node-b");
    cluster.operate(command);
    cluster.advance(4);
    return cluster;
  }

  private static Place place(TestCluster cluster, Address address) {
    return cluster.addresses.locate(cluster.record().spec(), List.of(address)).getFirst().place();
  }

  private static void assertServedBy(String node, TestCluster cluster) {
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertEquals(node, cluster.owner());
    assertEquals(new Place.AtNode(node), place(cluster, Specs.EIP));
  }
}
