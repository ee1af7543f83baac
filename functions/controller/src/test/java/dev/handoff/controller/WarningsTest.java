package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Warning.Kind;
import dev.handoff.events.spec.Lifetime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Conditions that need a person are alerted when they last, repeated, and cleared. */
class WarningsTest {

  private static final ResourceReport UNCHECKED =
      new ResourceReport("httpd", State.UNKNOWN, 0, "no such command");
  private static final ResourceReport NO_UNIT =
      new ResourceReport("httpd", State.STOPPED, 0, null, null, "unit httpd is not installed");

  private final TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());

  @Test
  void checkThatStaysUnavailableIsAlertedOnce() {
    stage.node("node-a").reports(UNCHECKED);

    stage.schedule();
    stage.schedule();

    assertEquals(List.of("httpd cannot be checked on node-a: no such command"), raised());
  }

  @Test
  void checkThatIsBrieflyUnavailableIsNotAlerted() {
    stage.node("node-a").reports(UNCHECKED);
    stage.play(10);

    stage.node("node-a").heal();
    stage.schedule();

    assertEquals(List.of(), raised());
    assertEquals(List.of(), cleared());
  }

  @Test
  void warningIsRepeatedDaily() {
    stage.node("node-a").reports(UNCHECKED);
    stage.schedule();

    stage.after(Duration.ofDays(1));

    assertEquals(2, raised().size());
  }

  @Test
  void warningIsClearedOnlyByAReport() {
    stage.node("node-b").reports(UNCHECKED);
    stage.schedule();

    stage.channel.throttled("node-b", true);
    stage.node("node-b").heal();
    stage.schedule();
    assertEquals(List.of(), cleared());

    stage.channel.throttled("node-b", false);
    stage.schedule();
    assertEquals(List.of(Kind.CHECK_UNAVAILABLE), cleared());
  }

  @Test
  void refusedPlanIsAlerted() {
    stage.node("node-b").measures(Beat.REFUSED_PLAN, "/bin/x is not allowed");

    stage.schedule();
    stage.schedule();

    assertEquals(List.of("node-b refuses the spec: /bin/x is not allowed"), raised());
  }

  @Test
  void standbyWithoutTheUnitIsAlerted() {
    stage.node("node-b").reports(NO_UNIT);

    stage.schedule();

    assertEquals(
        List.of("node-b would not be able to start httpd: unit httpd is not installed"), raised());
  }

  @Test
  void standbyWithoutTheUnitCannotTakeTheGroup() {
    stage.node("node-b").reports(NO_UNIT);
    stage.play(1);

    Operator.Reply reply = stage.operate(new OperatorCommand.Move("web", "node-b", null));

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
        List.of("something else keeps taking eipalloc-1: its last place was: at i-stranger"),
        raised());
  }

  @Test
  void contestEndsAfterHalfAnHourWithoutADrift() {
    takeAddress();
    takeAddress();
    takeAddress();

    stage.after(Duration.ofMinutes(30));

    assertEquals(List.of(Kind.ADDRESS_CONTESTED), cleared());
  }

  @Test
  void driftCountsFromTheLastTimeThatTheAddressWasLocated() {
    stage.schedule();

    takeAddress();

    assertEquals(
        Duration.ofMinutes(1),
        stage.happenings(ClusterEvent.OwnerChanged.class).getLast().detect());
  }

  @Test
  void failureInMaintenanceIsAlertedAtOnce() {
    stage.operate(new OperatorCommand.Maintenance(true));

    stage.node("node-a").reports(new ResourceReport("httpd", State.FAILED, 1, "killed"));
    stage.play(1);

    assertEquals(
        List.of("httpd is down on node-a and is not restarted: killed; maintenance is on"),
        raised());
  }

  @Test
  void maintenanceEndsAfterItsLifetime() {
    stage.operate(new OperatorCommand.Maintenance(true));
    stage.node("node-a").leave();
    stage.after(Duration.ofMinutes(59));
    assertEquals("node-a", stage.owner());

    stage.schedule();

    assertEquals("node-b", stage.owner());
  }

  @Test
  void statesWithoutAnEndAreRemindedOf() {
    stage.operate(new OperatorCommand.Ban("web", "node-b", Lifetime.FOREVER));
    stage.operate(new OperatorCommand.Standby("node-b"));
    stage.operate(new OperatorCommand.Maintenance(true, Lifetime.FOREVER));

    stage.after(Duration.ofDays(1));

    assertEquals(
        List.of(
            "web is still banned from node-b",
            "node-b is still on standby",
            "maintenance is still on"),
        raised());
  }

  @Test
  void groupThatStaysDownIsAlertedWithWhatEndsThat() {
    stage.operate(new OperatorCommand.Standby("node-b"));
    stage.operate(new OperatorCommand.Standby("node-a"));
    stage.play(3);

    stage.after(Duration.ofMinutes(11));

    assertTrue(
        raised().getFirst().matches("web is still not running: .*handoff online node-a.*"),
        raised()::toString);
  }

  @Test
  void groupThatTheSpecStopsIsNoWarning() {
    stage.apply(Specs.twoNodes().stopped().spec());

    stage.after(Duration.ofDays(1));

    assertEquals(List.of(), raised());
  }

  private void takeAddress() {
    stage.addresses.lead(Specs.EIP, "i-stranger");
    stage.schedule();
  }

  private List<String> raised() {
    return stage.happenings(ClusterEvent.WarningRaised.class).stream()
        .map(event -> event.warning().describe())
        .toList();
  }

  private List<Kind> cleared() {
    return stage.happenings(ClusterEvent.WarningCleared.class).stream()
        .map(event -> event.warning().kind())
        .toList();
  }
}
