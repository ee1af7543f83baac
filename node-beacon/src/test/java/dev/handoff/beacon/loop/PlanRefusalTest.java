package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.events.GroupReport;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.SelfFencing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The store holds a plan that breaks the rules. */
class PlanRefusalTest {

  private static final String WHY = "the name of a resource cannot be '../x'";

  private final LoopHarness world = LoopHarness.active(plan("1"));

  private static Plan plan(String version) {
    return plan(version, "front");
  }

  private static Plan plan(String version, String group) {
    return Plans.of(
        version,
        BeatSpec.withoutLink(Duration.ofSeconds(1), Duration.ofSeconds(5)),
        SelfFencing.IGNORE,
        List.of(Plans.group(group, 3, Plans.process("web", List.of("web")))));
  }

  private void refuseThePlanInTheStore() {
    world.refusal = WHY;
    world.plan = plan("2");
    world.order(1, Role.ACTIVE);
    world.done.clear();
    world.run(Duration.ofMinutes(2));
  }

  @Test
  void thePlanThatIsHeldStaysInForce() {
    refuseThePlanInTheStore();

    assertEquals("ACTIVE 1", world.progress());
    assertEquals("", world.steps());
    assertEquals("1", world.lastBeat().planVersion());
  }

  @Test
  void heartbeatsReportTheReasonUntilThePlanIsGood() {
    refuseThePlanInTheStore();
    assertEquals(WHY, world.lastBeat().beacon().planRefusal());

    world.refusal = null;
    world.run(Duration.ofMinutes(1));

    assertFalse(world.lastBeat().beacon().refusesPlan());
    assertEquals("2", world.lastBeat().planVersion());
  }

  @Test
  void theOrderForAGroupThatOnlyTheRefusedPlanHasIsAcknowledged() {
    world.refusal = WHY;
    world.plan = plan("2", "back");
    world.order(7, Role.BACKUP);

    world.run(Duration.ofSeconds(3));

    assertEquals(
        Optional.of(new GroupReport("back", 7, GroupReport.Progress.BACKUP)),
        world.lastBeat().group("back"));
  }

  @Test
  void aPlanThatReplacesItWhileItIsFetchedIsAdoptedSoon() {
    world.onAction =
        action ->
            world.storeDelay =
                action instanceof Action.FetchPlan ? Duration.ofSeconds(3) : LoopHarness.STEP;
    world.refusal = WHY;
    world.plan = plan("2");
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofMillis(1500));

    world.refusal = null;
    world.plan = plan("3");
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(10));

    assertEquals("3", world.lastBeat().planVersion());
  }

  @Test
  void logsUnreachableStoreOnce() {
    LoopHarness fresh = new LoopHarness();
    fresh.orders = Plans.orders(LoopHarness.BOOT, 1, "1", List.of());

    fresh.run(Duration.ofSeconds(20));

    assertEquals(
        List.of("the plan could not be fetched: cut"),
        fresh.actions(Action.Log.class).stream()
            .map(Action.Log::text)
            .filter(text -> text.contains("fetched"))
            .toList());
  }

  @Test
  void theLogReportsItOnceAndTheStoreIsAskedRarely() {
    refuseThePlanInTheStore();

    List<String> logged =
        world.actions(Action.Log.class).stream()
            .map(Action.Log::text)
            .filter(text -> text.contains(WHY))
            .toList();
    assertEquals(List.of("refused plan 2, and keeps plan 1: " + WHY), logged);
    assertEquals(4, world.actions(Action.FetchPlan.class).size());
  }
}
