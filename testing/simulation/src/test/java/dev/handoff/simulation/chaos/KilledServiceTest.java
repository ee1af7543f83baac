package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.events.ClusterEvent;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Who is told when a service does not stop within its stop-timeout. */
final class KilledServiceTest extends ScriptedCluster {
  private static final String PAIR =
      """
      cluster: c
      alerts: {topic: "arn:aws:sns:us-east-1:123456789012:alerts"}
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, monitor: {tcp: 80}, stop-timeout: 5s}
      """;

  private static final String REASON = "it did not stop within its stop-timeout of 5s";

  private final List<String> log = new ArrayList<>();

  /** The event of each mail that gives the reason of a kill. */
  private final List<String> mails = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.MachineLogged logged) {
      log.add(logged.message());
    } else if (fact instanceof Fact.Received mail && mail.alert().text().contains(REASON)) {
      mails.add(Objects.requireNonNull(mail.alert().attributes().get("event")));
    }
  }

  @Test
  void theLogTheHistoryAndTheMailOfAMoveReportItsKill() {
    startWithASlowStop(PAIR);
    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofHours(1));

    assertTrue(log.stream().anyMatch(line -> line.endsWith("httpd is killed: " + REASON)));
    assertEquals(List.of("httpd was killed on a: " + REASON), journaledKills());
    assertEquals(List.of("owner-changed"), mails);
  }

  @Test
  void theMailOfARestartReportsItsKill() {
    startWithASlowStop(PAIR);
    fault("a", FaultKind.SERVICE_HANGS);

    assertEquals(List.of("resource-recovered"), mails);
  }

  @Test
  void theMailOfAShutdownReportsItsKill() {
    startWithASlowStop(PAIR);
    fault("a", FaultKind.NODE_LEAVE);

    assertEquals(List.of("resource-killed", "owner-changed"), mails);
  }

  @Test
  void aServiceThatLeavesTheSpecGetsAMailOfItsOwn() {
    startWithASlowStop(PAIR);
    apply(PAIR.replace("httpd", "nginx"));
    pass(Duration.ofMinutes(2));

    assertEquals(List.of("resource-killed"), mails);
  }

  @Test
  void forgedHeartbeatsCannotNameAKilledService() {
    start(PAIR);
    for (int choice = 0; choice < 12; choice++) {
      begin("b", FaultKind.EXTREME_BEAT, choice);
      pass(Duration.ofSeconds(20));
    }

    assertEquals(
        List.of("a removed service was killed on b: no reason"),
        journaledKills().stream().distinct().toList());
  }

  @Test
  void repeatedKillsOnABackupAreJournaledButMailedOnce() {
    apply(boot(PAIR.replace("5s}", "5s, runs: everywhere, migration-threshold: 1}")));
    pass(Duration.ofMinutes(2));
    begin("b", FaultKind.STOP_SLOW);
    begin("b", FaultKind.SERVICE_AILS);
    pass(Duration.ofMinutes(10));

    assertTrue(journaledKills().size() > 2);
    assertEquals(1, mails.stream().filter("resource-killed"::equals).count());
  }

  @Test
  void aKillAtTheEndOfTheLeaseIsReportedWhenTheNodeIsBack() {
    start(PAIR + "heartbeat: {interval: 2s, timeout: 10s}\nself-fencing: {after: 4s, do: stop}");
    fault("a", FaultKind.BEACON_CRASH).run();
    pass(Duration.ofMinutes(1));

    assertEquals(
        List.of(
            "httpd was killed on a: self-fencing had not stopped it within the heartbeat.timeout of 10s"),
        journaledKills());
  }

  @Test
  void theMailOfALaterMoveDoesNotRepeatTheKill() {
    startWithASlowStop(PAIR);
    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofMinutes(2));
    mails.clear();
    operate(TestRecords.move("web", "a", null));

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(List.of(), mails);
  }

  private void startWithASlowStop(String spec) {
    start(spec);
    begin("a", FaultKind.STOP_SLOW);
  }

  private List<String> journaledKills() {
    return events(ClusterEvent.ResourceKilled.class).stream()
        .map(ClusterEvent.ResourceKilled::describe)
        .toList();
  }
}
