package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.everywhere;
import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Starting in order, stopping in reverse. */
class GroupTest {

  private static final Service DB = process("db", List.of("db"), Plans.http());
  private static final Service APP = process("app", List.of("app"), Plans.http());
  private static final Service WEB = process("web", List.of("web"), Plans.http());
  private static final Plan THREE = Plans.of("1", DB, APP, WEB);

  @Test
  void startsNothingWithoutAnOrder() {
    LoopHarness world = new LoopHarness();
    world.plan = THREE;

    world.run(Duration.ofSeconds(20));

    assertEquals("", world.steps());
  }

  @Test
  void startsTheMembersInOrder() {
    LoopHarness world = LoopHarness.active(THREE);

    assertEquals("start db, start app, start web", world.steps());
    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void startsALaterMemberOnlyOnceTheMonitorsOfTheEarlierOneAgree() {
    LoopHarness world = LoopHarness.backup(THREE);
    world.service("db").health = TaskResult.Failed.of("warming up");
    world.order(1, Role.ACTIVE);

    world.run(Duration.ofSeconds(4));
    assertEquals("start db", world.steps());
    assertEquals(State.STARTING, world.report("db").state());
    assertEquals("warming up at http://127.0.0.1/", world.report("db").detail());

    world.service("db").health = TaskResult.OK;
    world.run(Duration.ofSeconds(2));
    assertEquals("start db, start app, start web", world.steps());
  }

  @Test
  void stopsTheMembersInReverse() {
    LoopHarness world = LoopHarness.active(THREE);
    world.done.clear();
    world.order(2, Role.BACKUP);

    world.run(Duration.ofSeconds(3));

    assertEquals("stop web, stop app, stop db", world.steps());
    assertEquals("BACKUP 2", world.progress());
  }

  @Test
  void reportsBackupOnlyAfterLastMemberStops() {
    LoopHarness world = LoopHarness.active(THREE);
    world.service("web").stopDelay = Duration.ofMillis(2900);
    world.order(2, Role.BACKUP);

    world.run(Duration.ofMillis(2500));
    assertEquals("STOPPING 2", world.progress());

    world.run(Duration.ofSeconds(3));
    assertEquals("BACKUP 2", world.progress());
  }

  @Test
  void reversesDuringStart() {
    LoopHarness world = LoopHarness.backup(THREE);
    world.service("app").startDelay = Duration.ofSeconds(5);
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(2));
    assertEquals("start db, start app", world.steps());

    world.order(2, Role.BACKUP);
    world.run(Duration.ofSeconds(2));

    assertEquals("start db, start app, kill app, stop app, stop db", world.steps());
    assertEquals("BACKUP 2", world.progress());
    assertEquals(0, world.report("app").failures());
  }

  @Test
  void reversesDuringStop() {
    LoopHarness world = LoopHarness.active(THREE);
    world.done.clear();
    world.service("web").stopDelay = Duration.ofMillis(2900);
    world.order(2, Role.BACKUP);
    world.run(Duration.ofMillis(1500));
    assertEquals("stop web", world.steps());

    world.order(3, Role.ACTIVE);
    world.run(Duration.ofSeconds(4));

    assertEquals("stop web, start web", world.steps());
    assertEquals("ACTIVE 3", world.progress());
  }

  @Test
  void killsWhatDoesNotStopInTime() {
    LoopHarness world = LoopHarness.active(THREE);
    world.done.clear();
    world.service("web").ignoresStop = true;
    world.order(2, Role.BACKUP);

    world.run(Duration.ofSeconds(6));

    assertEquals("stop web, kill web, stop app, stop db", world.steps());
    assertEquals("BACKUP 2", world.progress());
  }

  @Test
  void reportsWhatDoesNotStopEvenWhenKilled() {
    LoopHarness world = LoopHarness.active(THREE);
    world.service("web").immortal = true;
    world.order(2, Role.BACKUP);

    world.run(Duration.ofSeconds(7));

    assertEquals("STOP_FAILED 2", world.progress());
    assertEquals(State.FAILED, world.report("web").state());
    assertEquals("did not stop within its stop-timeout of 3s", world.report("web").detail());
    assertTrue(world.service("db").runs);
  }

  @Test
  void retriesFailedStop() {
    LoopHarness world = LoopHarness.active(THREE);
    world.service("web").immortal = true;
    world.order(2, Role.BACKUP);
    world.run(Duration.ofSeconds(7));

    world.service("web").immortal = false;
    world.run(Duration.ofSeconds(10));

    assertEquals("BACKUP 2", world.progress());
  }

  @Test
  void keepsWhatRunsEverywhereRunningOnABackup() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", everywhere(WEB)));
    world.run(Duration.ofSeconds(2));

    assertTrue(world.service("web").runs);
    assertEquals("BACKUP 0", world.progress());
    assertEquals(State.RUNNING, world.report("web").state());
  }

  @Test
  void startsWhatRunsEverywhereWithoutAnyOrder() {
    LoopHarness world = new LoopHarness();
    world.feed(new Event.PlanArrived(Plans.of("1", everywhere(WEB))));

    world.run(Duration.ofSeconds(3));

    assertEquals("start web", world.steps());
  }

  @Test
  void doesNotTouchWhatRunsEverywhereInAHandover() {
    LoopHarness world = LoopHarness.active(Plans.of("1", everywhere(DB), WEB));
    world.order(2, Role.BACKUP);
    world.run(Duration.ofSeconds(3));

    assertEquals("start web, stop web", world.steps());
    assertEquals("BACKUP 2", world.progress());
    assertTrue(world.service("db").runs);
  }

  @Test
  void isActiveAtOnceWhenThereIsNothingToStart() {
    Plan addressOnly = Plans.of("1", new Address.ElasticIp("eip", "eipalloc-1", null, Map.of()));

    LoopHarness world = LoopHarness.active(addressOnly);

    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void isNotActiveWhileAnEverywhereServiceOfItIsDown() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", everywhere(WEB)));
    world.service("web").health = TaskResult.Failed.of("status 500");
    world.run(Duration.ofSeconds(6));
    world.order(1, Role.ACTIVE);

    world.run(Duration.ofSeconds(2));

    assertEquals("STARTING 1", world.progress());
  }

  @Test
  void touchesNothingOfAGroupThatIsNotManaged() {
    GroupSpec group = Plans.group("front", 3, WEB, everywhere(APP));
    GroupSpec unmanaged =
        new GroupSpec(
            group.name(),
            group.resources(),
            group.meta(),
            group.targetRole(),
            false,
            false,
            Map.of(),
            null);
    LoopHarness world = new LoopHarness();
    world.service("web").runs = true;
    world.plan = Plans.of("1", Plans.BEAT, SelfFencing.IGNORE, List.of(unmanaged));
    world.order(1, Role.BACKUP);
    world.run(Duration.ofSeconds(3));
    world.crash("web");
    world.order(2, Role.ACTIVE);

    world.run(Duration.ofSeconds(3));

    assertEquals("", world.steps());
    assertEquals(State.FAILED, world.report("web").state());
  }

  @Test
  void stopsWhatItFindsRunningAndIsNotOrderedToRun() {
    LoopHarness world = new LoopHarness();
    world.plan = THREE;
    world.service("db").runs = true;
    world.order(4, Role.BACKUP);

    world.run(Duration.ofSeconds(3));

    assertEquals("stop db", world.steps());
  }

  @Test
  void leavesAloneWhatItFindsRunningUntilItKnowsItsOrders() {
    LoopHarness world = new LoopHarness();
    world.plan = THREE;
    world.service("db").runs = true;
    world.feed(new Event.PlanArrived(THREE));

    world.run(Duration.ofSeconds(60));

    assertEquals("", world.steps());
  }

  @Test
  void restartsInOrderWhenAnEarlierMemberIsFoundDead() {
    LoopHarness world = LoopHarness.active(THREE);
    world.service("db").runs = false;
    world.restartBeacon();
    world.done.clear();

    world.run(Duration.ofSeconds(3));

    assertEquals("stop web, stop app, start db, start app, start web", world.steps());
    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void repeatsInconclusiveInspection() {
    LoopHarness world = new LoopHarness();
    world.plan = THREE;
    world.service("db").finding = new InspectionResult.Unclear("no such command");
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(5));
    assertEquals("", world.steps());
    assertEquals(State.UNKNOWN, world.report("db").state());
    assertEquals("no such command", world.report("db").detail());

    world.service("db").finding = null;
    world.run(Duration.ofSeconds(5));

    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void stopsServiceInUnknownStateOnABackup() {
    LoopHarness world = new LoopHarness();
    world.plan = Plans.of("1", DB);
    world.service("db").finding = new InspectionResult.Unclear("no such command");
    world.order(1, Role.BACKUP);

    world.run(Duration.ofSeconds(5));

    assertEquals("stop db", world.steps());
    assertEquals("BACKUP 1", world.progress());
  }

  @Test
  void stopsAServiceThatTheNewPlanNoLongerNames() {
    LoopHarness world = LoopHarness.active(THREE);
    world.done.clear();
    world.plan = Plans.of("2", DB);
    world.order(1, Role.ACTIVE);

    world.run(Duration.ofSeconds(4));

    assertEquals("stop web, stop app", world.steps());
    assertEquals(1, world.lastBeat().resources().size());
    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void keepsAServiceThatComesBackBeforeItWasStopped() {
    LoopHarness world = LoopHarness.active(THREE);
    world.done.clear();
    world.service("web").stopDelay = Duration.ofSeconds(3);
    world.plan = Plans.of("2", DB);
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(2));
    assertEquals("stop web", world.steps());

    world.plan = Plans.of("3", DB, APP, WEB);
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(5));

    assertEquals("stop web, start web", world.steps());
    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void restartsAServiceWhoseCommandHasChanged() {
    LoopHarness world = LoopHarness.active(THREE);
    world.done.clear();
    world.plan = Plans.of("2", DB, APP, process("web", List.of("web", "-v"), Plans.http()));
    world.order(1, Role.ACTIVE);

    world.run(Duration.ofSeconds(4));

    assertEquals("stop web, start web", world.steps());
    assertEquals(
        List.of("web", "-v"),
        ((ServiceType.Supervised) world.actions(Action.Start.class).getLast().service().kind())
            .command());
    assertEquals(0, world.report("web").failures());
  }

  @Test
  void keepsAServiceRunningWhenOnlyItsMonitorsHaveChanged() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    world.plan = Plans.of("2", process("web", List.of("web"), Plans.http(OnFail.IGNORE)));
    world.done.clear();
    world.order(1, Role.ACTIVE);

    world.run(Duration.ofSeconds(4));

    assertEquals("", world.steps());
    assertEquals(
        OnFail.IGNORE, world.actions(Action.RunMonitor.class).getLast().monitor().onFail());
  }

  @Test
  void ignoresAPlanForAnotherNode() {
    LoopHarness world = LoopHarness.active(Plans.of("1", WEB));
    Plan other =
        new Plan(
            "2",
            "web",
            "b",
            Plans.BEAT,
            SelfFencing.IGNORE,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of());

    world.feed(new Event.PlanArrived(other));
    world.run(Duration.ofSeconds(2));

    assertEquals("1", world.lastBeat().planVersion());
    assertFalse(world.lastBeat().groups().isEmpty());
  }
}
