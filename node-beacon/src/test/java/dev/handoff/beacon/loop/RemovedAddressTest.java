package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.service.FailureTracker;
import dev.handoff.beacon.loop.service.RestartBackoff;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.SelfFencing;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Another program takes an address off its interface, as a restart of systemd-networkd does. */
class RemovedAddressTest {

  private static final Duration AFTER = Duration.ofSeconds(2);

  private static Plan plan(GroupSpec group) {
    return Plans.of(
        "1",
        BeatSpec.withoutLink(Duration.ofMillis(500), Duration.ofMillis(5500)),
        new SelfFencing(AFTER, SelfFencing.Action.STOP),
        List.of(group));
  }

  /** The first failure moves it. */
  private static GroupSpec group() {
    return Plans.group(
        "front",
        1,
        Address.PrivateIp.inboundOnly("vip", "10.0.0.9", 24),
        Plans.process("web", List.of("web")));
  }

  private static LoopHarness active() {
    LoopHarness world = LoopHarness.active(plan(group()));
    world.done.clear();
    return world;
  }

  private static long atNanos(LoopHarness world, Class<? extends Action> kind) {
    return world.done.stream()
        .filter(done -> kind.isInstance(done.action()))
        .mapToLong(LoopHarness.Done::atNanos)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void restoresAddressWhileDependentsKeepRunning() {
    LoopHarness world = active();
    long removed = world.nowNanos();

    world.remove("vip");
    world.run(Duration.ofSeconds(3));

    assertEquals("start vip", world.steps());
    assertTrue(atNanos(world, Action.Start.class) - removed <= Duration.ofMillis(50).toNanos());
  }

  @Test
  void aStartThatTimesOutSaysWhatItWaitedFor() {
    LoopHarness world = LoopHarness.backup(plan(group()));
    world.service("vip").startDelay = Duration.ofHours(1);

    world.order(1, Role.ACTIVE);
    world.run(Address.START_TIMEOUT.plusSeconds(3));

    String why = String.valueOf(world.savedFailures("vip").last());
    assertTrue(why.contains("waited for the instance metadata to show 10.0.0.9"), why);
  }

  @Test
  void itCountsAsNoFailureAndTheGroupStays() {
    LoopHarness world = active();

    world.remove("vip");
    world.run(Duration.ofSeconds(3));

    assertEquals(0, world.report("vip").failures());
    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void itIsLeasedAgainOnceItIsBack() {
    LoopHarness world = active();

    world.remove("vip");
    world.run(Duration.ofMillis(100));

    assertTrue(atNanos(world, Action.RenewLease.class) > atNanos(world, Action.Start.class));
  }

  @Test
  void aProgramThatRemovesItAgainAndAgainIsAFailure() {
    LoopHarness world = active();

    for (int i = 0; i <= FailureTracker.MAX_REMOVALS; i++) {
      assertEquals(0, world.savedFailures("vip").failures());
      world.remove("vip");
      world.run(Duration.ofSeconds(1));
    }

    assertEquals(1, world.savedFailures("vip").failures());
    assertEquals("FAILED 1", world.progress());
  }

  @Test
  void failedRestoreCountsAsOneFailure() {
    LoopHarness world = active();
    world.service("vip").start = TaskResult.Failed.of("the cloud does not lead it here");

    world.remove("vip");
    world.run(Duration.ofSeconds(3));

    assertEquals(1, world.savedFailures("vip").failures());
    assertEquals("FAILED 1", world.progress());
  }

  @Test
  void rareRemovalsAreNeverAFailure() {
    LoopHarness world = active();

    for (int i = 0; i < 3 * FailureTracker.MAX_REMOVALS; i++) {
      world.remove("vip");
      world.run(RestartBackoff.STABLE_RUN_TIME.multipliedBy(2));
    }

    assertEquals(0, world.savedFailures("vip").failures());
  }

  /** The kernel removes it when the lease ends. By then another node may have it. */
  @Test
  void anAddressWhoseLeaseEndedIsNotPutBackBeforeTheControllerIsHeard() {
    LoopHarness world = active();
    world.storeDelay = Duration.ofMillis(300);
    world.freeze(Duration.ofSeconds(4));

    world.remove("vip");
    world.run(Duration.ofMillis(250));
    assertEquals("", world.steps());

    world.run(Duration.ofSeconds(1));
    assertEquals("start vip", world.steps());
  }

  @Test
  void anAddressWhoseLeaseEndedStaysAwayWhileTheNodeIsCutOff() {
    LoopHarness world = active();
    world.storeAway = true;
    world.freeze(Duration.ofSeconds(10));

    world.remove("vip");
    world.run(Duration.ofMinutes(1));

    assertEquals("stop web, stop vip", world.steps());
  }

  @Test
  void anAddressWhoseLeaseEndedIsGivenUpWhenTheGroupHasMoved() {
    LoopHarness world = active();
    world.freeze(Duration.ofSeconds(10));
    world.order(2, Role.BACKUP);

    world.remove("vip");
    world.run(Duration.ofSeconds(3));

    assertEquals("stop web, stop vip", world.steps());
  }

  @Test
  void itIsLeftAloneWhereItsGroupIsNotManaged() {
    LoopHarness world = LoopHarness.active(plan(group().withoutManagement()));
    world.service("vip").runs = true;
    world.restartBeacon();
    world.run(Duration.ofSeconds(3));
    world.done.clear();

    world.remove("vip");
    world.run(Duration.ofSeconds(3));

    assertEquals("", world.steps());
  }
}
