package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests a monitor with a delayed first run, like Pacemaker's {@code start-delay}. */
class StartDelayTest {

  private static final Duration DELAY = Duration.ofSeconds(7);
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final TaskResult.Failed BAD = TaskResult.Failed.of("status 500");
  private static final Monitor DELAYED = monitor(Check.Http.ofUrl("http://127.0.0.1/"), DELAY);
  private static final Monitor PROMPT = monitor(Check.Tcp.connectOnly("127.0.0.1", 80), null);
  private static final Service WEB = process("web", List.of("web"), DELAYED);

  private static Monitor monitor(Check check, @Nullable Duration delay) {
    return new Monitor(check, INTERVAL, Duration.ofSeconds(2), Monitor.OnFail.RESTART, delay, null);
  }

  @Test
  void theFirstCheckWaitsAfterTheStart() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    long started = startEnded(world);

    world.run(Duration.ofSeconds(15));

    List<Long> runs = runsAfter(world, started, DELAYED);
    assertEquals(List.of(7000L, 12_000L, 17_000L), runs);
  }

  @Test
  void theServiceCountsAsUpMeanwhile() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", WEB));
    world.service("web").health = BAD;
    world.order(1, Role.ACTIVE);

    world.run(Duration.ofSeconds(3));

    assertEquals("ACTIVE 1", world.progress());
    assertEquals(State.RUNNING, world.report("web").state());
  }

  @Test
  void firstCheckFailureCountsAsMonitorFailure() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    world.service("web").health = BAD;
    world.done.clear();

    world.run(Duration.ofSeconds(7));

    assertEquals("stop web, start web", world.steps());
    assertEquals(1, world.report("web").failures());
  }

  @Test
  void otherMonitorsDoNotWait() {
    LoopHarness world =
        LoopHarness.active(Plans.of("1", process("web", List.of("web"), DELAYED, PROMPT)));
    long started = startEnded(world);

    world.run(Duration.ofSeconds(8));

    assertEquals(List.of(0L, 5000L, 10_000L), runsAfter(world, started, PROMPT));
    assertEquals(List.of(7000L), runsAfter(world, started, DELAYED));
  }

  @Test
  void monitorActsNormallyIfDelayEndsBeforeServiceIsUp() {
    LoopHarness world =
        LoopHarness.backup(Plans.of("1", process("web", List.of("web"), DELAYED, PROMPT)));
    world.service("web").health = BAD;
    world.order(1, Role.ACTIVE);

    world.run(Duration.ofSeconds(9));
    assertEquals("STARTING 1", world.progress());
    world.service("web").health = TaskResult.OK;
    world.run(Duration.ofSeconds(1));

    assertEquals("ACTIVE 1", world.progress());
    assertEquals(0, world.report("web").failures());
  }

  @Test
  void waitsAgainAfterARestart() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    world.run(Duration.ofSeconds(10));
    world.done.clear();

    world.crash("web");
    world.run(Duration.ofSeconds(10));

    assertEquals(List.of(7000L), runsAfter(world, startEnded(world), DELAYED));
  }

  @Test
  void waitsAfterAServiceWasFoundRunning() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    world.run(Duration.ofSeconds(10));
    world.done.clear();
    world.restartBeacon();

    world.run(Duration.ofSeconds(10));

    long found =
        world.done.stream()
            .filter(d -> d.action() instanceof Action.Inspect)
            .mapToLong(LoopHarness.Done::atNanos)
            .findFirst()
            .orElseThrow();
    assertEquals(List.of(7000L), runsAfter(world, found + LoopHarness.STEP.toNanos(), DELAYED));
  }

  @Test
  void pauseDoesNotShortenDelay() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    long started = startEnded(world);

    world.freeze(Duration.ofSeconds(2));
    world.run(Duration.ofSeconds(4));

    assertEquals(List.of(7000L), runsAfter(world, started, DELAYED));
  }

  /** A simulated start takes one step. */
  private static long startEnded(LoopHarness world) {
    return world.done.stream()
            .filter(d -> d.action() instanceof Action.Start)
            .mapToLong(LoopHarness.Done::atNanos)
            .findFirst()
            .orElseThrow()
        + LoopHarness.STEP.toNanos();
  }

  private static List<Long> runsAfter(LoopHarness world, long from, Monitor monitor) {
    return world.done.stream()
        .filter(d -> d.action() instanceof Action.RunMonitor run && run.monitor().equals(monitor))
        .map(d -> Duration.ofNanos(d.atNanos() - from).toMillis())
        .toList();
  }
}
