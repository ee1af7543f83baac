package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.orders.AcceptedOrders;
import dev.handoff.beacon.loop.orders.PlanKeeper;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.Stamp;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.SelfFencing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which orders are accepted. */
class OrdersTest {

  private static final Plan PLAN = Plans.of("1", process("web", List.of("web")));

  private final AcceptedOrders accepted = new AcceptedOrders(LoopHarness.BOOT);
  private final Outbox out = new Outbox();

  @Test
  void takesOrdersOfItsOwnBoot() {
    assertTrue(accepted.accept(orders(LoopHarness.BOOT, 1, order(1, Role.ACTIVE)), "1", 1, out));

    assertTrue(accepted.hasEverReadOrders());
    assertEquals(order(1, Role.ACTIVE), accepted.orderFor("front"));
  }

  @Test
  void isABackupAfterAReboot() {
    assertTrue(accepted.accept(orders("boot-0", 9, order(7, Role.ACTIVE)), "1", 1, out));

    assertTrue(accepted.hasEverReadOrders());
    assertEquals(order(0, Role.BACKUP), accepted.orderFor("front"));
  }

  @Test
  void keepsItsOrdersWhenVoidOnesFollow() {
    accepted.accept(orders(LoopHarness.BOOT, 1, order(1, Role.ACTIVE)), "1", 1, out);

    assertTrue(!accepted.accept(orders("boot-0", 9, order(7, Role.BACKUP)), "1", 1, out));

    assertEquals(order(1, Role.ACTIVE), accepted.orderFor("front"));
  }

  @Test
  void ignoresOlderRevisionInReplyToEarlierBeat() {
    accepted.accept(orders(LoopHarness.BOOT, 2, order(2, Role.BACKUP)), "1", 100, out);

    assertTrue(accepted.isStaleReply(orders(LoopHarness.BOOT, 1, order(3, Role.ACTIVE)), 99));
    assertTrue(accepted.isStaleReply(null, 99));
    assertFalse(accepted.isStaleReply(orders(LoopHarness.BOOT, 2, order(2, Role.BACKUP)), 99));
    assertFalse(accepted.isStaleReply(orders(LoopHarness.BOOT, 3, order(3, Role.ACTIVE)), 99));
  }

  @Test
  void acceptsAnyRevisionInReplyToLaterBeat() {
    accepted.accept(orders(LoopHarness.BOOT, 2, order(2, Role.BACKUP)), "1", 100, out);

    assertFalse(accepted.isStaleReply(orders(LoopHarness.BOOT, 1, order(3, Role.ACTIVE)), 100));
    assertFalse(accepted.isStaleReply(null, 100));
  }

  @Test
  void doesNotReturnToAFormerRecordWhoseRevisionWasHigher() {
    Orders former = orders(LoopHarness.BOOT, 9, order(1, Role.ACTIVE));
    accepted.accept(former, "1", 100, out);
    accepted.accept(ofNewRecord(5, order(0, Role.LEAVE)), "1", 200, out);

    assertTrue(accepted.isStaleReply(former, 199));
  }

  @Test
  void doesNotReturnToADestroyedCluster() {
    Orders former = orders(LoopHarness.BOOT, 9, order(1, Role.ACTIVE));
    accepted.accept(former, "1", 100, out);
    accepted.dropAll(200, out);

    assertTrue(accepted.isStaleReply(former, 199));
  }

  @Test
  void stopsNothingOnItsLastOrdersEvenWhenItShutsDown() {
    LoopHarness world = LoopHarness.active(PLAN);
    world.orders = Orders.forDestroyedCluster("web", new Stamp("", 99));

    world.run(Duration.ofSeconds(5));
    world.feed(new Event.ShutdownAsked(false));
    world.run(Duration.ofSeconds(5));

    assertTrue(world.service("web").runs);
  }

  @Test
  void startsNothingBeforeItHasThePlanThatTheStartOrderNames() {
    LoopHarness world = LoopHarness.backup(PLAN);
    world.orders = Plans.orders(LoopHarness.BOOT, 99, "2", List.of(order(5, Role.ACTIVE)));

    world.run(Duration.ofSeconds(5));
    assertFalse(world.service("web").runs);

    world.plan = PLAN.withVersion("2");
    world.run(Duration.ofSeconds(5));
    assertTrue(world.service("web").runs);
  }

  @Test
  void goesOnWithAGroupThatItRunsWhileItLacksThePlan() {
    accepted.accept(orders(LoopHarness.BOOT, 1, order(5, Role.ACTIVE)), "1", 1, out);
    accepted.accept(
        Plans.orders(LoopHarness.BOOT, 2, "2", List.of(order(5, Role.ACTIVE))), "1", 2, out);

    assertEquals(order(5, Role.ACTIVE), accepted.orderFor("front"));
  }

  @Test
  void stopsWithoutThePlan() {
    LoopHarness world = LoopHarness.active(PLAN);
    world.orders = Plans.orders(LoopHarness.BOOT, 99, "2", List.of(order(5, Role.BACKUP)));

    world.run(Duration.ofSeconds(5));

    assertFalse(world.service("web").runs);
  }

  @Test
  void leavesAGroupAsItIsThatTheOrdersNoLongerName() {
    LoopHarness world = LoopHarness.active(PLAN);
    world.orders = Plans.orders(LoopHarness.BOOT, 99, "2", List.of());

    world.run(Duration.ofSeconds(5));

    assertTrue(world.service("web").runs);
  }

  @Test
  void ignoresAnAnswerThatWasOvertaken() {
    LoopHarness world = LoopHarness.backup(PLAN);
    List<Long> sent = new ArrayList<>();
    world.onAction =
        action -> {
          if (action instanceof Action.Publish publish) {
            sent.add(publish.draft().sequence());
          }
        };
    world.storeDelay = Duration.ofMinutes(5); // only the test sends replies
    world.run(Duration.ofSeconds(5));
    assertTrue(sent.size() > 1, sent::toString);
    Orders newest = Plans.orders(LoopHarness.BOOT, 99, "1", List.of(order(5, Role.BACKUP)));
    Orders older = Plans.orders(LoopHarness.BOOT, 98, "1", List.of(order(6, Role.BACKUP)));

    world.feed(new Event.BeatAcknowledged(sent.get(1), newest));
    world.feed(new Event.BeatAcknowledged(sent.get(0), older));
    world.run(Duration.ofSeconds(5));

    assertEquals(5, world.metrics().value("handoff_group_epoch{group=\"front\"}"));
    assertEquals("BACKUP 5", world.progress());
  }

  @Test
  void followsANewRecordFromEpochOneAndNamesItInItsBeats() {
    LoopHarness world = LoopHarness.active(PLAN);
    world.orders = orders(LoopHarness.BOOT, 99, order(7, Role.ACTIVE));
    world.run(Duration.ofSeconds(5));

    world.orders = ofNewRecord(1, order(1, Role.BACKUP));
    world.run(Duration.ofSeconds(5));

    assertEquals("BACKUP 1", world.progress());
    assertEquals("new", world.lastBeat().incarnation());
  }

  @Test
  void takesTheSameRevisionAgain() {
    accepted.accept(orders(LoopHarness.BOOT, 2, order(2, Role.ACTIVE)), "1", 1, out);
    out.drainActions();

    assertTrue(accepted.accept(orders(LoopHarness.BOOT, 2, order(2, Role.ACTIVE)), "1", 1, out));

    assertEquals(order(2, Role.ACTIVE), accepted.orderFor("front"));
    assertEquals(List.of(), out.drainActions());
  }

  @Test
  void takesAnotherRoleOfTheSameEpoch() {
    accepted.accept(orders(LoopHarness.BOOT, 1, order(5, Role.ACTIVE)), "1", 1, out);

    accepted.accept(orders(LoopHarness.BOOT, 2, order(5, Role.BACKUP)), "1", 1, out);

    assertEquals(order(5, Role.BACKUP), accepted.orderFor("front"));
  }

  @Test
  void doesNotTouchAGroupThatBecomesUnmanaged() {
    LoopHarness world = LoopHarness.active(PLAN);
    GroupSpec group = PLAN.groups().getFirst();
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
    world.plan = Plans.of("2", Plans.BEAT, SelfFencing.IGNORE, List.of(unmanaged));
    world.orders = Plans.orders(LoopHarness.BOOT, 99, "2", List.of());
    world.done.clear();

    world.run(Duration.ofSeconds(10));

    assertEquals("2", world.lastBeat().planVersion());
    assertEquals("", world.steps());
    assertTrue(world.service("web").runs);
    assertTrue(world.progress().startsWith("UNMANAGED "), world::progress);
  }

  @Test
  void fetchesThePlanThatTheOrdersNameEvenVoidOnes() {
    LoopHarness world = new LoopHarness();
    world.plan = PLAN;
    world.orders = orders("boot-0", 3, order(3, Role.ACTIVE));

    world.run(Duration.ofSeconds(5));

    assertEquals(List.of(new Action.FetchPlan("1")), world.actions(Action.FetchPlan.class));
    assertEquals("", world.steps());
    assertEquals("BACKUP 0", world.progress());
  }

  @Test
  void stopsWhatRunsAfterARebootAlthoughAnotherBootWasActive() {
    LoopHarness world = new LoopHarness();
    world.plan = PLAN;
    world.service("web").runs = true;
    world.orders = orders("boot-0", 3, order(3, Role.ACTIVE));

    world.run(Duration.ofSeconds(5));

    assertEquals("stop web", world.steps());
  }

  @Test
  void keepsItsPlanIfTheStoreHasAnotherOneThanTheOrdersName() {
    LoopHarness world = LoopHarness.active(PLAN);
    world.plan = PLAN.withVersion("0");
    world.orders = Plans.orders(LoopHarness.BOOT, 99, "2", List.of(order(1, Role.ACTIVE)));

    world.run(Duration.ofSeconds(5));

    assertEquals(PLAN.version(), world.lastBeat().planVersion());
  }

  @Test
  void fetchesAPlanAgainThatCouldNotBeFetched() {
    LoopHarness world = new LoopHarness();
    world.orders = orders(LoopHarness.BOOT, 1, order(1, Role.ACTIVE));
    world.run(Duration.ofSeconds(5));
    assertEquals("", world.lastBeat().planVersion());
    world.plan = PLAN;

    world.run(Duration.ofSeconds(5));

    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void fetchesAPlanAgainThatNeverCame() {
    PlanKeeper plans = new PlanKeeper();
    plans.setRequiredVersion("1");
    plans.advance(0, out);
    assertEquals(List.of(new Action.FetchPlan("1")), out.drainActions());

    plans.advance(PlanKeeper.FETCH_TIMEOUT.toNanos() - 1, out);
    assertEquals(List.of(), out.drainActions());
    plans.advance(PlanKeeper.FETCH_TIMEOUT.toNanos(), out);

    assertEquals(List.of(new Action.FetchPlan("1")), out.drainActions());
  }

  private static Order order(long epoch, Role role) {
    return Order.forWholeGroup("front", epoch, role, Map.of());
  }

  private static Orders orders(String boot, long revision, Order... orders) {
    return Plans.orders(boot, revision, "1", List.of(orders));
  }

  private static Orders ofNewRecord(long revision, Order order) {
    return new Orders("web", "new", revision, LoopHarness.BOOT, "1", List.of(order), null, false);
  }
}
