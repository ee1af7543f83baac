package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.everywhere;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.Measurement;
import dev.handoff.beacon.loop.service.MovedAddresses;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Order;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** When a node ends the connections of an address, and when it tells the clients of another. */
class MovedAddressesTest {

  private static final Address IP = Address.PrivateIp.inboundOnly("ip", "10.0.0.50", 24);
  private static final Address ELASTIC = new Address.ElasticIp("ip", "eipalloc-1", null, Map.of());
  private static final Service EXCLUSIVE =
      Plans.service("proxy", new ServiceType.Systemd("haproxy"));
  private static final Service PROXY = everywhere(EXCLUSIVE);
  private static final Plan PLAN = Plans.of("1", IP, PROXY);
  private static final SelfFencing SELF_FENCING =
      new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP);
  private static final Service EXTERNAL =
      Plans.service(
          "db",
          new ServiceType.External(),
          Plans.monitor(Monitor.Check.Tcp.connectOnly("127.0.0.1", 5432)));
  private static final Plan FENCED =
      Plans.of("1", IP, PROXY, EXTERNAL).withSelfFencing(SELF_FENCING);
  private static final Duration A_WHILE = Duration.ofSeconds(3);

  private long revision = 100;

  private void order(LoopHarness world, Role role, @Nullable String movedTo) {
    Order order = new Order("front", ++revision, role, Map.of(), List.of(), false, movedTo);
    world.orders = Plans.orders(LoopHarness.BOOT, revision, "1", List.of(order));
    world.run(A_WHILE);
  }

  private LoopHarness moved(Plan plan) {
    LoopHarness world = LoopHarness.active(plan);
    order(world, Role.BACKUP, "b");
    return world;
  }

  private static List<Duration> endings(LoopHarness world) {
    return world.actions(Action.EndConnections.class).stream()
        .map(Action.EndConnections::delay)
        .toList();
  }

  private static boolean lingers(LoopHarness world) {
    return world.actions(Action.Stop.class).getLast().lingers();
  }

  @Test
  void theAddressOfAProxyLingersAndItsConnectionsEndAfterThat() {
    LoopHarness world = moved(PLAN);

    assertTrue(lingers(world));
    assertEquals(List.of(MovedAddresses.PACKET_LAG), endings(world));
    assertEquals("b", world.actions(Action.EndConnections.class).getFirst().owner());
  }

  @Test
  void withSelfFencingTheAddressAndItsConnectionsGoAtOnce() {
    LoopHarness world = moved(FENCED);

    assertFalse(lingers(world));
    assertEquals(List.of(Duration.ZERO), endings(world));
  }

  @Test
  void selfFencingDoesNotHurryTheAddressOfAProxy() {
    assertTrue(lingers(moved(PLAN.withSelfFencing(SELF_FENCING))));
  }

  @Test
  void aProxyKeepsItsAddressWithoutALeaseWhileTheStoreIsAway() {
    LoopHarness world = LoopHarness.active(PLAN.withSelfFencing(SELF_FENCING));

    world.storeAway = true;
    world.run(Duration.ofSeconds(20));

    assertTrue(world.service("ip").runs);
    assertEquals(
        List.of(new Action.RenewLease(IP.interfaceService().orElseThrow(), Nanos.NEVER)),
        world.actions(Action.RenewLease.class));
  }

  @Test
  void aFormerPrimaryKeepsNeitherTheAddressNorItsConnections() {
    var timing = new Probe.Timing(Duration.ofSeconds(1), Duration.ofMillis(500), Duration.ZERO);
    Probe primary =
        new Probe.Primary("front", Monitor.Check.Http.ofUrl("http://127.0.0.1/"), timing);
    LoopHarness world = LoopHarness.backup(PLAN.withProbes(List.of(primary)));
    world.measurements.put(primary.name(), new Measurement.Value("1"));
    order(world, Role.ACTIVE, null);

    order(world, Role.BACKUP, "b");

    assertFalse(lingers(world));
    assertEquals(List.of(Duration.ZERO), endings(world));
  }

  @Test
  void anAddressDoesNotLingerBehindAnExclusiveProgram() {
    assertFalse(lingers(moved(Plans.of("1", IP, EXCLUSIVE))));
  }

  @Test
  void connectionsBehindAnElasticIpEndAfterItsPacketsHaveLeft() {
    LoopHarness world = moved(Plans.of("1", ELASTIC, PROXY));

    assertEquals(List.of(MovedAddresses.PACKET_LAG), endings(world));
    assertEquals(List.of("haproxy"), world.actions(Action.EndConnections.class).getFirst().units());
  }

  @Test
  void behindAnElasticIpAServiceThatIsNoUnitIsLeftAlone() {
    Service process = everywhere(Plans.process("proxy", List.of("proxy")));

    assertEquals(List.of(), endings(moved(Plans.of("1", ELASTIC, process))));
  }

  @Test
  void theConnectionsThroughAGatewayAreLeftAlone() {
    Address route = new Address.Route("ip", "0.0.0.0/0", List.of("rtb-1"), false, null);

    assertEquals(List.of(), endings(moved(Plans.of("1", route, PROXY))));
  }

  @Test
  void aNodeThatNeverHadTheGroupEndsNoConnection() {
    LoopHarness world = LoopHarness.backup(Plans.of("1", ELASTIC, PROXY));

    order(world, Role.BACKUP, "b");

    assertEquals(List.of(), endings(world));
  }

  @Test
  void aRemovalByAnotherProgramEndsNoConnection() {
    LoopHarness world = LoopHarness.active(PLAN);

    world.remove("ip");
    world.run(A_WHILE);

    assertTrue(world.service("ip").runs);
    assertEquals(List.of(), endings(world));
  }

  @Test
  void anExpiredLeaseEndsNoConnection() {
    LoopHarness world = LoopHarness.active(FENCED);

    world.storeAway = true;
    world.run(Duration.ofSeconds(20));

    assertFalse(world.service("ip").runs);
    assertEquals(List.of(), endings(world));
  }

  @Test
  void aRestartInPlaceEndsNoConnection() {
    Service before = Plans.process("volume", List.of("volume"));
    LoopHarness world = LoopHarness.active(Plans.of("1", before, IP));
    world.done.clear();

    world.crash("volume");
    world.run(A_WHILE);

    assertEquals("stop ip, stop volume, start volume, start ip", world.steps());
    assertEquals(List.of(), endings(world));
  }

  @Test
  void aMoveThatIsCancelledEndsNoConnection() {
    LoopHarness world = LoopHarness.active(Plans.of("1", ELASTIC, PROXY));

    order(world, Role.BACKUP, null);
    order(world, Role.ACTIVE, null);

    assertEquals(List.of(), endings(world));
  }

  @Test
  void aMoveBackCallsTheEndOfConnectionsOff() {
    LoopHarness world = moved(PLAN);
    long task = world.actions(Action.EndConnections.class).getFirst().task();

    order(world, Role.BACKUP, null);

    assertTrue(world.actions(Action.Abandon.class).contains(new Action.Abandon(task)));
  }

  @Test
  void afterASecondMoveTheResetsGoToTheThirdNode() {
    LoopHarness world = moved(PLAN);

    order(world, Role.BACKUP, null);
    order(world, Role.BACKUP, "c");

    assertEquals("c", world.actions(Action.EndConnections.class).getLast().owner());
  }

  @Test
  void aLaterMoveBetweenOtherNodesEndsNothingHere() {
    LoopHarness world = moved(PLAN);
    world.run(Duration.ofMinutes(1));

    order(world, Role.BACKUP, "c");

    assertEquals(1, endings(world).size());
  }

  @Test
  void aRenameCallsTheEndOfConnectionsOff() {
    LoopHarness world = moved(PLAN);
    long task = world.actions(Action.EndConnections.class).getFirst().task();

    world.plan = PLAN.withVersion("2").withGroups(List.of(Plans.group("renamed", 3, IP, PROXY)));
    world.order(0, Role.LEAVE);
    world.run(A_WHILE);

    assertTrue(world.actions(Action.Abandon.class).contains(new Action.Abandon(task)));
  }

  @Test
  void aShutdownWaitsUntilTheClientsWereTold() {
    LoopHarness world = LoopHarness.active(PLAN);
    world.feed(new Event.ShutdownAsked(false));

    order(world, Role.BACKUP, "b");
    world.run(Duration.ofSeconds(10));

    long toldNanos =
        timeOf(world, Action.EndConnections.class) + MovedAddresses.PACKET_LAG.toNanos();
    assertTrue(timeOf(world, Action.Exit.class) - toldNanos > Duration.ofSeconds(1).toNanos());
  }

  @Test
  void aNewOwnerRelaysResetsForThirtySeconds() {
    LoopHarness world = LoopHarness.backup(PLAN);

    order(world, Role.ACTIVE, null);
    long beganNanos = timeOf(world, Action.RelayResets.class);
    world.run(Duration.ofMinutes(1));

    assertEquals(List.of(Set.of(IP), Set.of()), relayed(world));
    assertEquals(
        Duration.ofSeconds(30).toNanos(), timeOf(world, Action.RelayResets.class) - beganNanos);
  }

  @Test
  void aNodeThatLosesTheGroupRelaysNoLonger() {
    assertEquals(List.of(Set.of(IP), Set.of()), relayed(moved(PLAN)));
  }

  @Test
  void aRestartOfTheBeaconIsNoTakeover() {
    LoopHarness world = LoopHarness.active(PLAN);
    world.done.clear();

    world.restartBeacon();
    world.run(A_WHILE);

    assertEquals(List.of(), relayed(world));
  }

  private static List<Set<Address>> relayed(LoopHarness world) {
    return world.actions(Action.RelayResets.class).stream()
        .map(Action.RelayResets::addresses)
        .toList();
  }

  /** Returns the time of the last action of a type. */
  private static long timeOf(LoopHarness world, Class<? extends Action> type) {
    return world.done.stream()
        .filter(d -> type.isInstance(d.action()))
        .toList()
        .getLast()
        .atNanos();
  }
}
