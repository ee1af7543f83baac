package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.everywhere;
import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.Beat;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.SelfFencingState;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a node that is cut off: self-fenced after two seconds, lost after four. */
class SelfFencingTest {

  private static final Service DB = process("db", List.of("db"));
  private static final Service WEB = process("web", List.of("web"));

  @Test
  void keepsServicesRunningWhenSelfFencingIsIgnored() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.IGNORE));
    world.storeAway = true;

    world.run(Duration.ofMinutes(10));

    assertEquals("start db, start web", world.steps());
  }

  @Test
  void neitherStopsNorRebootsOnceItsClusterIsForgotten() {
    for (SelfFencing.Action action : SelfFencing.Action.values()) {
      LoopHarness world = LoopHarness.active(plan(action));
      world.orders = null;
      world.run(Duration.ofSeconds(5));

      world.storeAway = true;
      world.run(Duration.ofMinutes(10));

      assertEquals("start db, start web", world.steps());
      assertTrue(world.done.stream().noneMatch(d -> d.action() instanceof Action.Reboot));
    }
  }

  @Test
  void theSavedLeaseNamesWhatHasToBeKilledIfTheBeaconDies() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));

    world.run(Duration.ofSeconds(2));

    assertEquals(
        Set.of(DB, WEB), Set.copyOf(world.actions(Action.SaveLease.class).getLast().kills()));
  }

  @Test
  void stopsTheActiveGroupsInReverse() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.done.clear();
    world.storeAway = true;

    world.run(Duration.ofSeconds(4));

    assertEquals("stop web, stop db", world.steps());
    assertEquals("BACKUP 1", world.progress());
  }

  @Test
  void measuresFromTheSendTimeOfTheLastAcknowledgedBeat() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.storeDelay = Duration.ofMillis(600);
    world.run(Duration.ofSeconds(10));
    long lastSentNanos = lastAcknowledged(world);
    world.done.clear();
    world.storeAway = true;

    world.run(Duration.ofSeconds(5));

    LoopHarness.Done stop =
        world.done.stream()
            .filter(d -> d.action() instanceof Action.Stop)
            .findFirst()
            .orElseThrow();
    assertEquals(Duration.ofSeconds(2), Duration.ofNanos(stop.atNanos() - lastSentNanos));
  }

  @Test
  void doesNothingWhileBeatsAreAcknowledgedInTime() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));

    for (int i = 0; i < 20; i++) {
      world.storeAway = true;
      world.run(Duration.ofMillis(700));
      world.storeAway = false;
      world.run(Duration.ofMillis(1500));
    }

    assertEquals("start db, start web", world.steps());
  }

  @Test
  void outlastsBeatsThatGetNoAnswerAtAll() {
    LoopHarness world = LoopHarness.active(tightest());
    world.beatsToLose = 3;

    world.run(Duration.ofSeconds(30));

    assertEquals("start db, start web", world.steps());
  }

  @Test
  void repeatsEachBeatOnlyOnceWhileTheStoreIsMerelySlow() {
    LoopHarness world = LoopHarness.active(tightest());
    world.storeDelay = Duration.ofMillis(800);
    world.run(Duration.ofSeconds(30));
    world.done.clear();

    world.run(Duration.ofSeconds(50));

    assertEquals(40, world.beats().size());
    assertTrue(world.beats().stream().noneMatch(beat -> beat.urgent()));
  }

  /** The defaults: self-fencing comes just as the first beat without an answer times out. */
  private static Plan tightest() {
    return Plans.of(
        "1",
        BeatSpec.DEFAULT,
        new SelfFencing(Duration.ofSeconds(4), SelfFencing.Action.STOP),
        List.of(Plans.group("front", 3, DB, WEB)));
  }

  @Test
  void leavesWhatRunsEverywhereAlone() {
    Plan plan =
        Plans.of(
            "1",
            Plans.BEAT,
            new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP),
            List.of(Plans.group("front", 3, everywhere(WEB))));
    LoopHarness world = LoopHarness.active(plan);
    world.storeAway = true;

    world.run(Duration.ofMinutes(1));

    assertTrue(world.service("web").runs);
    assertEquals("", world.steps());
  }

  @Test
  void startsAgainWhenTheSameOrderStillStandsATimeoutAfterContact() {
    LoopHarness world = cutOff();
    world.storeAway = false;
    long contact = world.nowNanos();

    world.run(Duration.ofSeconds(10));

    assertEquals("start db, start web", world.steps());
    LoopHarness.Done start =
        world.done.stream()
            .filter(d -> d.action() instanceof Action.Start)
            .findFirst()
            .orElseThrow();
    Duration waited = Duration.ofNanos(start.atNanos() - contact);
    assertTrue(waited.compareTo(Plans.BEAT.timeout()) >= 0, () -> "waited only " + waited);
    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void startsImmediatelyOnNewOrder() {
    LoopHarness world = cutOff();
    world.storeAway = false;
    world.order(2, Role.ACTIVE);

    world.run(Duration.ofSeconds(2));

    assertEquals("start db, start web", world.steps());
    assertEquals("ACTIVE 2", world.progress());
  }

  @Test
  void staysDownWhenTheGroupWasGivenToAnother() {
    LoopHarness world = cutOff();
    world.order(2, Role.BACKUP);
    world.storeAway = false;

    world.run(Duration.ofMinutes(1));

    assertEquals("", world.steps());
    assertEquals("BACKUP 2", world.progress());
  }

  @Test
  void staysDownWhenContactIsLostAgainBeforeTheProof() {
    LoopHarness world = cutOff();

    for (int i = 0; i < 10; i++) {
      world.storeAway = false;
      world.run(Duration.ofSeconds(3));
      world.storeAway = true;
      world.run(Duration.ofSeconds(3));
    }

    assertEquals("", world.steps());
  }

  @Test
  void orderFromBeforeSelfFencingConfirmsNothing() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.done.clear();
    // Replies arrive, but only to beats sent before self-fencing.
    world.storeDelay = Duration.ofSeconds(3);
    world.run(Duration.ofSeconds(4));
    world.storeAway = true;

    world.run(Duration.ofSeconds(20));

    assertEquals("stop web, stop db", world.steps());
  }

  @Test
  void rebootsOnceAndStopsWhatItCan() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.REBOOT));
    world.storeAway = true;

    world.run(Duration.ofMinutes(1));

    assertEquals(1, world.actions(Action.Reboot.class).size());
    assertEquals("start db, start web, stop web, stop db", world.steps());
  }

  @Test
  void alsoStopsBlockedGroup() {
    Service blocked = process("web", List.of(), Plans.http(OnFail.BLOCK));
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP, DB, blocked));
    world.service("web").health = TaskResult.Failed.of("status 500");
    world.run(Duration.ofSeconds(10));
    world.done.clear();
    world.storeAway = true;

    world.run(Duration.ofSeconds(4));

    assertEquals("stop web, stop db", world.steps());
  }

  @Test
  void stopsTheRestWhenOneServiceDoesNotStop() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.service("web").immortal = true;
    world.storeAway = true;

    world.run(Duration.ofSeconds(10));

    assertTrue(!world.service("db").runs);
    assertEquals("STOP_FAILED 1", world.progress());
  }

  @Test
  void stopsTheRestOnABackupOrderWhenOneServiceDoesNotStop() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.service("web").immortal = true;

    world.order(2, Role.BACKUP);
    world.run(Duration.ofSeconds(10));

    assertTrue(!world.service("db").runs);
    assertEquals("STOP_FAILED 2", world.progress());
  }

  @Test
  void stopsWhatItFindsWhenItIsRestartedWhileCutOff() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.restartBeacon();
    world.storeAway = true;
    world.done.clear();
    world.feed(new Event.PlanArrived(plan(SelfFencing.Action.STOP)));

    world.run(Duration.ofSeconds(4));

    assertEquals("stop web, stop db", world.steps());
  }

  @Test
  void selfFencesWhenNewPlanEnablesIt() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.IGNORE));
    Plan stop = plan(SelfFencing.Action.STOP).withVersion("2");
    world.plan = stop;
    world.refusal = "not yet";
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(3));
    world.storeAway = true;
    world.run(Duration.ofSeconds(20));
    world.done.clear();
    world.feed(new Event.PlanArrived(stop));
    world.run(stop.selfFencing().after().plusSeconds(1));

    assertEquals("stop web, stop db", world.steps());
  }

  /** Returns a node that was active in epoch 1 and stopped its group on self-fencing. */
  private static LoopHarness cutOff() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.storeAway = true;
    world.run(Duration.ofSeconds(20));
    world.done.clear();
    return world;
  }

  /** The store answers each beat that was sent while it was there. */
  private static long lastAcknowledged(LoopHarness world) {
    return world.done.stream()
        .filter(d -> d.action() instanceof Action.Publish)
        .mapToLong(LoopHarness.Done::atNanos)
        .max()
        .orElseThrow();
  }

  private static Plan plan(SelfFencing.Action action) {
    return plan(action, DB, WEB);
  }

  private static Plan plan(SelfFencing.Action action, Service... services) {
    return Plans.of(
        "1",
        Plans.BEAT,
        new SelfFencing(Duration.ofSeconds(2), action),
        List.of(Plans.group("front", 3, services)));
  }

  @Test
  void repliesThatAreAlwaysLateMakeEveryBeatReportSelfFencing() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.storeDelay = Duration.ofMillis(1900);
    world.run(Duration.ofSeconds(5));
    world.done.clear();

    world.run(Duration.ofSeconds(30));

    assertTrue(world.beats().stream().allMatch(b -> b.beacon().isSelfFenced()));
  }

  @Test
  void selfFencingIsReportedUntilContactHasLastedForATimeout() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.storeAway = true;
    world.run(Duration.ofSeconds(3));
    assertTrue(world.lastBeat().reportsCutOff());

    world.storeAway = false;
    world.run(Duration.ofSeconds(3));
    assertEquals(SelfFencingState.RECOVERING, world.lastBeat().beacon().selfFencing());

    world.run(Duration.ofSeconds(3));
    assertNull(world.lastBeat().beacon().selfFencing());
  }

  @Test
  void nothingStartsWhileTheNewestBeatSaysCutOff() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.storeAway = true;
    world.run(Duration.ofSeconds(3));
    world.done.clear();
    world.onAction =
        action ->
            assertFalse(
                action instanceof Action.Start
                    && world.beats().stream().allMatch(Beat::reportsCutOff));
    world.order(2, Role.ACTIVE);

    world.storeAway = false;
    world.run(Duration.ofSeconds(1));

    assertEquals("start db, start web", world.steps());
  }
}
