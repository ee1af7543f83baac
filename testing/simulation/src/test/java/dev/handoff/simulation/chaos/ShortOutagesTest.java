package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.record.Page;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Only lost service pages, short outages add up, and a problem that returns causes few alerts. */
class ShortOutagesTest extends ScriptedCluster {

  private static final String PROXY =
      """
      cluster: c
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      alerts: {topic: "arn:aws:sns:eu-west-1:123456789012:t"}
      link: {}
      groups:
        web:
          outside-check: {tcp: 80}
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd:
              type: systemd
              unit: httpd
              monitor: {tcp: 80, interval: 1s}
              runs: everywhere
              migration-threshold: 1
      """;

  private final List<Alert> mails = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.Received received) {
      mails.add(received.alert());
    }
  }

  @Test
  void rareBlipsOnBothNodesWarnButDoNotPage() {
    serve(PROXY);

    for (int i = 0; i < 4; i++) {
      failEverywhere(10, 600);
    }

    assertEquals(List.of(), criticalWarnings());
    assertTrue(
        mails.stream().anyMatch(mail -> mail.text().contains("no other node can take over")));
  }

  @Test
  void outagesThatAreMoreThanAMinuteApartAddUp() {
    serve(PROXY);

    for (int i = 0; i < 5; i++) {
      failEverywhere(20, 100);
    }

    assertEquals(1, criticalWarnings().size());
  }

  @Test
  void theOutagesOfFailoversAddUp() {
    serve(PROXY);

    failOverRepeatedly(30, 30);

    assertEquals(1, criticalWarnings().size());
  }

  @Test
  void aPlannedMoveResetsTheTotal() {
    serve(PROXY);

    for (int i = 0; i < 5; i++) {
      failEverywhere(20, 80);
      operate(new OperatorCommand.Cleanup("web", null));
      operate(TestRecords.move("web", owner().equals("a") ? "b" : "a", null));
      pass(Duration.ofSeconds(20));
    }

    assertEquals(List.of(), criticalWarnings());
  }

  @Test
  void theRestartsThatFollowPlannedMovesOfAnotherGroupDoNotPage() {
    start(
        """
        cluster: c
        nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
        groups:
          web: {resources: {httpd: {type: systemd, unit: httpd}}}
          db: {resources: {store: {type: systemd, unit: store}}}
        constraints:
          - {type: order, first: db, then: web}
          - {type: location, group: web, node: a, score: INFINITY}
        """);

    for (int i = 0; i < 12; i++) {
      String other = "a".equals(record().group("db").owner()) ? "b" : "a";
      operate(TestRecords.move("db", other, null));
      pass(Duration.ofSeconds(60));
    }

    assertEquals(List.of(), criticalWarnings());
  }

  /** The outages raise {@code group-down}, but none lasts long enough to justify that backup. */
  @Test
  void earlierOutagesSendNoGroupToABackupThatDoesNotAnswer() {
    serve(PROXY);
    fault("b", FaultKind.DROPS_CLIENTS);

    for (int i = 0; i < 8; i++) {
      Runnable end = begin("a", FaultKind.FAILING_MONITORS);
      pass(Duration.ofSeconds(20));
      end.run();
      pass(Duration.ofSeconds(150));
    }

    assertFalse(criticalWarnings().isEmpty());
    assertEquals(1, events(ClusterEvent.HandoverBegun.class).size());
  }

  @Test
  void aPageThatHasReturnedStaysOpenTenMinutesLonger() {
    pageTwice(PROXY);

    pass(Duration.ofMinutes(6));
    assertTrue(isPageOpen());
    pass(Duration.ofMinutes(4));
    assertFalse(isPageOpen());
  }

  @Test
  void inThatTimeMaintenanceStillWaitsForTheEndOfASwitchover() {
    pageTwice(PROXY.replace("runs: everywhere", "stop-timeout: 5s"));
    operate(new OperatorCommand.Cleanup("web", null));
    operate(TestRecords.move("web", owner().equals("a") ? "b" : "a", null));
    for (int i = 0; i < 3000 && !(record().group("web").phase() instanceof Phase.Starting); i++) {
      pass(Duration.ofMillis(10));
    }

    Operator.Reply reply = operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    assertTrue(isPageOpen());
    assertInstanceOf(Operator.Reply.Refused.class, reply);
  }

  @Test
  void shortOutagesInThatTimeSendNoPage() {
    pageTwice(PROXY);

    for (int i = 0; i < 8; i++) {
      failEverywhere(30, 100);
    }

    assertEquals(2, criticalWarnings().size());
  }

  @Test
  void anUnbrokenOutageInThatTimePagesAgainEvenAfterShortOnes() {
    pageTwice(PROXY);
    for (int i = 0; i < 4; i++) {
      failEverywhere(30, 20);
    }

    failEverywhere(62, 0);

    assertEquals(3, criticalWarnings().size());
  }

  @Test
  void afterTenFailoversInARowFlappingReplacesTheirMails() {
    serve(PROXY);

    failOverRepeatedly(14, 200);

    assertEquals(10, countMails("owner-changed"));
  }

  @Test
  void afterTenRestartsBySelfFencingFlappingReplacesTheirMails() {
    serve(
        """
        cluster: c
        nodes: {a: {instance: i-1, interface: eni-1}}
        alerts: {topic: "arn:aws:sns:eu-west-1:123456789012:t"}
        heartbeat: {interval: 2s, timeout: 12s}
        self-fencing: {after: 4s, do: stop}
        groups: {web: {resources: {httpd: {type: systemd, unit: httpd, stop-timeout: 1s}}}}
        """);

    for (int i = 0; i < 14; i++) {
      Runnable end = begin("a", FaultKind.CUT);
      pass(Duration.ofSeconds(7));
      end.run();
      pass(Duration.ofMinutes(1));
    }

    assertEquals(15, events(ClusterEvent.OwnerChanged.class).size());
    assertEquals(10, countMails("owner-changed"));
  }

  private void serve(String yaml) {
    apply(boot(yaml));
    pass(Duration.ofMinutes(2));
    mails.clear();
  }

  /** Causes two pages, and then lets the group serve for as long as the first all-clear took. */
  private void pageTwice(String yaml) {
    serve(yaml);
    failEverywhere(90, 240);
    assertFalse(isPageOpen());
    failEverywhere(90, 240);
    assertEquals(2, criticalWarnings().size());
  }

  private void failEverywhere(int seconds, int pauseSeconds) {
    List<Runnable> repairs =
        List.of(begin("a", FaultKind.FAILING_MONITORS), begin("b", FaultKind.FAILING_MONITORS));
    pass(Duration.ofSeconds(seconds));
    repairs.forEach(Runnable::run);
    pass(Duration.ofSeconds(pauseSeconds));
  }

  private void failOverRepeatedly(int times, int pauseSeconds) {
    for (int i = 0; i < times; i++) {
      Runnable end = begin(owner(), FaultKind.PARTITION);
      pass(Duration.ofSeconds(10));
      end.run();
      pass(Duration.ofSeconds(pauseSeconds));
    }
  }

  private String owner() {
    return Objects.requireNonNull(record().group("web").owner());
  }

  private boolean isPageOpen() {
    return Page.find(record(), WarningKind.GROUP_DOWN, "web").isPresent();
  }

  private long countMails(String event) {
    return mails.stream().filter(mail -> event.equals(mail.attributes().get("event"))).count();
  }
}
