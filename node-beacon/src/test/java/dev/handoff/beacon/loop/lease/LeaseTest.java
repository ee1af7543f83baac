package dev.handoff.beacon.loop.lease;

import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.LoopHarness;
import dev.handoff.beacon.loop.PauseTest;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.SavedLease;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lease whose stop begins after 4 s, and that ends after 10 s. Beats are a second apart. */
class LeaseTest {

  private static final Service WEB =
      process("web", List.of("web"), Plans.monitor(new Monitor.Check.Own()));
  private static final Plan PLAN = plan("1", 11, SelfFencing.Action.STOP);
  private static final Plan REBOOTING = plan("1", 11, SelfFencing.Action.REBOOT);
  private static final Plan MAINTENANCE =
      Plans.of(
          "2",
          PLAN.beat(),
          PLAN.selfFencing(),
          List.of(PLAN.groups().getFirst().withoutManagement()));

  @Test
  void namesAServiceBeforeItStarts() {
    LoopHarness node = LoopHarness.backup(PLAN);
    node.onAction =
        action -> {
          if (action instanceof Action.Start) {
            assertEquals(List.of("web"), lease(node).running());
          }
        };

    node.order(1, Role.ACTIVE);
    node.run(Duration.ofSeconds(2));

    assertEquals("start web", node.steps());
  }

  @Test
  void endsOneTenthBeforeTheTimeout() {
    LoopHarness node = cutOff(PLAN);

    assertEquals(
        Duration.ofSeconds(10 - 4).toNanos(), lease(node).endNanos() - lease(node).stopAtNanos());
  }

  @Test
  void stallsDoNotMoveTheKill() {
    LoopHarness node = cutOff(PLAN);
    node.service("web").ignoresStop = true;
    long endNanos = lease(node).endNanos();

    while (node.nowNanos() < endNanos) {
      node.freeze(Duration.ofMillis(900));
      node.feed(new Event.Tick());
    }

    assertEquals(endNanos, lease(node).endNanos());
    assertEquals(1, node.actions(Action.KillServices.class).size());
  }

  @Test
  void stallsPostponeTheStopOnlyOnce() {
    LoopHarness node = cutOff(PLAN);
    long latestNanos = lease(node).stopAtNanos() + Duration.ofSeconds(2).toNanos();

    while (node.nowNanos() < latestNanos) {
      node.freeze(Duration.ofMillis(900));
      node.feed(new Event.Tick());
    }

    assertEquals("stop web", node.steps());
  }

  @Test
  void restartsPostponeTheStopOnlyOnce() {
    LoopHarness node = cutOff(PLAN);

    for (int i = 0; i < 5; i++) {
      restart(node, PLAN);
      node.run(Duration.ofMillis(1100));
    }

    assertEquals("stop web", node.steps());
  }

  @Test
  void beaconThatReturnsBeforeTheEndKeepsItsServices() {
    LoopHarness node = serving(PLAN);
    node.freeze(Duration.ofSeconds(7));

    restart(node, PLAN);
    node.run(Duration.ofMinutes(1));

    assertEquals("", node.steps());
    assertTrue(node.service("web").runs);
  }

  @Test
  void restartedBeaconDoesNotTakeItsOldOrderForANewDecision() {
    LoopHarness node = cutOff(PLAN);
    restart(node, PLAN);
    node.run(Duration.ofSeconds(20));
    restart(node, PLAN);

    node.storeAway = false;
    node.run(Duration.ofSeconds(10));
    assertEquals("stop web", node.steps());

    node.run(Duration.ofSeconds(5));
    assertEquals("stop web, start web", node.steps());
  }

  @Test
  void beaconThatHasSaidGoodbyeWaitsForANewDecision() {
    LoopHarness node = serving(PLAN);
    node.feed(new Event.ShutdownAsked(false));
    node.run(Duration.ofMillis(500));
    node.exited = false;

    restart(node, PLAN);
    node.run(Duration.ofSeconds(5));
    assertEquals("stop web", node.steps());

    node.order(2, Role.ACTIVE);
    node.run(Duration.ofSeconds(2));
    assertEquals("stop web, start web", node.steps());
  }

  @Test
  void beaconWithoutAPlanLeavesTheSavedLeaseInForce() {
    LoopHarness node = serving(PLAN);
    SavedLease before = lease(node);
    node.plan = null;

    node.restartBeacon();
    node.run(Duration.ofSeconds(20));

    assertEquals(before, node.lease);
  }

  @Test
  void beaconWithoutAPlanReportsTheServicesOfTheSavedLease() {
    LoopHarness node = serving(PLAN);
    node.plan = null;

    node.restartBeacon();
    node.run(Duration.ofSeconds(1));

    assertEquals(
        List.of(
            new ResourceReport(
                "web",
                ResourceReport.State.STOPPING,
                0,
                null,
                null,
                null,
                null,
                null,
                false,
                null,
                null)),
        node.lastBeat().resources());
  }

  @Test
  void replyThatWaitedDuringAPauseDoesNotHideTheEnd() {
    LoopHarness node = serving(PLAN);
    node.storeDelay = Duration.ofMillis(500);
    PauseTest.untilA(node, Action.Publish.class);
    long sequence = node.lastBeat().sequence();

    node.freeze(Duration.ofNanos(lease(node).endNanos() - node.nowNanos()));
    node.feed(new Event.BeatAcknowledged(sequence, node.orders));

    assertFalse(node.service("web").runs);
  }

  @Test
  void killAtTheEndIsNoFailureOfTheService() {
    LoopHarness node = serving(PLAN);
    node.freeze(Duration.ofSeconds(30));

    node.crash("web");
    node.run(Duration.ofMinutes(1));

    assertEquals(0, node.report("web").failures());
    assertEquals("ACTIVE 1", node.progress());
  }

  @Test
  void longerTimeoutAppliesOnlyOnceTheStoreHasItsReport() {
    LoopHarness node = cutOff(PLAN);
    long endNanos = lease(node).endNanos();

    node.plan = plan("2", 110, SelfFencing.Action.STOP);
    node.order(1, Role.ACTIVE);
    node.feed(new Event.PlanArrived(node.plan));
    assertEquals(endNanos, lease(node).endNanos());

    node.storeAway = false;
    node.run(Duration.ofSeconds(1));
    assertTrue(lease(node).endNanos() > endNanos + Duration.ofSeconds(80).toNanos());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void maintenanceThatTheStoreHasNoReportOfDoesNotEndTheLease(boolean restarts) {
    LoopHarness node = serving(PLAN);
    node.onAction = action -> node.storeAway |= action instanceof Action.SavePlan;

    beginMaintenance(node);
    if (restarts) {
      restart(node, MAINTENANCE);
    }
    node.run(Duration.ofSeconds(11));

    assertTrue(node.storeAway);
    assertEquals(1, node.actions(Action.KillServices.class).size());
  }

  @Test
  void maintenanceThatTheStoreHasAReportOfKillsNothing() {
    LoopHarness node = serving(PLAN);
    beginMaintenance(node);

    node.storeAway = true;
    restart(node, MAINTENANCE);
    node.run(Duration.ofMinutes(1));

    assertEquals(List.of(), node.actions(Action.KillServices.class));
    assertTrue(node.service("web").runs);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void workOnTheBeaconDuringMaintenanceStopsNothingAfterwards(boolean saysGoodbye) {
    LoopHarness node = backInMaintenance(saysGoodbye);

    endMaintenance(node);
    node.run(Duration.ofMinutes(1));

    assertEquals(List.of(), node.actions(Action.Stop.class));
    assertTrue(node.service("web").runs);
  }

  @Test
  void nodeThatIsBackFromMaintenanceStartsNothingUnconfirmed() {
    LoopHarness node = backInMaintenance(false);
    node.crash("web");

    endMaintenance(node);

    assertFalse(node.service("web").runs);
    node.run(Duration.ofSeconds(11));
    assertTrue(node.service("web").runs);
  }

  @Test
  void nodeThatIsBackFromMaintenanceStopsWhenItIsCutOff() {
    LoopHarness node = backInMaintenance(false);
    endMaintenance(node);

    node.storeAway = true;
    node.run(Duration.ofSeconds(5));

    assertFalse(node.service("web").runs);
  }

  /** Returns an owner whose beacon was away for a minute, and has just sent its first beats. */
  private static LoopHarness backInMaintenance(boolean saysGoodbye) {
    LoopHarness node = serving(PLAN);
    beginMaintenance(node);
    if (saysGoodbye) {
      node.feed(new Event.ShutdownAsked(false));
      node.run(Duration.ofSeconds(1));
    }
    node.freeze(Duration.ofMinutes(1));
    restart(node, MAINTENANCE);
    node.run(Duration.ofSeconds(2));
    return node;
  }

  private static void endMaintenance(LoopHarness node) {
    node.plan = PLAN;
    node.order(1, Role.ACTIVE);
    node.run(Duration.ofSeconds(3));
  }

  private static void beginMaintenance(LoopHarness node) {
    node.plan = MAINTENANCE;
    node.orders = Plans.orders(LoopHarness.BOOT, 99, MAINTENANCE.version(), List.of());
    node.run(Duration.ofSeconds(3));
  }

  @Test
  void shorterTimeoutAppliesAtOnce() {
    LoopHarness node = serving(plan("0", 110, SelfFencing.Action.STOP));
    node.plan = PLAN;
    node.order(1, Role.ACTIVE);
    node.plan = null; // The orders name the plan, and its fetch fails.
    node.run(Duration.ofSeconds(2));
    node.storeAway = true;

    node.feed(new Event.PlanArrived(PLAN));

    assertEquals(node.nowNanos() + Duration.ofSeconds(10).toNanos(), lease(node).endNanos());
  }

  @Test
  void orderThatTheNewestOrdersOmitConfirmsNothing() {
    LoopHarness node = cutOff(PLAN);
    node.run(Duration.ofSeconds(20));

    node.refusal = "not allowed";
    node.orders = Plans.orders(LoopHarness.BOOT, 99, "2", List.of());
    node.storeAway = false;
    node.run(Duration.ofMinutes(1));

    assertEquals("stop web", node.steps());
  }

  @Test
  void forgottenNodeHasNoLease() {
    LoopHarness node = serving(PLAN);

    node.orders = null;
    node.run(Duration.ofSeconds(2));

    assertNull(node.lease);
  }

  @Test
  void backupDoesNotReboot() {
    LoopHarness node = LoopHarness.backup(REBOOTING);

    node.storeAway = true;
    node.run(Duration.ofMinutes(1));

    assertEquals(List.of(), node.actions(Action.Reboot.class));
  }

  @Test
  void serviceThatStartsWithTheMachineIsStoppedWithoutAnotherReboot() {
    LoopHarness node = new LoopHarness();
    node.storeAway = true;
    node.service("web").runs = true;

    node.feed(new Event.PlanArrived(REBOOTING));
    node.run(Duration.ofMinutes(1));

    assertEquals("stop web", node.steps());
    assertEquals(List.of(), node.actions(Action.Reboot.class));
  }

  @Test
  void restartedBeaconRebootsWhenItFindsAServiceAfterTheEnd() {
    LoopHarness node = cutOff(REBOOTING);
    node.service("web").immortal = true;
    node.freeze(Duration.ofSeconds(30));

    restart(node, REBOOTING);
    node.run(Duration.ofSeconds(1));

    assertEquals(1, node.actions(Action.Reboot.class).size());
  }

  private static LoopHarness serving(Plan plan) {
    LoopHarness node = LoopHarness.active(plan);
    node.run(Duration.ofMillis(100));
    node.done.clear();
    return node;
  }

  private static LoopHarness cutOff(Plan plan) {
    LoopHarness node = serving(plan);
    node.storeAway = true;
    return node;
  }

  private static void restart(LoopHarness node, Plan saved) {
    node.restartBeacon();
    node.feed(new Event.PlanArrived(saved));
  }

  private static SavedLease lease(LoopHarness node) {
    return Objects.requireNonNull(node.lease);
  }

  private static Plan plan(String version, int timeoutSeconds, SelfFencing.Action action) {
    return Plans.of(
        version,
        BeatSpec.withoutLink(Duration.ofSeconds(1), Duration.ofSeconds(timeoutSeconds)),
        new SelfFencing(Duration.ofSeconds(4), action),
        List.of(Plans.group("front", 3, WEB)));
  }
}
