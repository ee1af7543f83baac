package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The backup check of a service that runs everywhere. */
class RestartCheckTest {
  private static final MonitorTarget CHECK = new MonitorTarget.BackupCheck("proxy");

  private static LoopHarness running(Service.Runs runs) {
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
            List.of("proxy", "-t"));
    LoopHarness world = LoopHarness.backup(Plans.of("1", proxy));
    world.target(CHECK).runs = true;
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
  void itDoesNotRunBesideAnExclusiveService() {
    assertEquals(List.of(), running(Service.Runs.ACTIVE).actions(Action.RunMonitor.class));
  }

  @Test
  void aFailureIsReportedAndStopsNothing() {
    LoopHarness world = running(Service.Runs.EVERYWHERE);

    world.target(CHECK).health = TaskResult.Failed.of("unknown keyword");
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
  void aCheckThatIsNotAllowedIsReportedAsSkipped() {
    LoopHarness world = running(Service.Runs.EVERYWHERE);

    world.target(CHECK).health = new TaskResult.Unknown("not allowed");
    world.run(Duration.ofSeconds(75));

    assertEquals("not allowed", report(world).unchecked());
    assertNull(report(world).obstacle());
  }
}
