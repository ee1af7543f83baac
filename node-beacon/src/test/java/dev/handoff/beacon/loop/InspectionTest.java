package dev.handoff.beacon.loop;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.service.Recheck;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests services that are started outside the cluster, in transition or slow to answer. */
class InspectionTest {

  private static final Service DB = unit(OnFail.RESTART);
  private static final Plan PLAN = Plans.of("1", DB);

  private static Service unit(OnFail onFail) {
    Monitor own = Monitor.immediate(new Monitor.Check.Own(), ofSeconds(60), ofSeconds(40), onFail);
    return Plans.service("db", new ServiceType.Systemd("db"), own);
  }

  private static LoopHarness booting(Plan plan, Role role) {
    LoopHarness world = new LoopHarness();
    world.plan = plan;
    world.order(1, role);
    return world;
  }

  @Test
  void stopsAndReportsForeignStartOnABackup() {
    LoopHarness world = LoopHarness.backup(PLAN);
    world.order(1, Role.BACKUP);

    world.service("db").runs = true;
    world.run(Recheck.INTERVAL);

    assertEquals("stop db", world.steps());
    assertEquals("was started outside the cluster", world.report("db").detail());
    assertEquals(0, world.report("db").failures());
  }

  @Test
  void forgetsAForeignStartAfterADay() {
    // A day of beats at every second would take long to simulate.
    BeatSpec slow = BeatSpec.withoutLink(Recheck.INTERVAL, ofSeconds(40));
    LoopHarness world =
        LoopHarness.backup(
            Plans.of("1", slow, SelfFencing.IGNORE, List.of(Plans.group("front", 3, DB))));
    world.service("db").runs = true;
    world.run(ofMinutes(1));
    assertEquals("was started outside the cluster", world.report("db").detail());

    world.run(Recheck.REPORT_RETENTION);

    assertNull(world.report("db").detail());
  }

  @Test
  void onlyReportsForeignStartOfUnmanagedService() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", "db", Plans::watched, DB));

    world.service("db").runs = true;
    world.run(Recheck.INTERVAL);

    assertEquals("", world.steps());
    assertEquals(State.RUNNING, world.report("db").state());
  }

  @Test
  void aRecheckWithoutAResultChangesNothing() {
    LoopHarness world = LoopHarness.backup(PLAN);

    world.service("db").finding = new InspectionResult.Unclear("no bus");
    world.run(ofSeconds(60));

    assertEquals("", world.steps());
    assertEquals("BACKUP 0", world.progress());
  }

  @Test
  void twoUnclearRechecksInARowAreAnObstacle() {
    LoopHarness world = LoopHarness.backup(PLAN);
    world.service("db").finding = new InspectionResult.Unclear("no bus");

    world.run(Recheck.INTERVAL);
    assertNull(world.report("db").obstacle());

    world.run(Recheck.INTERVAL.plusSeconds(2));
    assertEquals("it cannot be inspected: no bus", world.report("db").obstacle());
  }

  @Test
  void rechecksThatNeverEndAreAnObstacleUntilOneDoes() {
    LoopHarness world = LoopHarness.backup(PLAN);

    world.service("db").inspectionDelay = ofSeconds(999);
    world.run(ofMinutes(2));
    assertEquals("it cannot be inspected: no answer within 40s", world.report("db").obstacle());

    world.service("db").inspectionDelay = LoopHarness.STEP;
    world.run(ofSeconds(60));
    assertNull(world.report("db").obstacle());
  }

  @Test
  void theLateAnswerOfARecheckDoesNotUndoAStart() {
    LoopHarness world = LoopHarness.backup(PLAN);
    world.service("db").inspectionDelay = ofSeconds(20);
    world.run(Recheck.INTERVAL);

    world.order(1, Role.ACTIVE);
    world.run(ofSeconds(30));

    assertEquals("start db", world.steps());
    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void aBackupStopsAUnitThatIsStillStarting() {
    LoopHarness world = booting(PLAN, Role.BACKUP);
    world.service("db").finding = new InspectionResult.InTransition();

    world.run(ofSeconds(3));

    assertEquals("stop db", world.steps());
  }

  @Test
  void anOwnerCompletesAStartThatIsUnderWay() {
    LoopHarness world = booting(PLAN, Role.ACTIVE);
    world.service("db").finding = new InspectionResult.InTransition();

    world.run(ofSeconds(3));

    assertEquals("start db", world.steps());
  }

  @Test
  void anInspectionGetsTheTimeoutOfTheMonitor() {
    LoopHarness world = booting(PLAN, Role.ACTIVE);
    world.service("db").inspectionDelay = ofSeconds(12);

    world.run(ofSeconds(15));

    assertEquals("start db", world.steps());
  }

  @Test
  void aSlowInspectionDelaysAStopByTenSecondsOnly() {
    LoopHarness world = booting(PLAN, Role.BACKUP);
    world.service("db").inspectionDelay = ofSeconds(30);

    world.run(ofSeconds(12));

    assertEquals("stop db", world.steps());
  }

  @Test
  void aServiceThatNeverAnswersFails() {
    LoopHarness world = booting(PLAN, Role.ACTIVE);
    world.service("db").inspectionDelay = ofSeconds(999);
    world.service("db").monitorDelay = ofSeconds(999);

    world.run(ofSeconds(60));

    assertEquals("FAILED 1", world.progress());
  }

  @Test
  void onFailBlockLeavesAServiceAloneThatNeverAnswers() {
    LoopHarness world = booting(Plans.of("1", unit(OnFail.BLOCK)), Role.ACTIVE);
    world.service("db").inspectionDelay = ofSeconds(999);

    world.run(ofSeconds(60));

    assertEquals("", world.steps());
  }

  @Test
  void reportsTheReasonOfAFailedStop() {
    LoopHarness world = LoopHarness.active(PLAN);
    world.service("db").immortal = true;
    world.order(2, Role.BACKUP);
    world.run(ofSeconds(2));

    long stop = world.actions(Action.Stop.class).getLast().task();
    world.feed(new Event.StopEnded(stop, TaskResult.Failed.of("the disk is busy")));
    world.run(ofSeconds(4));

    assertEquals("the disk is busy", world.report("db").detail());
  }

  @Test
  void reportsTheWarningOfAGoodCheck() {
    LoopHarness world = booting(PLAN, Role.ACTIVE);
    world.service("db").health = new TaskResult.Ok("has no process");

    world.run(ofSeconds(3));

    assertEquals(State.RUNNING, world.report("db").state());
    assertEquals("has no process", world.report("db").detail());
  }

  @Test
  void reportsAnObstacleUntilARecheckFindsNone() {
    LoopHarness world = LoopHarness.backup(PLAN);

    world.service("db").finding = new InspectionResult.IsStopped("unit db is masked", null, null);
    world.run(Recheck.INTERVAL);
    assertEquals("unit db is masked", world.report("db").obstacle());

    world.service("db").finding = null;
    world.run(Recheck.INTERVAL);
    assertNull(world.report("db").obstacle());
  }

  @Test
  void aBackupKeepsCheckingAProcessThatHasNoBackupCheck() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", Plans.process("app", List.of("app"))));
    world.run(ofMinutes(10));

    world.service("app").finding = new InspectionResult.IsStopped("root does not run", null, null);
    world.run(ofSeconds(35));

    assertEquals("root does not run", world.report("app").obstacle());
  }

  @Test
  void theRepairOfAProcessIsNoticedWithinTenSeconds() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", Plans.process("app", List.of("app"))));
    world.service("app").finding = new InspectionResult.IsStopped("root does not run", null, null);
    world.run(ofSeconds(5));
    for (int i = 0; i < 60 && world.report("app").obstacle() == null; i++) {
      world.run(ofSeconds(1));
    }
    assertEquals("root does not run", world.report("app").obstacle());

    world.service("app").finding = null;
    world.run(ofSeconds(11));

    assertNull(world.report("app").obstacle());
  }

  @Test
  void reportsTheWarningOfABackupCheckWithoutAnObstacle() {
    LoopHarness world = LoopHarness.backup(PLAN);

    world.service("db").finding = new InspectionResult.IsStopped(null, null, "it lags behind");
    world.run(Recheck.INTERVAL);

    assertEquals("it lags behind", world.report("db").detail());
    assertNull(world.report("db").obstacle());
  }
}
