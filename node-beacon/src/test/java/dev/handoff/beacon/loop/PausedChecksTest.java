package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.TaskResult;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Pauses the machine during a check, too briefly to reset it. A check that then fails is retried
 * once.
 */
class PausedChecksTest {

  @Test
  void retriesCheckThatFailsAfterPause() {
    LoopHarness world = checking();

    world.freeze(Duration.ofMillis(900));
    answer(world, TaskResult.Failed.of("no answer within 2000ms"));
    assertEquals(1, world.actions(Action.RunMonitor.class).size());
    world.run(Duration.ofSeconds(3));

    assertEquals(0, world.savedFailures("web").failures());
    PauseTest.assertServes(world);
  }

  @Test
  void aCheckThatFailsOnceMoreCounts() {
    LoopHarness world = checking();

    world.freeze(Duration.ofMillis(900));
    answer(world, TaskResult.Failed.of("no answer within 2000ms"));
    world.freeze(Duration.ofMillis(900));
    answer(world, TaskResult.Failed.of("no answer within 2000ms"));

    assertEquals(1, world.savedFailures("web").failures());
  }

  @Test
  void aLaterCheckThatFailsByItselfCountsAtOnce() {
    LoopHarness world = checking();
    world.freeze(Duration.ofMillis(900));
    answer(world, TaskResult.OK);
    PauseTest.untilA(world, Action.RunMonitor.class);

    answer(world, TaskResult.Failed.of("answered status 503"));

    assertEquals(1, world.savedFailures("web").failures());
  }

  @Test
  void passedCheckCountsDespitePause() {
    LoopHarness world = checking();

    world.freeze(Duration.ofMillis(900));
    answer(world, TaskResult.OK);

    assertEquals(0, world.actions(Action.RunMonitor.class).size());
  }

  @Test
  void pauseDoesNotTimeOutCheck() {
    LoopHarness world = checking();
    world.service("web").monitorDelay = Duration.ofMillis(1900 + 900);
    world.run(Duration.ofMillis(20));
    PauseTest.untilA(world, Action.RunMonitor.class);

    world.freeze(Duration.ofMillis(900));
    world.feed(new Event.Tick());
    world.run(Duration.ofSeconds(3));

    assertTrue(world.actions(Action.Abandon.class).isEmpty());
    assertEquals(0, world.savedFailures("web").failures());
  }

  /** Returns a node that has just begun to check its running service. */
  private static LoopHarness checking() {
    LoopHarness world =
        LoopHarness.active(Plans.of("1", 3, process("web", List.of("web"), Plans.http())));
    PauseTest.untilA(world, Action.RunMonitor.class);
    return world;
  }

  /** The newest check ends. */
  private static void answer(LoopHarness world, TaskResult outcome) {
    long task = world.actions(Action.RunMonitor.class).getLast().task();
    world.done.clear();
    world.feed(new Event.Monitored(task, outcome));
  }
}
