package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.everywhere;
import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.service.MovedAddresses;
import dev.handoff.events.Beat;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How long a node that shuts down serves while its addresses move. */
class HandoverAtShutdownTest {

  private static final Address IP = Address.PrivateIp.inboundOnly("ip", "10.0.0.50", null);
  private static final Address ON_INTERFACE = Address.PrivateIp.inboundOnly("ip", "10.0.0.50", 24);
  private static final Service PROXY = everywhere(process("proxy", List.of("proxy")));
  private static final Service DB = process("db", List.of("db"));
  private static final Plan PLAN = Plans.of("1", IP, PROXY);
  private static final Duration SECOND = Duration.ofSeconds(1);

  @Test
  void aProxyServesUntilTheAddressHasLeftAndItsPacketsHaveFollowed() {
    LoopHarness world = shuttingDown(PLAN);

    becomeBackup(world, 10, true, false);
    world.run(Duration.ofSeconds(6));
    becomeBackup(world, 11, false, false);
    world.run(MovedAddresses.PACKET_LAG);

    assertEquals("", world.steps());
    assertTrue(world.beats().stream().allMatch(b -> b.beacon().shuttingDown() && !b.leaving()));
    world.run(SECOND);
    assertEquals("stop proxy", world.steps());
    assertTrue(world.exited);
  }

  @Test
  void anExternalServerKeepsItsAddressUntilTheOrderToGiveItUp() {
    Service external = Plans.service("db", new ServiceType.External(), Plans.http());
    LoopHarness world = LoopHarness.backup(Plans.of("1", ON_INTERFACE, external));
    world.service("db").runs = true;
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(3));
    shutDown(world);

    world.run(Duration.ofSeconds(10));
    assertEquals("ACTIVE 1", world.progress());
    becomeBackup(world, 10, true, false);
    world.run(Duration.ofSeconds(2));

    assertFalse(world.service("ip").runs);
  }

  @Test
  void anExclusiveProgramStopsAtOnceAndItsTimeIsNotTakenFromTheProxy() {
    LoopHarness world = LoopHarness.active(Plans.of("1", IP, PROXY, DB));
    world.service("db").stopDelay = Duration.ofSeconds(2);
    shutDown(world);

    world.run(ShutdownSequence.HANDOVER_TIMEOUT.plus(SECOND));

    assertEquals("stop db", world.steps());
  }

  @Test
  void aControllerThatNeverAnswersDelaysTheShutdownOnlyByTheLimit() {
    LoopHarness world = shuttingDown(Plans.of("1", ON_INTERFACE, PROXY));

    world.run(ShutdownSequence.HANDOVER_TIMEOUT.plusMillis(200));

    assertEquals("stop ip, stop proxy", world.steps());
    assertTrue(world.exited && world.lastBeat().leaving());
  }

  @Test
  void nothingIsAwaitedWhileTheStoreIsAway() {
    LoopHarness world = LoopHarness.active(PLAN);
    world.storeAway = true;
    shutDown(world);

    world.run(Duration.ofSeconds(3));

    assertTrue(world.exited);
  }

  @Test
  void nothingIsAwaitedIfNoNodeMayTakeOver() {
    LoopHarness world = shuttingDown(PLAN);

    becomeBackup(world, 10, true, true);
    world.run(SECOND.plusMillis(200));

    assertTrue(world.exited);
  }

  @Test
  void aBackupAwaitsNothing() {
    LoopHarness world = LoopHarness.backup(PLAN);
    shutDown(world);

    world.run(Duration.ofMillis(200));

    assertTrue(world.exited);
  }

  @Test
  void anAddressWithoutAnythingThatAnswersIsNotAwaited() {
    LoopHarness world = shuttingDown(Plans.of("1", IP, DB));

    world.run(Duration.ofMillis(200));

    assertTrue(world.exited);
  }

  @Test
  void aRestartOfTheBeaconAsksForNoMove() {
    LoopHarness world = LoopHarness.active(PLAN);
    world.done.clear();

    world.feed(new Event.ShutdownAsked(true));

    assertTrue(world.exited);
    assertEquals(List.<Beat>of(), world.beats());
  }

  private static LoopHarness shuttingDown(Plan plan) {
    LoopHarness world = LoopHarness.active(plan);
    shutDown(world);
    return world;
  }

  private static void shutDown(LoopHarness world) {
    world.done.clear();
    world.feed(new Event.ShutdownAsked(false));
  }

  private static void becomeBackup(
      LoopHarness world, long revision, boolean busy, boolean unowned) {
    Order order = new Order("front", 2, Role.BACKUP, Map.of(), List.of(), unowned, null);
    world.orders =
        new Orders("web", "", revision, LoopHarness.BOOT, "1", List.of(order), null, busy);
  }
}
