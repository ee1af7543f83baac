package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.testing.Level;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests addresses that the kernel removes unless their lease is renewed. */
class AddressLeasesTest {

  private static final BeatSpec BEAT =
      BeatSpec.withoutLink(Duration.ofMillis(500), Duration.ofMillis(5500));

  /** Of the 5.5 s after a beat, a tenth is for drift, and a second for a kernel that is late. */
  private static final Duration LEASE = Duration.ofSeconds(4);

  @Test
  void renewsLeaseEveryOneOrTwoAcknowledgedBeats() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.done.clear();

    world.run(Duration.ofSeconds(10));

    List<LoopHarness.Done> leases = leases(world);
    assertTrue(leases.size() >= 9, "only " + leases.size());
    leases.forEach(loan -> assertTrue(LEASE.toNanos() - left(loan) < BEAT.interval().toNanos()));
  }

  @Test
  void leaseExpiresBeforeControllerTimeout() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.storeDelay = Duration.ofMillis(300);
    world.run(Duration.ofSeconds(10));
    world.storeAway = true;
    long last = lastAcknowledged(world);

    world.run(Duration.ofSeconds(10));

    assertEquals(LEASE, Duration.ofNanos(untilNanos(leases(world).getLast()) - last));
  }

  @Test
  void leasesNewAddressImmediately() {
    LoopHarness world = LoopHarness.backup(plan(SelfFencing.Action.STOP));
    world.order(1, Role.ACTIVE);

    world.run(Duration.ofSeconds(1));

    LoopHarness.Done start = done(world, Action.Start.class).getFirst();
    assertTrue(
        leases(world).getFirst().atNanos() - start.atNanos() <= Duration.ofMillis(100).toNanos());
  }

  @Test
  void newBeaconRenewsNothingBeforeFirstAcknowledgement() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.storeAway = true;
    world.done.clear();

    world.restartBeacon();
    world.run(Duration.ofSeconds(1));

    assertEquals(List.of(), leases(world));
  }

  @Test
  void renewsNothingAfterSelfFencing() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.service("web").ignoresStop = true; // So that the address is still there after contact.
    world.storeAway = true;
    world.run(Duration.ofMillis(2600));
    world.storeAway = false;
    world.done.clear();

    world.run(Duration.ofSeconds(1));

    assertEquals(List.of(), leases(world));
  }

  @Test
  void addressIsPermanentWithoutSelfFencing() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.IGNORE));

    world.run(Duration.ofMinutes(1));

    assertEquals(1, leases(world).size());
    assertTrue(lease(leases(world).getFirst()).isPermanent());
  }

  @Test
  void addressIsPermanentInMaintenance() {
    assertTrue(afterwards(group().withoutManagement()).isPermanent());
  }

  @Test
  void unmanagedAddressInManagedGroupIsPermanent() {
    GroupSpec byHand = Plans.with(group(), "vip", Plans::watched);

    assertTrue(afterwards(byHand).isPermanent());
  }

  @Test
  void aClusterThatIsForgottenLeavesTheAddressWhereItIs() {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.orders = null;

    world.run(Duration.ofSeconds(5));

    assertTrue(lease(leases(world).getLast()).isPermanent());
  }

  @Test
  void addressIsPermanentIfTimeoutIsTooShortForLease() {
    BeatSpec quick = BeatSpec.withoutLink(Duration.ofMillis(500), Duration.ofSeconds(3));

    LoopHarness world = LoopHarness.active(plan("1", SelfFencing.Action.STOP, quick, group()));

    assertTrue(lease(leases(world).getLast()).isPermanent());
  }

  @Test
  void loopbackAddressIsNotLeased() {
    GroupSpec loopback =
        Plans.group(
            "front", 3, new Address.Route("vip", "10.9.9.9/32", List.of("rtb-1"), true, null));

    LoopHarness world = LoopHarness.active(plan("1", SelfFencing.Action.STOP, BEAT, loopback));

    assertEquals(List.of(), leases(world));
  }

  /** The kernel takes an address away at a full second of its own, and up to a second later. */
  @Test
  void leaseExpiresBetweenSelfFencingAndTimeout() {
    Random random = new Random(4711);
    for (int i = 0; i < Level.cases(60, 300); i++) {
      int interval = random.nextInt(100, 1_000);
      int after = random.nextInt(2 * interval + 800, 20_000);
      cutOff(interval, after, random.nextInt(20_000), random.nextInt(10, 400));
    }
  }

  private static void cutOff(int interval, int after, int more, int delay) {
    Duration timeout = Duration.ofMillis((after + 2_000) * 11L / 10 + 1 + more);
    BeatSpec beat = BeatSpec.withoutLink(Duration.ofMillis(interval), timeout);
    SelfFencing selfFencing = new SelfFencing(Duration.ofMillis(after), SelfFencing.Action.STOP);
    LoopHarness world = LoopHarness.backup(Plans.of("1", beat, selfFencing, List.of(group())));
    world.storeDelay = Duration.ofMillis(delay);
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(5).plusMillis(interval));
    world.run(Duration.ofMillis(delay));
    world.storeAway = true;
    long last = lastAcknowledged(world);

    world.run(Duration.ofMillis(delay));
    LoopHarness.Done loan = leases(world).getLast();
    long earliest = loan.atNanos() + left(loan) / 1_000_000_000 * 1_000_000_000;
    long latest = earliest + 1_000_000_000;

    assertFalse(lease(loan).isPermanent());
    assertTrue(earliest >= last + selfFencing.after().toNanos(), "before self-fencing strikes");
    assertTrue(latest <= last + timeout.toNanos(), "after the timeout");
  }

  /** Returns the last renewal of a leased address after its group changes to this one. */
  private static Action.RenewLease afterwards(GroupSpec changed) {
    LoopHarness world = LoopHarness.active(plan(SelfFencing.Action.STOP));
    world.done.clear();
    world.plan = plan("2", SelfFencing.Action.STOP, BEAT, changed);
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(10));
    return lease(leases(world).getLast());
  }

  private static Plan plan(SelfFencing.Action action) {
    return plan("1", action, BEAT, group());
  }

  private static Plan plan(
      String version, SelfFencing.Action action, BeatSpec beat, GroupSpec group) {
    return Plans.of(version, beat, new SelfFencing(Duration.ofSeconds(2), action), List.of(group));
  }

  private static GroupSpec group() {
    Service web = process("web", List.of("web"));
    return Plans.group("front", 3, Address.PrivateIp.inboundOnly("vip", "10.0.0.9", 24), web);
  }

  private static List<LoopHarness.Done> leases(LoopHarness world) {
    return done(world, Action.RenewLease.class);
  }

  private static List<LoopHarness.Done> done(LoopHarness world, Class<? extends Action> kind) {
    return world.done.stream().filter(d -> kind.isInstance(d.action())).toList();
  }

  private static Action.RenewLease lease(LoopHarness.Done done) {
    return (Action.RenewLease) done.action();
  }

  private static long untilNanos(LoopHarness.Done done) {
    return lease(done).untilNanos();
  }

  private static long left(LoopHarness.Done done) {
    return untilNanos(done) - done.atNanos();
  }

  /** Returns when the last acknowledged beat was sent. */
  private static long lastAcknowledged(LoopHarness world) {
    return done(world, Action.Publish.class).stream()
        .mapToLong(LoopHarness.Done::atNanos)
        .filter(atNanos -> atNanos + world.storeDelay.toNanos() / 2 <= world.nowNanos())
        .max()
        .orElseThrow();
  }
}
