package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Pauses the machine during a start (10 s), stop (3 s) or inspection. The beat timeout is minutes
 * here, so these do not count as long pauses. A timeout caused by a pause is not a failure.
 */
public class PauseTest {

  private static final Service BARE = process("web", List.of("web"));

  @Test
  void pauseExtendsStartTimeout() {
    LoopHarness world = starting(BARE, Duration.ofMillis(9900 + 20_000));

    world.freeze(Duration.ofSeconds(20));
    world.feed(new Event.Tick());
    world.run(Duration.ofSeconds(12));

    assertServes(world);
  }

  @Test
  void oneSecondPauseExtendsStartTimeout() {
    LoopHarness world = starting(BARE, Duration.ofMillis(9900 + 1500));
    world.run(Duration.ofMillis(2500));

    world.freeze(Duration.ofMillis(1500));
    world.run(Duration.ofSeconds(12));

    assertServes(world);
  }

  @Test
  void pauseExtendsVerifyingTimeout() {
    LoopHarness world = starting(slowlyWatched(), Duration.ofSeconds(1));
    world.service("web").monitorDelay = Duration.ofMillis(8500 + 20_000);
    world.run(Duration.ofSeconds(3));

    world.freeze(Duration.ofSeconds(20));
    world.feed(new Event.Tick());
    world.run(Duration.ofSeconds(8));

    assertServes(world);
  }

  @Test
  void verifyingRestartsWhenChecksAreReset() {
    LoopHarness world =
        LoopHarness.backup(Plans.of("1", 3, process("web", List.of("web"), Plans.http())));
    world.service("web").startDelay = Duration.ofSeconds(9);
    world.service("web").monitorDelay = Duration.ofMillis(900);
    world.order(1, Role.ACTIVE);
    untilA(world, Action.Start.class);
    world.run(Duration.ofMillis(9500));

    world.freeze(Duration.ofSeconds(20));
    world.feed(new Event.Tick());
    world.run(Duration.ofSeconds(5));

    assertServes(world);
  }

  @Test
  void busyMachineDoesNotExtendStartTimeout() {
    LoopHarness world = starting(BARE, Duration.ofDays(1));
    world.run(Duration.ofSeconds(4));

    world.freeze(Duration.ofNanos(world.nextWakeNanos() - world.nowNanos()).plusMillis(150));
    world.feed(new Event.Tick());
    world.run(Duration.ofNanos(startedAt(world) - world.nowNanos()).plusMillis(10_050));

    assertEquals(ResourceReport.FATAL, world.savedFailures("web").failures());
  }

  @Test
  void aStartThatEndedMeanwhileIsCheckedBeforeAnythingIsConcluded() {
    LoopHarness world = starting(slowlyWatched(), Duration.ofSeconds(3));
    world.run(Duration.ofSeconds(1));

    world.freeze(Duration.ofSeconds(20));
    world.run(Duration.ofSeconds(2));

    assertEquals(1, world.actions(Action.RunMonitor.class).size());
    assertServes(world);
  }

  @Test
  void pauseAtDeadlineDoesNotFailStart() {
    LoopHarness world = starting(BARE, Duration.ofMillis(9900 + 20_000));
    while (world.nextWakeNanos() < startedAt(world) + Duration.ofMillis(9500).toNanos()) {
      world.wake();
    }

    world.freeze(Duration.ofSeconds(20));
    world.feed(new Event.Tick());
    world.run(Duration.ofSeconds(1));

    assertServes(world);
  }

  @Test
  void hungStartFailsAfterEnoughRunningTime() {
    LoopHarness world = starting(BARE, Duration.ofDays(1));
    world.run(Duration.ofSeconds(4));

    world.freeze(Duration.ofSeconds(20));
    world.run(Duration.ofSeconds(5));
    assertEquals(0, world.savedFailures("web").failures());
    world.run(Duration.ofSeconds(2));

    assertEquals(ResourceReport.FATAL, world.savedFailures("web").failures());
  }

  @Test
  void aStartThatHangsFailsEvenOnAMachineThatIsLateEveryTime() {
    LoopHarness world = starting(BARE, Duration.ofDays(1));

    for (int i = 0; i < 20; i++) {
      world.freeze(Duration.ofMillis(1500));
      world.feed(new Event.Tick());
    }

    assertEquals(ResourceReport.FATAL, world.savedFailures("web").failures());
  }

  @Test
  void retriesStartOnceAfterExternalTimeoutDuringPause() {
    LoopHarness world = starting(BARE, Duration.ofSeconds(5));
    world.service("web").start = TaskResult.Failed.of("Job for web.service timed out");
    world.run(Duration.ofSeconds(1));

    world.freeze(Duration.ofSeconds(20));
    world.run(Duration.ofMillis(10));
    world.service("web").start = TaskResult.OK;
    world.run(Duration.ofSeconds(6));

    assertEquals("start web, stop web, start web", world.steps());
    assertServes(world);
  }

  @Test
  void secondStartFailureDuringPauseCounts() {
    LoopHarness world = starting(BARE, Duration.ofSeconds(5));
    world.service("web").start = TaskResult.Failed.of("no such file");
    world.run(Duration.ofSeconds(1));
    world.freeze(Duration.ofSeconds(20));
    world.run(Duration.ofSeconds(1));
    assertEquals(2, world.actions(Action.Start.class).size());
    assertEquals(0, world.savedFailures("web").failures());

    world.freeze(Duration.ofSeconds(20));
    world.run(Duration.ofSeconds(1));

    assertEquals(ResourceReport.FATAL, world.savedFailures("web").failures());
  }

  @Test
  void aStartThatFailsByItselfCountsThoughTheMachineWasBusy() {
    LoopHarness world = starting(BARE, Duration.ofSeconds(2));
    world.service("web").start = TaskResult.Failed.of("no such file");
    world.run(Duration.ofSeconds(1));

    world.freeze(Duration.ofSeconds(2));
    world.run(Duration.ofSeconds(1));

    assertEquals(ResourceReport.FATAL, world.savedFailures("web").failures());
  }

  @Test
  void pauseDoesNotGetStoppingServiceKilled() {
    LoopHarness world = serving();
    world.service("web").stopDelay = Duration.ofMillis(1500);
    world.done.clear();
    world.order(2, Role.BACKUP);
    untilA(world, Action.Stop.class);

    world.freeze(Duration.ofSeconds(20));
    world.feed(new Event.Tick());
    world.run(Duration.ofSeconds(2));

    assertEquals("stop web", world.steps());
    assertFalse(world.service("web").runs);
  }

  @Test
  void pauseDoesNotMarkKilledServiceAsStuck() {
    LoopHarness world = serving();
    world.service("web").ignoresStop = true;
    world.done.clear();
    world.order(2, Role.BACKUP);
    untilA(world, Action.Kill.class);

    world.freeze(Duration.ofSeconds(20));
    world.feed(new Event.Tick());
    world.run(Duration.ofMinutes(1));

    assertEquals("stop web, kill web", world.steps());
    assertEquals("BACKUP 2", world.progress());
    assertTrue(
        world.beats().stream()
            .flatMap(beat -> beat.resources().stream())
            .noneMatch(report -> report.state() == ResourceReport.State.FAILED));
  }

  @Test
  void aServiceThatDoesNotStopIsKilledEvenOnAMachineThatIsLateEveryTime() {
    LoopHarness world = serving();
    world.service("web").ignoresStop = true;
    world.order(2, Role.BACKUP);
    untilA(world, Action.Stop.class);

    for (int i = 0; i < 10; i++) {
      world.freeze(Duration.ofMillis(1500));
      world.feed(new Event.Tick());
    }

    assertEquals(1, world.actions(Action.Kill.class).size());
  }

  @Test
  void extendsStopTimeoutOnlyByCertainDelay() {
    LoopHarness world = serving();
    world.service("web").ignoresStop = true;
    world.order(2, Role.BACKUP);
    untilA(world, Action.Stop.class);
    world.run(Duration.ofMillis(700));

    world.freeze(Duration.ofSeconds(5));
    world.feed(new Event.Tick());
    world.run(Duration.ofMillis(2500));

    assertEquals(1, world.actions(Action.Kill.class).size());
  }

  @Test
  void pauseDoesNotTimeOutInspection() {
    LoopHarness world = new LoopHarness();
    world.feed(new Event.PlanArrived(patient(BARE)));
    assertEquals(1, world.actions(Action.Inspect.class).size());

    world.freeze(Duration.ofSeconds(20));
    world.feed(new Event.Tick());

    assertTrue(world.actions(Action.Abandon.class).isEmpty());
  }

  @Test
  void queuedResultDoesNotTimeOut() {
    LoopHarness world = starting(BARE, Duration.ofDays(1));
    long task = world.actions(Action.Start.class).getFirst().task();
    while (world.nextWakeNanos() < startedAt(world) + Duration.ofSeconds(10).toNanos()) {
      world.wake();
    }

    world.freeze(Duration.ofNanos(world.nextWakeNanos() - world.nowNanos()).plusMillis(100));
    world.feed(List.of(new Event.Tick(), new Event.StartEnded(task, TaskResult.OK)));

    assertEquals(0, world.savedFailures("web").failures());
    assertEquals("start web", world.steps());
  }

  /** Returns a node that has just begun a start of this duration. */
  private static LoopHarness starting(Service service, Duration delay) {
    LoopHarness world = LoopHarness.backup(patient(service));
    world.service("web").startDelay = delay;
    world.order(1, Role.ACTIVE);
    untilA(world, Action.Start.class);
    return world;
  }

  /** Returns a node whose service has run for a while. */
  private static LoopHarness serving() {
    LoopHarness world = starting(BARE, LoopHarness.STEP);
    world.run(Duration.ofMinutes(1));
    return world;
  }

  /** Clears the recorded actions and runs until one of this type is requested. */
  public static void untilA(LoopHarness world, Class<? extends Action> kind) {
    world.done.clear();
    long timeout = world.nowNanos() + Duration.ofMinutes(1).toNanos();
    while (world.actions(kind).isEmpty()) {
      assertTrue(world.nowNanos() < timeout, () -> "no " + kind.getSimpleName());
      world.run(LoopHarness.STEP.dividedBy(2));
    }
  }

  private static long startedAt(LoopHarness world) {
    return LoopHarness.START_NANOS + world.times(Action.Start.class).getFirst().toNanos();
  }

  static void assertServes(LoopHarness world) {
    assertEquals(0, world.savedFailures("web").failures());
    world.run(Duration.ofMinutes(1));
    assertEquals("ACTIVE 1", world.progress());
  }

  private static Service slowlyWatched() {
    Monitor slow =
        Monitor.immediate(
            new Monitor.Check.Own(),
            Duration.ofMinutes(2),
            Duration.ofMinutes(1),
            Monitor.OnFail.RESTART);
    return process("web", List.of("web"), slow);
  }

  private static Plan patient(Service service) {
    return Plans.of(
        "1",
        BeatSpec.withoutLink(Duration.ofSeconds(20), Duration.ofMinutes(5)),
        SelfFencing.IGNORE,
        List.of(Plans.group("front", 3, service)));
  }
}
