package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.Beat;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.Unproven;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A spec changes the monitor of a service, perhaps with a typo. */
class ChangedMonitorTest {

  private static final Monitor.Check TYPO = Monitor.Check.Tcp.connectOnly("127.0.0.1", 8008);

  private final LoopHarness world = LoopHarness.active(plan("1", 80));

  private static Plan plan(String version, int port) {
    Monitor monitor = Plans.monitor(Monitor.Check.Tcp.connectOnly("127.0.0.1", port));
    return Plans.of(version, Plans.service("web", new ServiceType.Systemd("web"), monitor));
  }

  private static Plan unproven(Plan plan) {
    return plan.withUnproven(List.of(new Unproven("web", List.of(0), false)));
  }

  private void apply(String version, int port) {
    world.wrongChecks.add(TYPO);
    world.plan = unproven(plan(version, port));
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(3));
  }

  @Test
  void aCheckThatHasNeverPassedIsReportedAndRestartsNothing() {
    apply("2", 8008);

    world.run(Duration.ofMinutes(5));

    assertEquals("start web", world.steps());
    assertEquals(State.UNKNOWN, world.report("web").state());
    assertEquals(
        "its monitor has never passed: connection refused at 127.0.0.1:8008",
        world.report("web").detail());
  }

  @Test
  void aChangedCheckCountsOnceItHasPassed() {
    apply("2", 8080);

    world.service("web").health = TaskResult.Failed.of("connection refused");
    world.run(Duration.ofSeconds(2));

    assertEquals(1, world.report("web").failures());
  }

  @Test
  void aCrashCountsAlthoughTheCheckHasNeverPassed() {
    apply("2", 8008);

    world.service("web").runs = false;
    world.feed(new Event.WentDown(world.service("web").instance));
    world.run(Duration.ofSeconds(2));

    assertEquals(1, world.report("web").failures());
  }

  @Test
  void aCorrectedMonitorEndsAStartThatWaitsForTheWrongOne() {
    apply("2", 8008);
    world.service("web").runs = false;
    world.feed(new Event.WentDown(world.service("web").instance));
    world.run(Duration.ofSeconds(2));
    assertEquals(State.STARTING, world.report("web").state());

    apply("3", 80);

    assertEquals(State.RUNNING, world.report("web").state());
    assertEquals(1, world.report("web").failures());
  }

  @Test
  void aCheckThatHasNeverPassedIsSentAtOnce() {
    apply("2", 8008);

    Beat first =
        world.beats().stream()
            .filter(beat -> beat.neverPassedError("web").isPresent())
            .findFirst()
            .orElseThrow();

    assertTrue(first.urgent());
  }

  @Test
  void aBeatSaysThatANewCheckHasNoResultYet() {
    world.plan = unproven(plan("2", 8080));
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(5));

    List<Boolean> proving =
        world.beats().stream()
            .filter(beat -> beat.planVersion().equals("2"))
            .map(beat -> beat.resource("web").orElseThrow().proving())
            .distinct()
            .toList();
    assertEquals(List.of(true, false), proving);
  }

  @Test
  void aRestartedBeaconStillWaitsForTheCheckToPass() {
    apply("2", 8008);

    world.restartBeacon();
    world.run(Duration.ofMinutes(5));

    assertEquals("start web", world.steps());
  }

  @Test
  void aRestartedBeaconTrustsACheckThatHasPassed() {
    world.service("web").health = TaskResult.Failed.of("connection refused");

    world.restartBeacon();
    world.run(Duration.ofSeconds(2));

    assertTrue(world.report("web").failures() > 0);
  }

  @Test
  void aTypoInTheFirstSpecLeavesARunningServiceAlone() {
    LoopHarness first = new LoopHarness();
    first.service("web").runs = true;
    first.wrongChecks.add(TYPO);
    first.plan = unproven(plan("1", 8008));

    first.order(0, Role.LEAVE);
    first.run(Duration.ofSeconds(3));
    first.order(1, Role.ACTIVE);
    first.run(Duration.ofMinutes(5));

    assertEquals("", first.steps());
    assertEquals("ACTIVE 1", first.progress());
  }

  @Test
  void aStartWithAnUnprovenCheckEndsAtItsTimeoutWithoutAFailure() {
    apply("2", 8008);
    world.service("web").runs = false;
    world.feed(new Event.WentDown(world.service("web").instance));
    world.run(Duration.ofMinutes(5));

    assertEquals("start web, stop web, start web", world.steps());
    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void aCheckCountsAsSoonAsItHasPassedOnAnotherNode() {
    apply("2", 8008);

    world.plan = plan("3", 8008);
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(3));

    assertEquals(1, world.report("web").failures());
  }
}
