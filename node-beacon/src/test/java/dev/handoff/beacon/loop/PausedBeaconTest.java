package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.beacon.loop.time.PauseDetector;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A paused beacon must not blame peers or services for the lost time. */
class PausedBeaconTest {

  private static final Service WEB = process("web", List.of("web"), Plans.http());

  @Test
  void reportsNoPeerAfterPause() {
    LoopHarness world = LoopHarness.backup(watching(WEB));
    world.peers.add(new PeerBeat("key-b", "boot-b", 1));
    world.run(Duration.ofMillis(3500));

    world.freeze(Duration.ofSeconds(30));
    world.run(Duration.ofSeconds(1));
    world.peers.set(0, new PeerBeat("key-b", "boot-b", 2));
    world.run(Duration.ofSeconds(3));

    assertTrue(world.beats().stream().allMatch(beat -> beat.missed().isEmpty()));
  }

  @Test
  void withdrawsPeerReportUntilNextRead() {
    LoopHarness world = LoopHarness.backup(watching(WEB));
    world.peers.add(new PeerBeat("key-b", "boot-b", 1));
    world.run(Duration.ofSeconds(6));
    assertEquals(1, world.lastBeat().missed().size());

    world.freeze(Duration.ofSeconds(30));
    world.feed(new Event.Tick());

    assertTrue(world.lastBeat().missed().isEmpty());
    world.run(Duration.ofSeconds(6));
    assertEquals(1, world.lastBeat().missed().size());
  }

  @Test
  void ignoresMonitorTimeoutCausedByPause() {
    LoopHarness world = LoopHarness.active(Plans.of("1", 1, WEB));
    world.service("web").monitorDelay = Duration.ofSeconds(1);
    world.run(Duration.ofSeconds(5));
    while (!(world.done.getLast().action() instanceof Action.RunMonitor)) {
      world.run(Duration.ofMillis(10));
    }

    world.freeze(Duration.ofSeconds(30));
    world.run(Duration.ofSeconds(20));

    assertEquals("ACTIVE 1", world.progress());
    assertEquals(0, world.report("web").failures());
  }

  @Test
  void runsAllMonitorsAfterPause() {
    LoopHarness world = LoopHarness.active(Plans.of("1", 1, WEB));
    world.run(Duration.ofSeconds(2));
    world.freeze(Duration.ofSeconds(30));
    world.done.clear();

    world.feed(new Event.Tick());

    assertEquals(1, world.actions(Action.RunMonitor.class).size());
  }

  @Test
  void excludesPauseFromStartTimeout() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", 1, WEB));
    world.service("web").startDelay = Duration.ofSeconds(8);
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(2));

    world.freeze(Duration.ofSeconds(4));
    world.feed(new Event.Tick());
    world.run(Duration.ofSeconds(6));

    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void beatsImmediatelyAfterPause() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    world.run(Duration.ofMillis(2300));
    world.freeze(Duration.ofSeconds(30));
    world.done.clear();

    world.feed(new Event.Tick());

    assertEquals(1, world.beats().size());
  }

  @Test
  void restartsNothingExclusiveBeforeOrdersAreConfirmed() {
    LoopHarness world = LoopHarness.active(Plans.of("1", process("web", List.of("web"))));
    world.run(Duration.ofMillis(2300));
    world.order(2, Role.BACKUP);
    world.freeze(Duration.ofSeconds(30));
    world.done.clear();

    world.crash("web");
    world.run(Duration.ofSeconds(3));

    assertEquals("stop web", world.steps());
    assertEquals("BACKUP 2", world.progress());
  }

  @Test
  void restartsOnceOrdersAreConfirmed() {
    LoopHarness world = LoopHarness.active(Plans.of("1", process("web", List.of("web"))));
    world.run(Duration.ofMillis(2300));
    world.freeze(Duration.ofSeconds(30));
    world.done.clear();

    world.crash("web");
    assertEquals("", world.steps());
    world.run(Duration.ofSeconds(1));

    assertEquals("stop web, start web", world.steps());
  }

  @Test
  void triesBeatBeforeSelfFencing() {
    LoopHarness world = LoopHarness.active(selfFenced());
    world.run(Duration.ofMillis(2300));
    world.freeze(Duration.ofMillis(3100));
    world.done.clear();

    world.run(Duration.ofSeconds(5));

    assertEquals("", world.steps());
  }

  @Test
  void selfFencesAtOnceAfterAPauseBeyondTheLease() {
    LoopHarness world = LoopHarness.active(selfFenced());
    world.run(Duration.ofMillis(2300));
    world.freeze(Duration.ofSeconds(30));
    world.done.clear();

    world.run(Duration.ofMillis(500));

    assertEquals("stop web", world.steps());
  }

  @Test
  void selfFencesWhenFirstBeatAfterPauseTimesOut() {
    LoopHarness world = LoopHarness.active(selfFenced());
    world.run(Duration.ofMillis(2300));
    world.freeze(Duration.ofMillis(3100));
    world.storeDelay = Duration.ofMinutes(5);
    world.done.clear();

    world.run(Duration.ofMillis(1500));

    assertEquals("stop web", world.steps());
  }

  @Test
  void busyMachineDoesNotCountAsPaused() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));

    world.freeze(Duration.ofMillis(900));
    world.run(Duration.ofSeconds(1));

    assertTrue(
        world.actions(Action.Log.class).stream().noneMatch(log -> log.text().contains("paused")));
  }

  @Test
  void workThatWasDueLongAgoIsNoPause() {
    PauseDetector watch = new PauseDetector(0);
    long dayNanos = Duration.ofDays(1).toNanos();

    watch.scheduleWakeUp(0, dayNanos);

    assertFalse(watch.isLongPause(watch.recordWakeUp(dayNanos)));
  }

  @Test
  void checksForPausesFourTimesPerShortestTimeout() {
    PauseDetector watch = new PauseDetector(0);
    watch.configure(Plans.of("1", WEB));
    long second = Duration.ofSeconds(1).toNanos();

    assertEquals(100 + second / 2, watch.scheduleWakeUp(Nanos.NEVER, 100));
    assertEquals(100 + 7, watch.scheduleWakeUp(107, 100));
    assertFalse(watch.isLongPause(watch.recordWakeUp(107 + second)));
    assertTrue(watch.isLongPause(watch.recordWakeUp(107 + second + 1)));
  }

  private static Plan selfFenced() {
    return Plans.of(
        "1",
        Plans.BEAT,
        new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP),
        List.of(Plans.group("front", 3, process("web", List.of("web")))));
  }

  private static Plan watching(Service service) {
    Plan plan = Plans.of("1", service);
    return new Plan(
        plan.version(),
        plan.cluster(),
        plan.node(),
        plan.beat(),
        plan.selfFencing(),
        plan.groups(),
        plan.probes(),
        List.of(),
        List.of(new Plan.Peer("b", "key-b")),
        List.of(),
        Map.of());
  }
}
