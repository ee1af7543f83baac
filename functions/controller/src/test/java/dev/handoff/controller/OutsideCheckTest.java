package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Page;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.OutsideCheck.OnFail;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The backup checks the group as a client would. */
class OutsideCheckTest {

  private static final OutsideReport.Failure NO_ANSWER = new OutsideReport.Failure(1, "no answer");

  private static OutsideCheck check(int port, OnFail onFail) {
    return new OutsideCheck(
        Monitor.Check.Tcp.connectOnly("127.0.0.1", port),
        OutsideCheck.DEFAULT_INTERVAL,
        OutsideCheck.DEFAULT_TIMEOUT,
        onFail);
  }

  static TestCluster cluster(OnFail onFail) {
    ClusterSpec spec = Specs.twoNodes().spec();
    return TestCluster.serving(
        spec.withEachGroup(group -> group.withOutside(check(443, onFail)))
            .withLink(LinkSpec.DEFAULT));
  }

  /** The backup reports this about the owner, and two runs of the schedule see it. */
  private static void finds(TestCluster cluster, boolean passes, long epoch, int port) {
    String owner = Objects.requireNonNull(cluster.owner());
    var report =
        new OutsideReport(
            "web",
            owner,
            epoch,
            OutsideReport.idOf(check(port, OnFail.ALERT)),
            null,
            passes ? null : NO_ANSWER);
    cluster.node(owner.equals("node-a") ? "node-b" : "node-a").findsOutside(report);
    cluster.schedule();
    cluster.schedule();
  }

  static void finds(TestCluster cluster, boolean passes) {
    finds(cluster, passes, cluster.group().epoch(), 443);
  }

  private static boolean isAlerted(TestCluster cluster) {
    return ActiveWarning.findRaised(cluster.record(), WarningKind.OUTSIDE_CHECK_FAILED, "web")
        .isPresent();
  }

  @Test
  void aCheckThatHasNeverPassedChangesNothing() {
    TestCluster cluster = cluster(OnFail.MOVE);

    finds(cluster, false);

    assertFalse(isAlerted(cluster));
    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aFailureAfterAPassIsOnePageAndNoMove() {
    TestCluster cluster = cluster(OnFail.ALERT);
    finds(cluster, true);

    finds(cluster, false);
    cluster.after(Duration.ofHours(1));

    List<Alert> pages = cluster.pages();
    assertEquals(1, pages.size(), pages::toString);
    assertTrue(pages.getFirst().text().contains("node-b finds: no answer"), pages::toString);
    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aGroupThatIsNotReachedDoesNotCountAsServed() {
    TestCluster cluster = cluster(OnFail.ALERT);
    finds(cluster, true);

    finds(cluster, false);

    assertEquals(
        "not served: its outside-check fails: node-a reports that it runs, but node-b finds: no answer",
        judgement(cluster));
  }

  @Test
  void anOutageBeginsWithTheFailingCheckAlthoughAnotherFaultConfirmsIt() {
    TestCluster cluster = cluster(OnFail.ALERT);
    finds(cluster, true);
    cluster.node("node-b").findsOutside(failure(cluster, 1));
    cluster.advance(1);
    cluster.evaluate();
    Instant firstFailure = cluster.clock.now();
    cluster.advance(2);

    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(5);
    finds(cluster, true);

    Instant since = cluster.events(ClusterEvent.OutageEnded.class).getLast().since();
    assertFalse(since.isAfter(firstFailure), since + " is after " + firstFailure);
  }

  @Test
  void aMoveThatHelpsPagesNobody() {
    TestCluster cluster = cluster(OnFail.MOVE);
    finds(cluster, true);

    cluster.node("node-b").findsOutside(failure(cluster, 1));
    cluster.advance(10);
    cluster.node("node-b").findsOutside(failure(cluster, 2));
    cluster.advance(10);

    assertEquals("node-b", cluster.owner());
    assertEquals(List.of(), cluster.pages());
    Duration told = cluster.events(ClusterEvent.OwnerChanged.class).getLast().detect();
    assertTrue(told.compareTo(cluster.spec.beat().timeout()) >= 0, told::toString);
  }

  private static OutsideReport failure(TestCluster cluster, int reports) {
    return new OutsideReport(
        "web",
        cluster.owner(),
        cluster.group().epoch(),
        OutsideReport.idOf(check(443, OnFail.ALERT)),
        null,
        new OutsideReport.Failure(reports, "no answer"));
  }

  @Test
  void aFindingEndsWithItsOwner() {
    TestCluster cluster = cluster(OnFail.ALERT);
    finds(cluster, true);
    finds(cluster, false);

    cluster.node("node-a").leave();
    cluster.schedule();
    cluster.advance(3);

    assertFalse(isAlerted(cluster));
    assertEquals("served by node-b", judgement(cluster));
  }

  @Test
  void aFindingOutlastsItsWitness() {
    TestCluster cluster = cluster(OnFail.ALERT);
    finds(cluster, true);
    finds(cluster, false);

    cluster.node("node-b").leave();
    cluster.schedule();

    assertTrue(isAlerted(cluster));
    assertTrue(judgement(cluster).startsWith("not served"));
  }

  private static String judgement(TestCluster cluster) {
    ClusterRecord record = cluster.record();
    return new Serving(record, cluster.channel.read(record.spec()), Map.of(), cluster.time.now())
        .statusOf(record.spec().groups().getFirst())
        .describe();
  }

  @Test
  void aSwitchoverReturnsOnceIfTheCheckNeverPassesOnTheNewOwner() {
    TestCluster cluster = cluster(OnFail.ALERT);
    finds(cluster, true);
    cluster.operate(TestRecords.move("web", "node-b", null));
    cluster.advance(4);

    finds(cluster, false);
    cluster.schedule();
    assertEquals("node-a", cluster.owner());

    finds(cluster, false);
    cluster.schedule();
    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aProbationPassesIfNoNodeReportsInTime() {
    TestCluster cluster = cluster(OnFail.MOVE);
    finds(cluster, true);
    cluster.operate(TestRecords.standby("node-a"));
    cluster.schedule();

    finds(cluster, false);
    cluster.schedule();

    assertEquals("node-b", cluster.owner());
    assertTrue(isAlerted(cluster));
  }

  /** Returns a cluster that has failed over to node-b, and whose node-a is back. */
  private static TestCluster afterFailover(OnFail onFail) {
    TestCluster cluster = cluster(onFail);
    finds(cluster, true);
    cluster.node("node-a").leave();
    cluster.schedule();
    cluster.node("node-a").reboot();
    cluster.schedule();
    return cluster;
  }

  @ParameterizedTest
  @EnumSource(OnFail.class)
  void aFailoverReturnsIfTheCheckNeverPassesOnTheNewOwner(OnFail onFail) {
    TestCluster cluster = afterFailover(onFail);

    finds(cluster, false);
    cluster.schedule();

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aNewOwnerKeepsTheGroupUntilANewerHeartbeatConfirmsItsFailure() {
    TestCluster cluster = afterFailover(OnFail.ALERT);
    cluster.node("node-a").findsOutside(failure(cluster, 1));
    cluster.advance(1);
    cluster.evaluate(Trigger.BEAT);
    cluster.advance(10);

    cluster.evaluate(Trigger.BEAT);
    cluster.evaluate(Trigger.BEAT);

    assertTrue(isAlerted(cluster));
    assertEquals("node-b", cluster.owner());
  }

  @Test
  void aNewOwnerThatHasPassedOnceIsOnlyReported() {
    TestCluster cluster = afterFailover(OnFail.ALERT);
    finds(cluster, true);

    finds(cluster, false);
    cluster.after(Duration.ofHours(1));

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void aPassInAnEarlierTurnDoesNotCount() {
    TestCluster cluster = afterFailover(OnFail.ALERT);
    finds(cluster, true);
    cluster.node("node-b").leave();
    cluster.schedule();
    cluster.node("node-b").reboot();
    cluster.schedule();

    finds(cluster, false);
    cluster.schedule();

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void theReportOfANodeThatLostTheGroupByThisCheckDoesNotBringItBack() {
    TestCluster cluster = cluster(OnFail.MOVE);
    finds(cluster, true);
    finds(cluster, false);
    cluster.schedule();
    long epoch = cluster.group().epoch();

    finds(cluster, false);
    cluster.after(Duration.ofHours(3));

    assertEquals(epoch, cluster.group().epoch());
    assertTrue(Page.find(cluster.record(), WarningKind.GROUP_DOWN, "web").isPresent());
  }

  @Test
  void aNodeThatFailedTheCheckIsTriedAgainIfItsSuccessorPassesAndFailsLater() {
    TestCluster cluster = cluster(OnFail.MOVE);
    finds(cluster, true);
    finds(cluster, false);
    cluster.schedule();
    finds(cluster, true);

    finds(cluster, false);
    cluster.schedule();

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aGroupThatHadToReturnLeavesAgainOnlyIfTheCheckStillFails() {
    TestCluster cluster = cluster(OnFail.MOVE);
    finds(cluster, true);
    finds(cluster, false);
    cluster.schedule();
    cluster.operate(new OperatorCommand.Standby("node-b", true));
    cluster.schedule();

    cluster.operate(new OperatorCommand.Online("node-b"));
    cluster.schedule();
    assertEquals("node-a", cluster.owner());

    finds(cluster, false);
    cluster.schedule();
    assertEquals("node-b", cluster.owner());
  }

  @Test
  void theGroupStaysIfNoOtherNodeMayHaveIt() {
    TestCluster cluster = cluster(OnFail.MOVE);
    cluster.operate(TestRecords.ban("web", "node-b", Lifetime.FOREVER));
    finds(cluster, true);

    finds(cluster, false);
    cluster.schedule();

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aHandoverToANodeThatIsNotReachedIsAlerted() {
    TestCluster cluster = cluster(OnFail.MOVE);
    finds(cluster, true);
    cluster.operate(TestRecords.ban("web", "node-a", Lifetime.FOREVER));
    cluster.schedule();
    assertEquals("node-b", cluster.owner());

    finds(cluster, false);

    assertTrue(isAlerted(cluster));
  }

  @Test
  void reportsOfAnotherEpochOrAnotherCheckDoNotCount() {
    TestCluster cluster = cluster(OnFail.ALERT);
    finds(cluster, true);

    finds(cluster, false, cluster.group().epoch() + 1, 443);
    finds(cluster, false, cluster.group().epoch(), 80);

    assertEquals(
        List.of(),
        cluster.events(ClusterEvent.WarningRaised.class).stream()
            .filter(e -> e.warning().kind() == WarningKind.OUTSIDE_CHECK_FAILED)
            .toList());
  }

  @Test
  void aFailingCheckBringsBackAnAddressThatSomethingElseHasMoved() {
    Address shared = Address.PrivateIp.inboundOnly("vip", "10.0.0.9", null);
    ClusterSpec spec =
        Specs.twoNodes().resources(shared, Specs.service("httpd", Service.Runs.ACTIVE)).spec();
    OutsideCheck check = check(443, OnFail.MOVE);
    TestCluster cluster =
        TestCluster.serving(spec.withEachGroup(group -> group.withOutside(check)));
    cluster
        .node("node-b")
        .findsOutside(new OutsideReport("web", null, 1, OutsideReport.idOf(check), null, null));
    cluster.schedule();
    cluster.addresses.assign(shared, "node-b");

    cluster
        .node("node-b")
        .findsOutside(
            new OutsideReport("web", null, 1, OutsideReport.idOf(check), null, NO_ANSWER));
    cluster.advance(1);
    cluster.evaluate(Trigger.BEAT);

    assertEquals(new FaultyAddresses.Call("vip", "node-a"), cluster.addresses.calls().getLast());
    assertEquals(1, cluster.events(ClusterEvent.DriftFound.class).size());
  }
}
