package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.everywhere;
import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the migration-threshold and cleanup. */
class ThresholdTest {

  private static final int INFINITY = 1_000_000;
  private static final Service DB = process("db", List.of("db"), Plans.http());
  private static final Service WEB = process("web", List.of("web"), Plans.http());
  private static final Service BARE = process("web", List.of("web"));

  @Test
  void givesUpWhenTheThresholdIsReached() {
    LoopHarness world = LoopHarness.active(Plans.of("1", 2, DB, BARE));
    world.crash("web");
    world.run(Duration.ofSeconds(1));
    assertEquals("ACTIVE 1", world.progress());
    world.done.clear();

    world.crash("web");
    world.run(Duration.ofSeconds(1));

    assertEquals("stop web, stop db", world.steps());
    assertEquals("FAILED 1", world.progress());
    assertEquals(
        ResourceReport.basic("web", State.FAILED, 2, "exited with 1"), world.report("web"));
    assertEquals(State.STOPPED, world.report("db").state());
  }

  @Test
  void startsAgainWhenTheFailuresAreForgiven() {
    LoopHarness world = LoopHarness.active(Plans.of("1", 1, BARE));
    world.crash("web");
    world.run(Duration.ofSeconds(1));
    world.done.clear();

    world.order(1, Role.ACTIVE, Map.of("web", 1L));
    world.run(Duration.ofSeconds(2));

    assertEquals("start web", world.steps());
    assertEquals("ACTIVE 1", world.progress());
    assertEquals(ResourceReport.basic("web", State.RUNNING, 1, null), world.report("web"));
  }

  @Test
  void aProxyThatRunsEverywhereIsRestartedWithoutAWaitForTheMove() {
    LoopHarness world = crashAtTheThreshold(Plans.everywhere(BARE));

    assertEquals("stop web, start web", world.steps());
  }

  @Test
  void aRestartWaitsForTheMoveIfItWouldStartAnExclusiveService() {
    LoopHarness world = crashAtTheThreshold(Plans.everywhere(BARE), DB);

    assertFalse(world.steps().contains("start"), world::steps);
  }

  static Plan keepingTrying(Plan plan) {
    return new Plan(
        plan.version(),
        plan.cluster(),
        plan.node(),
        plan.beat(),
        plan.selfFencing(),
        plan.groups(),
        plan.probes(),
        List.of(ClusterOption.KEEP_TRYING),
        plan.watch(),
        List.of(),
        Map.of());
  }

  private static LoopHarness crashAtTheThreshold(Service... services) {
    LoopHarness world = LoopHarness.active(keepingTrying(Plans.of("1", 1, services)));
    world.done.clear();
    world.crash("web");
    world.run(Duration.ofSeconds(1));
    return world;
  }

  @Test
  void staysGivenUpWhenTooLittleIsForgiven() {
    LoopHarness world = LoopHarness.active(Plans.of("1", 2, BARE));
    world.crash("web");
    world.run(Duration.ofSeconds(1));
    world.crash("web");
    world.run(Duration.ofSeconds(5));
    world.crash("web");
    world.done.clear();

    world.order(1, Role.ACTIVE, Map.of("web", 0L));
    world.run(Duration.ofSeconds(3));

    assertEquals("FAILED 1", world.progress());
    assertEquals("", world.steps());
  }

  @Test
  void neverLeavesWithThresholdZero() {
    LoopHarness world = LoopHarness.active(Plans.of("1", 0, BARE));

    for (int i = 0; i < 20; i++) {
      world.crash("web");
      world.run(Duration.ofSeconds(40));
    }

    assertEquals("ACTIVE 1", world.progress());
    assertEquals(20, world.report("web").failures());
  }

  @Test
  void neverLeavesForCrashesWithThresholdInfinity() {
    LoopHarness world = LoopHarness.active(Plans.of("1", INFINITY, BARE));

    for (int i = 0; i < 20; i++) {
      world.crash("web");
      world.run(Duration.ofSeconds(40));
    }

    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void leavesForAFailedStartWithThresholdInfinity() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", INFINITY, DB, WEB));
    world.service("web").start = TaskResult.Failed.of("no such file");
    world.order(1, Role.ACTIVE);

    world.run(Duration.ofSeconds(2));

    assertEquals("start db, start web, stop web, stop db", world.steps());
    assertEquals("FAILED 1", world.progress());
    assertEquals(
        ResourceReport.basic("web", State.FAILED, ResourceReport.FATAL, "no such file"),
        world.report("web"));
  }

  @Test
  void triesAFailedStartAgainAndAgainWithThresholdZero() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", 0, WEB));
    world.service("web").start = TaskResult.Failed.of("no such file");
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(20));

    world.service("web").start = TaskResult.OK;
    world.run(Duration.ofSeconds(40));

    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void reportsAnActiveGroupAsFailedWhoseEverywhereServiceReachesTheThreshold() {
    LoopHarness world = LoopHarness.active(Plans.of("1", 1, everywhere(BARE)));

    world.crash("web");
    world.run(Duration.ofSeconds(1));

    assertEquals("FAILED 1", world.progress());
    assertTrue(world.service("web").runs);
  }

  @Test
  void savesFailuresBeforeReportingThem() {
    LoopHarness world = LoopHarness.active(Plans.of("1", BARE));
    world.done.clear();

    world.crash("web");

    List<String> kinds =
        world.done.stream()
            .map(LoopHarness.Done::action)
            .filter(a -> a instanceof Action.SaveFailureCounts || a instanceof Action.Publish)
            .map(a -> a.getClass().getSimpleName())
            .toList();
    assertEquals(List.of("SaveFailureCounts", "Publish"), kinds);
    assertEquals(1, world.savedFailures("web").failures());
  }

  @Test
  void goesOnCountingAfterARestartOfTheBeacon() {
    LoopHarness world = LoopHarness.active(Plans.of("1", 2, BARE));
    world.crash("web");
    world.run(Duration.ofSeconds(1));
    world.restartBeacon();
    world.run(Duration.ofSeconds(3));
    assertEquals(1, world.report("web").failures());

    world.crash("web");
    world.run(Duration.ofSeconds(1));

    assertEquals("FAILED 1", world.progress());
  }

  @Test
  void forgetsNoFailureOfAServiceThatLeavesThePlan() {
    LoopHarness world = LoopHarness.active(Plans.of("1", BARE));
    world.crash("web");
    world.run(Duration.ofSeconds(1));
    world.plan = Plans.of("2", DB);
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(3));

    world.plan = Plans.of("3", BARE);
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(5));

    assertEquals(1, world.report("web").failures());
  }
}
