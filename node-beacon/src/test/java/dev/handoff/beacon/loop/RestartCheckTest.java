package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The backup check of a running service. */
class RestartCheckTest {

  private static LoopHarness running(Service.Runs runs) {
    return running(runs, List.of("proxy", "-t"));
  }

  private static LoopHarness running(Service.Runs runs, List<String> backupCheck) {
    Service plain = Plans.process("proxy", List.of("proxy"));
    var proxy =
        new Service(
            plain.name(),
            plain.kind(),
            List.of(),
            plain.startTimeout(),
            plain.stopTimeout(),
            runs,
            null,
            backupCheck);
    LoopHarness world = LoopHarness.backup(Plans.of("1", proxy));
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(5));
    return world;
  }

  private static ResourceReport report(LoopHarness world) {
    return world.lastBeat().resource("proxy").orElseThrow();
  }

  @Test
  void itRunsOnceAMinute() {
    LoopHarness world = running(Service.Runs.EVERYWHERE);

    world.run(Duration.ofSeconds(30));
    int before = world.actions(Action.RunMonitor.class).size();

    world.run(Duration.ofMinutes(10));

    assertEquals(before + 10, world.actions(Action.RunMonitor.class).size());
  }

  @Test
  void itsRunsAreCountedByGroupAndService() {
    LoopHarness world = running(Service.Runs.EVERYWHERE);

    world.run(Duration.ofSeconds(30));

    String labels = "{group=\"front\",service=\"proxy\",result=\"ok\"}";
    assertEquals(1, world.metrics().value("handoff_backup_check_runs_total" + labels));
  }

  @Test
  void besideAnExclusiveServiceOnlyTheBeaconsOwnCheckRuns() {
    LoopHarness world = running(Service.Runs.ACTIVE);

    world.run(Duration.ofSeconds(75));

    List<Monitor.Check> checks =
        world.actions(Action.RunMonitor.class).stream().map(run -> run.monitor().check()).toList();
    assertEquals(List.of(new Monitor.Check.Own()), checks);
  }

  @Test
  void aFailureIsReportedAndStopsNothing() {
    LoopHarness world = running(Service.Runs.EVERYWHERE);

    world.backupCheck("proxy").health = TaskResult.Failed.of("unknown keyword");
    world.run(Duration.ofSeconds(75));

    assertEquals(
        new ResourceReport(
            "proxy",
            ResourceReport.State.RUNNING,
            0,
            null,
            null,
            "unknown keyword",
            null,
            null,
            false,
            null,
            null),
        report(world));
    assertEquals(List.of(), world.actions(Action.Stop.class));
  }

  @Test
  void aServiceWithoutABackupCheckCommandIsCheckedToo() {
    LoopHarness world = running(Service.Runs.EVERYWHERE, List.of());

    world.backupCheck("proxy").health = TaskResult.Failed.of("root does not run it");
    world.run(Duration.ofSeconds(75));

    assertEquals("root does not run it", report(world).obstacle());
    assertEquals(ResourceReport.State.RUNNING, report(world).state());
  }

  @Test
  void aCheckThatIsNotAllowedIsReportedAsSkipped() {
    LoopHarness world = running(Service.Runs.EVERYWHERE);

    world.backupCheck("proxy").health = new TaskResult.Unknown("not allowed");
    world.run(Duration.ofSeconds(75));

    assertEquals("not allowed", report(world).unchecked());
    assertNull(report(world).obstacle());
  }
}
