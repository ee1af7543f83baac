package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.everywhere;
import static dev.handoff.beacon.Plans.process;
import static dev.handoff.beacon.Plans.service;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests recovery from failures. */
class RecoveryTest {

  private static final int INFINITY = 1_000_000;
  private static final TaskResult.Failed BAD = TaskResult.Failed.of("status 500");
  private static final Service DB = process("db", List.of("db"), Plans.http());
  private static final Service WEB = process("web", List.of("web"), Plans.http());
  private static final Service BARE = process("web", List.of("web"));

  @Test
  void restartsACrashedServiceAtOnce() {
    LoopHarness world = LoopHarness.active(Plans.of("1", BARE));
    world.done.clear();

    world.crash("web");
    world.run(Duration.ofMillis(200));

    assertEquals("stop web, start web", world.steps());
    assertEquals("ACTIVE 1", world.progress());
    assertEquals(
        ResourceReport.basic("web", State.RUNNING, 1, "exited with 1"), world.report("web"));
  }

  @Test
  void reportsCrashBeforeRecovery() {
    LoopHarness world = LoopHarness.active(Plans.of("1", BARE));
    world.done.clear();

    world.crash("web");

    assertTrue(world.lastBeat().urgent());
    assertEquals(State.STOPPING, world.report("web").state());
    assertEquals(1, world.report("web").failures());
  }

  @Test
  void restartsTheLaterMembersWithIt() {
    LoopHarness world = LoopHarness.active(Plans.of("1", DB, WEB));
    world.done.clear();

    world.crash("db");
    world.run(Duration.ofSeconds(1));

    assertEquals("stop web, stop db, start db, start web", world.steps());
    assertEquals(1, world.report("db").failures());
    assertEquals(0, world.report("web").failures());
  }

  @Test
  void restartsAServiceWhoseMonitorFails() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    world.done.clear();
    world.service("web").health = BAD;

    world.run(Duration.ofSeconds(5));

    assertEquals("stop web, start web", world.steps());
    assertEquals(State.STARTING, world.report("web").state());
    assertEquals(1, world.report("web").failures());
  }

  @Test
  void monitorTimeoutCountsAsFailure() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    world.service("web").monitorDelay = Duration.ofSeconds(60);

    world.run(Duration.ofSeconds(8));

    assertEquals(1, world.report("web").failures());
    assertEquals(
        "no answer within its timeout of 2s at http://127.0.0.1/",
        world.savedFailures("web").last());
  }

  @Test
  void countsAStartThatTakesTooLongAsFailed() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", WEB));
    world.service("web").startDelay = Duration.ofSeconds(60);
    world.order(1, Role.ACTIVE);

    world.run(Duration.ofSeconds(12));

    assertEquals("start web, kill web, stop web", world.steps());
    assertEquals("FAILED 1", world.progress());
    assertEquals("still starting after its start-timeout of 10s", world.report("web").detail());
  }

  @Test
  void countsAServiceThatNeverComesUpAsAFailedStart() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", WEB));
    world.service("web").health = BAD;
    world.order(1, Role.ACTIVE);

    world.run(Duration.ofSeconds(12));

    assertEquals("FAILED 1", world.progress());
    assertEquals(
        "not up within its start-timeout of 10s: status 500 at http://127.0.0.1/",
        world.report("web").detail());
  }

  @Test
  void countsACrashDuringTheStartAsAFailedStart() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", WEB));
    world.service("web").health = BAD;
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(2));

    world.crash("web");
    world.run(Duration.ofSeconds(1));

    assertEquals("FAILED 1", world.progress());
    assertEquals("exited with 1 while it started", world.report("web").detail());
  }

  @Test
  void countsAServiceAsUpWhoseChecksCannotBeMade() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", WEB));
    world.service("web").health = new TaskResult.Unknown("no such command");
    world.order(1, Role.ACTIVE);

    world.run(Duration.ofSeconds(12));

    assertEquals("ACTIVE 1", world.progress());
    assertEquals(
        ResourceReport.basic("web", State.UNKNOWN, 0, "no such command"), world.report("web"));
  }

  @Test
  void neverCountsAnUnknownOutcome() {
    LoopHarness world = LoopHarness.active(Plans.of("1", 1, WEB));
    world.service("web").health = new TaskResult.Unknown("too many open files");

    world.run(Duration.ofMinutes(10));

    assertEquals("ACTIVE 1", world.progress());
    assertEquals(State.UNKNOWN, world.report("web").state());
    world.service("web").health = TaskResult.OK;
    world.run(Duration.ofSeconds(7));
    assertEquals(ResourceReport.basic("web", State.RUNNING, 0, null), world.report("web"));
  }

  @Test
  void restartsImmediatelyThenBacksOff() {
    assertEquals(
        List.of(0L, 1L, 2L, 4L, 8L, 16L, 30L, 30L),
        restartDelaysAfterRunsOf(9, 9, 9, 9, 9, 9, 9, 9));
  }

  @Test
  void restartsAtOnceAgainAfterARunOfTenSeconds() {
    assertEquals(List.of(0L, 1L, 2L, 4L, 0L, 1L), restartDelaysAfterRunsOf(1, 1, 1, 1, 11, 1));
  }

  /** Crashes a service after each of these runs, and returns the seconds until each restart. */
  private static List<Long> restartDelaysAfterRunsOf(int... seconds) {
    LoopHarness world = LoopHarness.active(Plans.of("1", INFINITY, BARE));
    world.service("web").startDelay = Duration.ZERO;
    world.service("web").stopDelay = Duration.ZERO;
    List<Long> delays = new ArrayList<>();
    for (int run : seconds) {
      world.run(Duration.ofSeconds(run));
      world.done.clear();
      long crashed = world.nowNanos();
      world.crash("web");
      for (int i = 0;
          i < 600 && world.done.stream().noneMatch(d -> d.action() instanceof Action.Start);
          i++) {
        world.run(Duration.ofMillis(100));
      }
      delays.add(Duration.ofNanos(world.nowNanos() - crashed).toSeconds());
    }
    return delays;
  }

  @Test
  void countsAndRestartsWhatRunsEverywhereOnABackupToo() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", everywhere(BARE)));

    world.crash("web");
    world.run(Duration.ofSeconds(2));

    assertEquals("stop web, start web", world.steps());
    assertEquals(1, world.report("web").failures());
    assertEquals("BACKUP 0", world.progress());
  }

  @Test
  void givesAnExternalServiceTimeToComeUp() {
    Service external = service("web", new ServiceType.External(), Plans.http());
    LoopHarness world = LoopHarness.backup(Plans.of("1", 2, external));
    world.service("web").health = BAD;
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(9));
    assertEquals(0, world.report("web").failures());

    world.run(Duration.ofSeconds(3));

    assertEquals(1, world.report("web").failures());
    assertEquals(
        "not up within its start-timeout of 10s: status 500 at http://127.0.0.1/",
        world.savedFailures("web").last());
  }

  @Test
  void ignoresTheExitOfAnEarlierProcess() {
    LoopHarness world = LoopHarness.active(Plans.of("1", BARE));
    long first = world.service("web").instance;
    world.crash("web");
    world.run(Duration.ofSeconds(2));
    world.done.clear();

    world.feed(new Event.ProcessExited(first, "exited with 1"));
    world.run(Duration.ofSeconds(2));

    assertEquals("", world.steps());
    assertEquals(1, world.report("web").failures());
  }

  @Test
  void reinspectsServiceThatExitsDuringInspection() {
    LoopHarness world = LoopHarness.active(Plans.of("1", BARE));
    world.restartBeacon();
    world.feed(new Event.PlanArrived(Plans.of("1", BARE)));
    long inspection = world.actions(Action.Inspect.class).getLast().task();
    world.service("web").runs = false;
    world.feed(new Event.ProcessExited(inspection, "ended"));

    world.run(Duration.ofSeconds(3));

    assertEquals("start web, start web", world.steps());
    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void truncatesLongDetail() {
    LoopHarness world = LoopHarness.active(Plans.of("1", 1, WEB));
    world.service("web").health = TaskResult.Failed.of("x".repeat(500));

    world.run(Duration.ofSeconds(8));

    String detail = world.report("web").detail();
    assertEquals("x".repeat(159) + "…", detail);
  }

  @Test
  void aRestartReportsItsReasonWhileTheServiceComesUp() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    world.service("web").health = TaskResult.Failed.of("connection refused");

    world.crash("web");
    world.run(Duration.ofSeconds(2));

    assertEquals(State.STARTING, world.report("web").state());
    assertEquals("exited with 1", world.report("web").detail());
  }

  @Test
  void aFailedServiceThatCannotBeStoppedCountsAsAFailedStart() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    world.service("web").immortal = true;
    world.service("web").finding = new InspectionResult.Unclear("cannot fork");

    world.service("web").health = BAD;
    world.run(Duration.ofSeconds(30));

    assertTrue(world.report("web").failures() >= ResourceReport.FATAL);
  }

  @Test
  void aRestartWhoseInspectionKeepsFailingIsCountedAgain() {
    LoopHarness world = LoopHarness.active(ThresholdTest.keepingTrying(Plans.of("1", WEB)));
    world.service("web").immortal = true;
    world.service("web").finding = new InspectionResult.Unclear("cannot fork");
    world.service("web").health = BAD;
    world.run(Duration.ofSeconds(30));
    long before = world.savedFailures("web").failedStarts();

    world.run(Duration.ofMinutes(1));

    assertTrue(world.savedFailures("web").failedStarts() > before);
  }

  @Test
  void aWorkingServiceThatIsWantedAgainAfterAFailedStopHasNoFailure() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    world.service("web").immortal = true;
    world.order(2, Role.BACKUP);
    world.run(Duration.ofSeconds(8));

    world.order(3, Role.ACTIVE);
    world.run(Duration.ofSeconds(10));

    assertEquals("ACTIVE 3", world.progress());
    assertEquals(0, world.report("web").failures());
  }
}
