package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.loop.peer.PeerWatch;
import dev.handoff.events.Beat;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Watching peers: beats every second, lost after four. */
class PeersTest {

  private static final Plan PLAN = watching(new Plan.Peer("b", "key-b"));

  @Test
  void readsThePeersOnceAnInterval() {
    LoopHarness world = LoopHarness.backup(PLAN);
    storeBeat(world, 1);
    world.done.clear();

    for (int i = 0; i < 20; i++) {
      storeBeat(world, 2 + i);
      world.run(Duration.ofSeconds(1));
    }

    assertEquals(20, world.actions(Action.ReadPeers.class).size());
  }

  /** So that a store can be asked for both in one call. */
  @Test
  void readsThePeersWithTheBeatsAgainAfterAnUrgentOne() {
    LoopHarness world = LoopHarness.active(PLAN);
    storeBeat(world, 1);
    world.run(Duration.ofMillis(1300));
    world.crash("httpd");
    world.run(Duration.ofSeconds(10));
    world.done.clear();

    for (int i = 0; i < 5; i++) {
      storeBeat(world, 2 + i);
      world.run(Duration.ofSeconds(1));
    }

    assertEquals(5, world.actions(Action.Publish.class).size());
    assertEquals(moments(world, Action.Publish.class), moments(world, Action.ReadPeers.class));
  }

  private static List<Long> moments(LoopHarness world, Class<? extends Action> type) {
    return world.done.stream()
        .filter(done -> type.isInstance(done.action()))
        .map(LoopHarness.Done::atNanos)
        .toList();
  }

  @Test
  void doesNotReportHealthyPeer() {
    LoopHarness world = LoopHarness.backup(PLAN);

    for (int i = 0; i < 20; i++) {
      storeBeat(world, i);
      world.run(Duration.ofMillis(3900));
    }

    assertTrue(world.beats().stream().allMatch(beat -> beat.missed().isEmpty()));
  }

  @Test
  void reportsUnreachablePeerUrgentlyAfterTimeout() {
    LoopHarness world = LoopHarness.backup(PLAN);
    storeBeat(world, 1);
    world.run(Duration.ofSeconds(2));
    storeBeat(world, 2);
    world.run(Duration.ofSeconds(1));
    world.done.clear();
    long heard = world.nowNanos();

    world.run(Duration.ofSeconds(5));

    Beat first = firstAccusation(world);
    assertTrue(first.urgent());
    MissedBeat missed = first.missed().getFirst();
    assertEquals("b", missed.node());
    assertEquals("boot-b", missed.boot());
    assertEquals(2, missed.sequence());
    assertTrue(missed.unreachableFor().compareTo(Plans.BEAT.timeout()) >= 0);
    Duration took = first.uptime().minusNanos(heard);
    assertTrue(took.compareTo(Duration.ofMillis(4050)) < 0, () -> "took " + took);
  }

  @Test
  void newBootCountsAsAlive() {
    LoopHarness world = LoopHarness.backup(PLAN);
    storeBeat(world, 7);
    world.run(Duration.ofMillis(3500));
    world.peers.set(0, new PeerBeat("key-b", "boot-c", 7));

    world.run(Duration.ofSeconds(3));

    assertTrue(world.beats().stream().allMatch(beat -> beat.missed().isEmpty()));
  }

  @Test
  void repeatsTheReportInEachBeatAndUrgentlyOnceATimeout() {
    LoopHarness world = LoopHarness.backup(PLAN);
    storeBeat(world, 1);
    world.run(Duration.ofSeconds(60));
    world.done.clear();

    world.run(Duration.ofSeconds(60));

    assertTrue(world.beats().stream().noneMatch(beat -> beat.missed().isEmpty()));
    assertEquals(15, world.beats().stream().filter(Beat::urgent).count(), "urgent heartbeats");
    assertTrue(world.beats().size() <= 75, () -> world.beats().size() + " heartbeats");
  }

  @Test
  void takesTheReportBackWhenThePeerIsHeardAgain() {
    LoopHarness world = LoopHarness.backup(PLAN);
    storeBeat(world, 1);
    world.run(Duration.ofSeconds(6));
    assertEquals(1, world.lastBeat().missed().size());

    storeBeat(world, 2);
    world.run(Duration.ofSeconds(3));

    assertTrue(world.lastBeat().missed().isEmpty());
  }

  @Test
  void doesNotReportPeerWithoutBeats() {
    LoopHarness world = LoopHarness.backup(PLAN);

    world.run(Duration.ofSeconds(60));

    assertTrue(world.beats().stream().allMatch(beat -> beat.missed().isEmpty()));
  }

  @Test
  void reportsNothingWhilePeersAreUnreadable() {
    LoopHarness world = LoopHarness.backup(PLAN);
    storeBeat(world, 1);
    world.run(Duration.ofSeconds(3));
    world.peersAway = true;

    world.run(Duration.ofSeconds(60));

    assertTrue(world.beats().stream().allMatch(beat -> beat.missed().isEmpty()));
  }

  /** The store may have been down for the peer too, for reads and writes or only for writes. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void doesNotCountTheTimeInWhichTheStoreWasDown(boolean failsReads) {
    LoopHarness world = LoopHarness.backup(PLAN);
    storeBeat(world, 1);
    world.run(Duration.ofSeconds(1));
    world.refusesBeats = true;
    world.peersAway = failsReads;
    world.run(Duration.ofSeconds(20));

    world.refusesBeats = false;
    world.peersAway = false;

    world.run(Duration.ofSeconds(2));
    assertTrue(world.beats().stream().allMatch(beat -> beat.missed().isEmpty()));
    world.run(Duration.ofSeconds(4));
    assertEquals(1, world.lastBeat().missed().size());
  }

  @Test
  void reportsAPeerAlthoughEveryOtherReadFails() {
    LoopHarness world = LoopHarness.backup(PLAN);
    storeBeat(world, 1);

    for (int second = 0; second < 12; second++) {
      world.peersAway = second % 2 == 1;
      world.run(Duration.ofSeconds(1));
    }

    assertEquals(1, world.lastBeat().missed().size());
  }

  @Test
  void measuresFromFirstReplyToLastRequest() {
    LoopHarness world = LoopHarness.backup(PLAN);
    world.storeDelay = Duration.ofMillis(900);
    storeBeat(world, 1);
    world.run(Duration.ofSeconds(2));
    storeBeat(world, 2);

    world.run(Duration.ofSeconds(8));

    MissedBeat missed = firstAccusation(world).missed().getFirst();
    assertTrue(missed.unreachableFor().compareTo(Duration.ofMillis(4900)) < 0, missed::toString);
  }

  @Test
  void retriesUnansweredRead() {
    PeerWatch watch = new PeerWatch();
    Outbox out = new Outbox();
    watch.configure(PLAN.watch(), Plans.BEAT);
    watch.advance(5, out);
    assertEquals(1, out.drainActions().size());

    long timeout = 5 + Plans.BEAT.interval().toNanos();
    watch.advance(timeout - 1, out);
    assertEquals(List.of(), out.drainActions());
    watch.advance(timeout, out);

    assertEquals(List.of(new Action.ReadPeers(2, PLAN.watch())), out.drainActions());
  }

  @Test
  void ignoresTheAnswerToAReadingThatWasGivenUp() {
    PeerWatch watch = new PeerWatch();
    watch.configure(PLAN.watch(), Plans.BEAT);
    watch.advance(0, new Outbox());
    watch.onPeersRead(77, List.of(new PeerBeat("key-b", "boot-b", 1)), false, 1);

    assertEquals(Plans.BEAT.interval().toNanos(), watch.nextWakeNanos());
  }

  @Test
  void forgetsAPeerThatItNoLongerWatches() {
    LoopHarness world = LoopHarness.backup(PLAN);
    storeBeat(world, 1);
    world.run(Duration.ofSeconds(6));
    assertEquals(1, world.lastBeat().missed().size());
    world.plan = watching("2");
    world.order(0, Role.BACKUP);

    world.run(Duration.ofSeconds(5));
    world.done.clear();
    world.run(Duration.ofSeconds(5));

    assertTrue(world.lastBeat().missed().isEmpty());
    assertEquals(List.of(), world.actions(Action.ReadPeers.class));
  }

  @Test
  void beatsFastAfterReportingPeer() {
    LoopHarness world = LoopHarness.backup(PLAN);
    storeBeat(world, 1);
    world.run(Duration.ofSeconds(5));
    world.done.clear();

    world.run(Duration.ofSeconds(2));

    assertEquals(10, world.beats().size());
  }

  private static Beat firstAccusation(LoopHarness world) {
    return world.beats().stream().filter(b -> !b.missed().isEmpty()).findFirst().orElseThrow();
  }

  private static void storeBeat(LoopHarness world, long sequence) {
    world.peers.clear();
    world.peers.add(new PeerBeat("key-b", "boot-b", sequence));
  }

  private static Plan watching(Plan.Peer... peers) {
    return watching("1", peers);
  }

  private static Plan watching(String version, Plan.Peer... peers) {
    Plan plan = Plans.of(version, process("web", List.of("web")));
    return new Plan(
        plan.version(),
        plan.cluster(),
        plan.node(),
        plan.beat(),
        plan.selfFencing(),
        plan.groups(),
        plan.probes(),
        List.of(),
        List.of(peers),
        List.of(),
        Map.of());
  }
}
