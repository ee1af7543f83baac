package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.events.Hold;
import dev.handoff.events.OperatorCommand;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A spec changes while a node misses it. The checkers see to it that nothing runs twice. */
class SpecChangeTest extends ScriptedCluster {

  private static final String FAST =
      """
      cluster: c
      heartbeat: {interval: 2s, timeout: 30s}
      self-fencing: {after: 6s, do: stop}
      defaults: {resource-stickiness: INFINITY}
      nodes: {a: {instance: i-1}, b: {instance: i-2}}
      groups:
        web:
          resources:
            httpd: {type: process, command: [/bin/httpd], stop-timeout: 20s}
      constraints:
        - {type: location, group: web, node: a, score: 100}
      """;

  private static final String SLOW =
      FAST.replace("2s, timeout: 30s", "40s, timeout: 2m").replace("after: 6s", "after: 80s");

  private static final String RENAMED =
      FAST.replace("web", "shop").replace("httpd:", "apache:").replace("node: a", "node: b");

  @ParameterizedTest
  @ValueSource(strings = {"", "link: {}\n"})
  void ownerThatMissesShorterTimesIsWaitedForByItsOwn(String link) {
    start(SLOW + link);
    begin("a", FaultKind.PARTITION);

    apply(FAST + link);

    pass(Duration.ofMinutes(2));
    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void ownerThatRefusesShorterTimesKeepsItsGroup() {
    start(SLOW);
    begin("a", FaultKind.PLAN_REFUSED);

    apply(FAST);

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(1, record().group("web").epoch());
  }

  @Test
  void ownerThatHasConfirmedShorterTimesIsReplacedByThem() {
    start(SLOW);
    apply(FAST);
    pass(Duration.ofMinutes(2));

    begin("a", FaultKind.NODE_CRASH);

    pass(Duration.ofSeconds(40));
    assertEquals("b", record().group("web").owner());
  }

  @Test
  void ownerThatMissesTheStartOfSelfFencingIsNotTakenForStopped() {
    start(FAST.replace("do: stop", "do: ignore"));
    begin("a", FaultKind.CUT);

    apply(FAST);

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(new Hold.StopFailed("a"), record().group("web").hold());
  }

  @Test
  void renamedCommandIsStoppedAlthoughTheDiskHasLostThePlan() {
    String kind =
        "type: command, start: [/bin/up], stop: [/bin/down], monitor: {command: [/bin/is]}";
    start(FAST.replace("type: process, command: [/bin/httpd]", kind));
    begin("a", FaultKind.DISK_FAILS);
    Runnable restart = begin("a", FaultKind.BEACON_CRASH);
    apply(RENAMED.replace("type: process, command: [/bin/httpd]", kind));
    pass(Duration.ofSeconds(1));

    restart.run();

    assertEquals(List.of(), running("httpd"));
    assertEquals(List.of("b"), running("apache"));
  }

  /** In maintenance the lease names no service, so only the plan tells what may run. */
  @Test
  void ownerThatLosesItsPlanInMaintenanceAndRefusesTheNextStillReportsItsService() {
    start(FAST);
    maintenance(true);
    pass(Duration.ofSeconds(10));
    begin("a", FaultKind.DISK_FAILS);
    begin("a", FaultKind.PLAN_REFUSED);
    fault("a", FaultKind.BEACON_CRASH).run();
    pass(Duration.ofSeconds(10));

    maintenance(false);

    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void renamedServiceWaitsForTheSlowStopOfItsFormerSelf() {
    start(FAST);
    begin("a", FaultKind.STOP_HANGS);

    apply(RENAMED);

    assertEquals(List.of("b"), running("apache"));
  }

  @Test
  void renamedUnitThatRunsEverywhereIsRestartedWithoutAFailure() {
    String unit =
        FAST.replace(
            "constraints:",
            "  proxies: {resources: {proxy: {type: systemd, unit: haproxy, runs: everywhere}}}\nconstraints:");
    start(unit);

    apply(unit.replace("proxy: {", "balancer: {"));

    assertEquals(List.of("a", "b"), running("haproxy"));
    assertEquals(Map.of(), record().node("a").failures());
  }

  @Test
  void renameThatIsTakenBackAtOnceDoesNotStopTheUnitTwice() {
    String unit =
        FAST.replace(
            "constraints:",
            "  proxies: {resources: {proxy: {type: systemd, unit: haproxy, runs: everywhere, stop-timeout: 2m}}}\nconstraints:");
    start(unit);
    apply(unit.replace("proxy: {", "balancer: {"));
    pass(Duration.ofSeconds(3));

    apply(unit);

    assertEquals(List.of("a", "b"), running("haproxy"));
    assertEquals(Map.of(), record().node("a").failures());
  }

  @Test
  void beaconThatRestartsWhileADroppedServiceStopsStillStopsIt() {
    start(FAST);
    begin("a", FaultKind.STOP_HANGS);
    apply(RENAMED);
    pass(Duration.ofSeconds(8));

    begin("a", FaultKind.BEACON_CRASH).run();

    assertEquals(List.of(), running("httpd"));
    assertEquals(List.of("b"), running("apache"));
  }

  @Test
  void renameIsRefusedWhileTheLostOwnerMayStillRunTheService() {
    start(FAST.replace("do: stop", "do: ignore"));
    operate(TestRecords.ban("web", "b", null));
    begin("a", FaultKind.CUT);
    pass(Duration.ofMinutes(2));

    apply(RENAMED);

    assertEquals(List.of("a"), running("httpd"));
    assertTrue(record().spec().group("web").isPresent());
  }

  @ParameterizedTest
  @EnumSource(names = {"CUT", "PARTITION", "NODE_PAUSE"})
  void renameWaitsForTheLeaseOfAnOwnerThatIsLostJustBeforeIt(FaultKind fault) {
    start(FAST);
    Runnable reconnect = begin("a", fault);

    apply(RENAMED);
    pass(Duration.ofSeconds(28));

    assertFalse(machines.values().stream().anyMatch(machine -> machine.runs("apache")));
    assertEquals(List.of("b"), running("apache"));
    reconnect.run();
    assertEquals(List.of(), running("httpd"));
  }

  @Test
  void ownerThatRefusesTheFirstStepOfARenameServesOn() {
    start(FAST);
    begin("a", FaultKind.PLAN_REFUSED);

    apply(RENAMED);

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(List.of(), running("apache"));
  }

  @Test
  void ownerThatRefusesThePlanOfANewRecordIsAdoptedAndServesOn() {
    start(FAST);
    operate(new OperatorCommand.Destroy(null));
    begin("a", FaultKind.PLAN_REFUSED);

    apply(FAST);
    pass(Duration.ofMinutes(5));

    assertEquals("a", record().group("web").owner());
    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void groupDoesNotMoveToANodeThatRefusesTheOnlyPlanWithIt() {
    start(FAST);
    begin("b", FaultKind.PLAN_REFUSED);
    apply(FAST.replace("web", "shop"));
    pass(Duration.ofMinutes(1));
    long epoch = record().group("shop").epoch();

    operate(TestRecords.move("shop", "b", null));
    pass(Duration.ofSeconds(30));

    assertEquals(epoch, record().group("shop").epoch());
    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void addressNeedsNoPlanToFailOver() {
    String addressOnly =
        FAST.replace("instance: i-1", "instance: i-1, interface: eni-1")
            .replace("instance: i-2", "instance: i-2, interface: eni-2")
            .replace(
                "constraints:",
                "  edge: {resources: {ip: {type: elastic-ip, allocation: eipalloc-1}}}\nconstraints:");
    start(addressOnly + "  - {type: location, group: edge, node: a, score: 100}\n");
    begin("b", FaultKind.PLAN_REFUSED);
    apply(addressOnly.replace("edge", "rim"));
    pass(Duration.ofMinutes(1));
    assertEquals("a", record().group("rim").owner());

    fault("a", FaultKind.NODE_CRASH);

    assertEquals("b", record().group("rim").owner());
  }

  @Test
  void backupWithAFormerPlanTakesOverOnlyOnceItHasTheNewOne() {
    String two =
        FAST.replace(
            "constraints:",
            "      old: {type: process, command: [/bin/old], stop-timeout: 1s}\nconstraints:");
    start(two);
    Runnable repair = begin("b", FaultKind.PLAN_REFUSED);
    apply(FAST);
    pass(Duration.ofMinutes(1));

    begin("a", FaultKind.NODE_CRASH);
    List<String> meanwhile = running("httpd");
    repair.run();

    assertEquals(List.of(), meanwhile);
    assertEquals(List.of("b"), running("httpd"));
    assertFalse(Objects.requireNonNull(machines.get("b")).runs("old"));
  }
}
