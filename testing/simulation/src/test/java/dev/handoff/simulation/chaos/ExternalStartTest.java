package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.TestRecords;
import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * The check of an {@code external} service has its {@code start-timeout} to pass on a new owner.
 */
final class ExternalStartTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      link: {}
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: external, monitor: {tcp: 80}, start-timeout: 2m}
      """;

  /** Moves the group to b, where its check fails, and returns what lets the check pass. */
  private Runnable moveToFailingNode() {
    apply(boot(SPEC));
    pass(Duration.ofMinutes(2));
    Runnable repair = begin("b", FaultKind.SERVICE_AILS);
    operate(TestRecords.move("web", "b", null));
    return repair;
  }

  @Test
  void aCheckThatPassesInTimeCompletesTheMove() {
    queue.after(Duration.ofSeconds(30), moveToFailingNode());

    pass(Duration.ofMinutes(5));

    assertEquals("b", record().group("web").owner());
  }

  @Test
  void aCheckThatNeverPassesPagesAsUsualAndIsRolledBackAtItsTimeout() {
    moveToFailingNode();

    pass(Duration.ofSeconds(65));
    assertEquals(
        List.of(WarningKind.GROUP_DOWN), criticalWarnings().stream().map(Warning::kind).toList());
    pass(Duration.ofSeconds(75));
    assertEquals("a", record().group("web").owner());
  }

  @Test
  void aRestartOfTheOwnersBeaconIsNoOutage() {
    apply(boot(SPEC));

    for (int i = 0; i < 20; i++) {
      pass(Duration.ofSeconds(61));
      begin("a", FaultKind.BEACON_CRASH).run();
    }
    pass(Duration.ofMinutes(2));

    assertEquals(List.of(), events(ClusterEvent.OutageEnded.class));
  }

  /** On a busy machine, a beacon sends its first heartbeat before it has inspected the units. */
  @Test
  void aUnitThatARestartedBeaconHasYetToInspectIsNoOutage() throws MalformedMessageException {
    apply(boot(SPEC.replace("link: {}", "").replace("external", "systemd, unit: httpd")));
    pass(Duration.ofMinutes(2));
    Runnable restart = begin("a", FaultKind.BEACON_CRASH);
    pass(Duration.ofMillis(500));
    String last = Json.write(Objects.requireNonNull(cloud.mailbox("c/a").beat()));
    Beat first =
        Json.read(
            last.replace("\"running\"", "\"unknown\"").replace("\"active\"", "\"backup\""),
            Beat.class);

    cloud.mailbox("c/a").put(first);
    functions.urgent(first);
    queue.after(Duration.ofSeconds(1), restart);
    pass(Duration.ofMinutes(2));

    assertEquals(List.of(), events(ClusterEvent.OutageEnded.class));
  }

  @Test
  void aServiceThatFailsDuringARestartOfTheBeaconPages() {
    apply(boot(SPEC));
    pass(Duration.ofMinutes(2));

    begin("a", FaultKind.SERVICE_AILS);
    begin("a", FaultKind.BEACON_CRASH).run();
    pass(Duration.ofSeconds(75));

    assertEquals(
        List.of(WarningKind.GROUP_DOWN), criticalWarnings().stream().map(Warning::kind).toList());
  }
}
