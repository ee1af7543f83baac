package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.MemoryClusterStore;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.ClusterStore.Commit;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Lifetime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Conditions that need a person are alerted when they last, repeated, and cleared. */
class WarningsTest {

  private static final ResourceReport UNCHECKED =
      ResourceReport.basic("httpd", State.UNKNOWN, 0, "no such command");
  private static final ResourceReport NO_UNIT =
      new ResourceReport(
          "httpd",
          State.STOPPED,
          0,
          null,
          null,
          "unit httpd is not installed",
          null,
          null,
          false,
          null,
          null);

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

  @Test
  void checkThatStaysUnavailableIsAlertedOnce() {
    cluster.node("node-a").reports(UNCHECKED);

    cluster.schedule();
    cluster.schedule();

    assertEquals(List.of("httpd cannot be checked on node-a: no such command"), raised());
  }

  @Test
  void checkThatIsBrieflyUnavailableIsNotAlerted() {
    cluster.node("node-a").reports(UNCHECKED);
    cluster.advance(10);

    cluster.node("node-a").heal();
    cluster.schedule();

    assertEquals(List.of(), raised());
    assertEquals(List.of(), cleared());
  }

  @Test
  void warningIsRepeatedDaily() {
    cluster.node("node-a").reports(UNCHECKED);
    cluster.schedule();

    cluster.after(Duration.ofDays(1));

    assertEquals(2, raised().size());
  }

  @Test
  void warningIsClearedOnlyByAReport() {
    cluster.node("node-b").reports(UNCHECKED);
    cluster.schedule();

    cluster.channel.throttled("node-b", true);
    cluster.node("node-b").heal();
    cluster.schedule();
    assertEquals(List.of(), cleared());

    cluster.channel.throttled("node-b", false);
    cluster.schedule();
    assertEquals(List.of(WarningKind.CHECK_UNAVAILABLE), cleared());
  }

  @Test
  void refusedPlanIsAlerted() {
    cluster.node("node-b").refusesPlan("/bin/x is not allowed");

    cluster.schedule();
    cluster.schedule();

    assertEquals(List.of("node-b refuses the spec: /bin/x is not allowed"), raised());
  }

  @Test
  void backupWithoutTheUnitIsAlerted() {
    cluster.node("node-b").reports(NO_UNIT);

    cluster.schedule();

    assertEquals(
        List.of("node-b would not be able to start httpd: unit httpd is not installed"), raised());
  }

  @Test
  void backupWithoutTheUnitCannotTakeTheGroup() {
    cluster.node("node-b").reports(NO_UNIT);
    cluster.advance(1);

    Operator.Reply reply = cluster.operate(TestRecords.move("web", "node-b", null));

    String why = assertInstanceOf(Operator.Reply.Refused.class, reply).why();
    assertTrue(why.contains("httpd cannot start there: unit httpd is not installed"), why);
  }

  @Test
  void thirdDriftIsAContest() {
    takeAddress();
    takeAddress();
    assertEquals(List.of(), raised());

    takeAddress();

    assertEquals(
        List.of(
            "something else keeps taking 203.0.113.10: its last place was: i-stranger",
            "a problem keeps returning: something else moves an address of web"),
        raised());
  }

  @Test
  void contestEndsAfterHalfAnHourWithoutADrift() {
    takeAddress();
    takeAddress();
    takeAddress();

    cluster.after(Duration.ofMinutes(30));
    cluster.schedule();

    assertEquals(List.of(WarningKind.FLAPPING, WarningKind.ADDRESS_CONTESTED), cleared());
  }

  @Test
  void evaluationThatReachesItsLimitOfRoundsIsReportedOnce() {
    ClusterRecord stuck =
        cluster.record().withNode("node-a", cluster.record().node("node-a").withStandby(true));
    ClusterStore losesHandovers =
        new MemoryClusterStore() {
          @Override
          public Commit commit(String name, long version, ClusterRecord next) {
            return super.commit(name, version, next.withGroups(stuck.groups()));
          }
        };
    // The record must not be behind the orders that the nodes have, or that they would get.
    cluster.actors.keySet().forEach(node -> cluster.channel.deaf(node, true));
    for (long version = 0; version < cluster.orders("node-a").revision() + 10; version++) {
      losesHandovers.commit(cluster.spec.cluster(), version, stuck);
    }
    Evaluation evaluation =
        new Evaluation(
            Ports.withoutPools(
                losesHandovers,
                cluster.channel,
                cluster.addresses,
                cluster.journal,
                cluster.notifier,
                cluster.fence,
                cluster.time));

    evaluation.run(cluster.spec.cluster(), Trigger.BEAT);
    evaluation.run(cluster.spec.cluster(), Trigger.BEAT);

    assertEquals(
        1,
        cluster.notifier.delivered().stream()
            .filter(m -> m.alert().subject().contains("does not come to a decision"))
            .count());
  }

  @Test
  void driftCountsFromTheLastTimeThatTheAddressWasLocated() {
    cluster.schedule();

    takeAddress();

    assertEquals(
        Duration.ofMinutes(1), cluster.events(ClusterEvent.OwnerChanged.class).getLast().detect());
  }

  @Test
  void failureInMaintenanceIsAlertedAtOnce() {
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    cluster.node("node-a").reports(ResourceReport.basic("httpd", State.FAILED, 1, "killed"));
    cluster.advance(1);

    assertEquals(
        List.of("httpd is down on node-a and is not restarted: killed; maintenance is on"),
        raised());
  }

  @Test
  void maintenanceEndsAfterItsLifetime() {
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    cluster.node("node-a").leave();
    cluster.after(Duration.ofMinutes(59));
    assertEquals("node-a", cluster.owner());

    cluster.schedule();

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void statesWithoutAnEndAreRemindedOf() {
    cluster.operate(TestRecords.ban("web", "node-b", Lifetime.FOREVER));
    cluster.operate(TestRecords.standby("node-b"));
    cluster.operate(new OperatorCommand.Maintenance(true, Lifetime.FOREVER));

    cluster.after(Duration.ofDays(1));

    assertEquals(
        List.of(
            "web is still banned from node-b",
            "node-b is still on standby",
            "maintenance is still on"),
        raised());
  }

  @Test
  void failedStartIsNamedOnceInAnAlert() {
    cluster
        .node("node-b")
        .reports(
            ResourceReport.basic(
                "httpd", State.FAILED, ResourceReport.FATAL, "did not start: no configuration"));
    cluster.advance(2);

    cluster.node("node-a").die();
    cluster.schedule();
    cluster.schedule();

    String text = cluster.notifier.delivered().getLast().alert().text();
    assertTrue(text.contains("httpd did not start (no configuration)"), text);
  }

  @Test
  void groupThatTheSpecStopsIsNoWarning() {
    cluster.apply(Specs.twoNodes().stopped().spec());

    cluster.after(Duration.ofDays(1));

    assertEquals(List.of(), raised());
  }

  @Test
  void settledGroupWhoseOwnerDoesNotServeIsAlertedWithinTwoMinutes() {
    cluster.node("node-a").standsBy("web");

    cluster.schedule();
    cluster.schedule();

    assertEquals(List.of("no node serves web: httpd is about to start on node-a"), raised());
    assertEquals(
        "critical", cluster.notifier.delivered().getLast().alert().attributes().get("severity"));
  }

  private void takeAddress() {
    cluster.addresses.assign(Specs.EIP, "i-stranger");
    cluster.schedule();
  }

  private List<String> raised() {
    return cluster.events(ClusterEvent.WarningRaised.class).stream()
        .map(event -> event.warning().describe())
        .toList();
  }

  private List<WarningKind> cleared() {
    return cluster.events(ClusterEvent.WarningCleared.class).stream()
        .map(event -> event.warning().kind())
        .toList();
  }

  @Test
  void backupCheckThatIsNotAllowedWarnsAndTheNodeStillTakesOver() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster
        .node("node-b")
        .reports(
            new ResourceReport(
                "httpd",
                ResourceReport.State.STOPPED,
                0,
                null,
                null,
                null,
                "not allowed",
                null,
                false,
                null,
                null));
    cluster.schedule();
    cluster.schedule();

    cluster.node("node-a").leave();
    cluster.evaluate();

    assertEquals("node-b", cluster.owner());
    assertEquals(
        "httpd cannot be checked on node-b: its backup-check is skipped: not allowed",
        cluster.events(ClusterEvent.WarningRaised.class).getFirst().warning().describe());
  }
}
