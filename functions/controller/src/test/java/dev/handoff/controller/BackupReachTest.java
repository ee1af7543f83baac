package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.serving.Serving;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The owner checks its backup from outside. */
class BackupReachTest {
  static final OutsideCheck CHECK =
      new OutsideCheck(
          Monitor.Check.Tcp.connectOnly("127.0.0.1", 80),
          OutsideCheck.DEFAULT_INTERVAL,
          OutsideCheck.DEFAULT_TIMEOUT,
          OutsideCheck.OnFail.ALERT);
  private static final String FINDING = "the outside-check from node-a failed: no answer";

  private final TestCluster cluster = pair();

  static TestCluster pair() {
    return TestCluster.serving(
        Specs.twoNodes()
            .resources(Specs.EIP, Specs.service("httpd", Service.Runs.EVERYWHERE))
            .spec()
            .withEachGroup(group -> group.withOutside(CHECK))
            .withLink(LinkSpec.DEFAULT));
  }

  private void ownerFinds(boolean passes) {
    ownerFinds(cluster, passes);
  }

  static void ownerFinds(TestCluster cluster, boolean passes) {
    cluster
        .node("node-a")
        .findsOutside(
            new OutsideReport(
                "web",
                "node-b",
                cluster.group().epoch(),
                OutsideReport.idOf(CHECK),
                cluster.node("node-b").bootId(),
                passes ? null : new OutsideReport.Failure(1, "no answer")));
    cluster.advance(1);
  }

  private void portCloses() {
    ownerFinds(true);
    ownerFinds(false);
    cluster.schedule();
  }

  private Takeover takeover() {
    return new Serving(
            cluster.record(), cluster.channel.read(cluster.spec), Map.of(), cluster.time.now())
        .takeover(cluster.spec.groups().getFirst());
  }

  private ApplyPreview preview(OperatorCommand command) {
    return ApplyPreview.ofCommand(
        new Evidence(
            cluster.record(),
            cluster.channel.read(cluster.spec),
            Map.of(),
            Duration.ZERO,
            cluster.time.now()),
        command);
  }

  @Test
  void aCheckThatHasNeverPassedOnTheBackupBarsNothing() {
    ownerFinds(false);
    cluster.schedule();
    cluster.schedule();

    assertEquals(List.of("node-b"), takeover().candidates());
  }

  @Test
  void aFailureCountsOnlyAfterAMinute() {
    ownerFinds(true);
    ownerFinds(false);
    cluster.after(Duration.ofSeconds(50));
    List<String> early = takeover().candidates();
    cluster.after(Duration.ofSeconds(10));

    assertEquals(List.of("node-b"), early);
    assertEquals(List.of(new Takeover.Barred("node-b", FINDING, List.of())), takeover().barred());
  }

  @Test
  void aFailureDoesNotCountWhileTheBackupKnowsThatItsServiceIsDown() {
    ownerFinds(true);
    cluster
        .node("node-b")
        .reports(ResourceReport.basic("httpd", ResourceReport.State.STARTING, 0, null));
    ownerFinds(false);
    cluster.schedule();
    cluster.schedule();

    assertEquals(
        Optional.empty(),
        ActiveWarning.findRaised(cluster.record(), WarningKind.BACKUP_OUTSIDE_CHECK_FAILED, "web"));
  }

  @Test
  void thePassOutlastsAReboot() {
    ownerFinds(true);
    cluster.node("node-b").reboot();
    cluster.advance(3);

    ownerFinds(false);
    cluster.schedule();

    assertEquals(Takeover.NO_CANDIDATE, takeover().obstacle());
  }

  @Test
  void aCleanupKeepsACheckThatStillFails() {
    portCloses();

    cluster.operate(new OperatorCommand.Cleanup("web", "node-b"));

    assertEquals(List.of(), takeover().candidates());
  }

  @Test
  void aMoveIsRefusedWithOrWithoutATarget() {
    portCloses();

    String named = cluster.operate(TestRecords.move("web", "node-b", null)).toString();
    String away = cluster.operate(TestRecords.move("web", null, null)).toString();
    cluster.advance(5);

    assertTrue(named.contains("node-b cannot run web now: " + FINDING), named);
    assertTrue(away.contains("no other node can run web now: node-b: " + FINDING), away);
    assertEquals("node-a", cluster.owner());
  }

  @Test
  void explainGivesTheSameReason() {
    portCloses();

    assertEquals(List.of("not on node-b: " + FINDING), cluster.explain("web").whyNotElsewhere());
  }

  @Test
  void standbyAndBanAskFirst() {
    portCloses();

    assertEquals(
        List.of("web goes to node-b, which MAY NOT ANSWER clients: " + FINDING),
        preview(TestRecords.standby("node-a")).effects());
    assertTrue(preview(TestRecords.ban("web", "node-a", null)).interrupts());
  }

  @Test
  void anAgreedBanGoesAhead() {
    portCloses();

    cluster.operate(new OperatorCommand.Ban("web", "node-a", null, true));
    cluster.advance(5);

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void aFailedBackupCheckOfARunningServiceWarnsAndBarsNothing() {
    cluster
        .node("node-b")
        .reports(
            new ResourceReport(
                "httpd",
                ResourceReport.State.RUNNING,
                0,
                null,
                null,
                "unknown keyword",
                null,
                null,
                false,
                null,
                null));
    cluster.schedule();
    cluster.schedule();

    assertEquals(
        List.of("node-b would not be able to restart httpd: unknown keyword"),
        cluster.events(ClusterEvent.WarningRaised.class).stream()
            .map(raised -> raised.warning().describe())
            .toList());
    assertEquals(List.of("node-b"), takeover().candidates());
  }
}
