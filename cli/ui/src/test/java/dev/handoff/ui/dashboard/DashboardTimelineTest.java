package dev.handoff.ui.dashboard;

import static dev.handoff.ui.dashboard.SampleViews.NOON;
import static dev.handoff.ui.dashboard.SampleViews.begun;
import static dev.handoff.ui.dashboard.SampleViews.changed;
import static dev.handoff.ui.dashboard.SampleViews.failed;
import static dev.handoff.ui.dashboard.SampleViews.journal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.history.Interruptions;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.DashboardTimeline.Lane;
import dev.handoff.ui.dashboard.DashboardTimeline.Span;
import dev.handoff.ui.dashboard.DashboardTimeline.SpanKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class DashboardTimelineTest {

  private static final Instant YESTERDAY = NOON.minus(DashboardState.WINDOW);

  private SimulatedCluster cluster = SimulatedCluster.after("serving");
  private SimulatedClient client = new SimulatedClient(cluster);

  @Test
  void anOutageLastsAsLongAsItsJournalEntrySays() throws ClusterClientException {
    loseBothNodesAndStartTheBackup();

    Interruption outage =
        new Interruptions(client.record(), client.history(100), now()).of("web").getLast();
    List<Span> spans = lane("web").spans();
    assertEquals(List.of("served node-a", "down", "served node-b"), lastStates(lane("web"), 3));
    assertEquals(outage.since(), spans.get(spans.size() - 2).from());
    assertEquals(outage.until(), spans.get(spans.size() - 2).to());
  }

  @Test
  void noNodeIsOnlineWhileAllAreDead() {
    client.passScheduledMinutes(1);
    Instant lost = now();
    Instant started = loseBothNodesAndStartTheBackup();

    assertEquals(List.of(), onlineSpansBetween("node-a", lost, now()));
    assertEquals(List.of(), onlineSpansBetween("node-b", lost, started));
    assertEquals(SpanKind.ONLINE, lane("node-b").spans().getLast().what());
  }

  @Test
  void silenceThatTheControllerHasNotSeenYetIsNotDrawnAsService() {
    client.passScheduledMinutes(1);
    cluster.crash("node-a");
    cluster.crash("node-b");
    cluster.passAMinute();

    assertEquals(List.of("served node-a", "unknown"), lastStates(lane("web"), 2));
    assertEquals(List.of("online", "unreachable"), lastStates(lane("node-b"), 2));
  }

  @Test
  void serviceBetweenTwoOutagesIsNotDrawnAsAnOutage() {
    cluster = SimulatedCluster.after("stopped-everywhere");
    client = new SimulatedClient(cluster);
    client.passScheduledMinutes(4);
    cluster.reboot("node-a");
    cluster.reboot("node-b");
    passBeats(20);
    Instant served = now();
    passBeats(20);
    String owner = Objects.requireNonNull(state().view().groups().getFirst().owner());
    client.operate(TestRecords.move("web", null, null));
    client.passScheduledMinutes(4);

    assertEquals("down", stateAt("web", served.minusSeconds(120)));
    assertEquals("served " + owner, stateAt("web", served));
  }

  @Test
  void maintenanceIsUnknownTimeAndHasItsOwnLane() {
    client.passScheduledMinutes(1);
    client.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    client.passScheduledMinutes(1);
    client.operate(OperatorCommand.Maintenance.ofDefaultLifetime(false));
    client.passScheduledMinutes(1);

    assertEquals(List.of("served node-a", "unknown", "served node-a"), lastStates(lane("web"), 3));
    assertEquals(List.of("maintenance"), states(lane("cluster")));
  }

  @Test
  void aJournalWithoutRecordsOfOutagesClaimsNoService() {
    Lane web =
        lanes(journal(60, failed("a"), 60, begun("a", "b", 4), 59, changed("a", "b", 4)))
            .getFirst();

    assertEquals(List.of("unknown"), states(web));
    assertEquals("resource-failed", web.marks().getFirst().what());
  }

  @Test
  void quietDayHasOneSpanPerLane() {
    List<Lane> lanes = lanes(List.of());

    assertEquals(List.of("web", "a", "b"), lanes.stream().map(Lane::name).toList());
    for (Lane lane : lanes) {
      assertEquals(YESTERDAY, lane.spans().getFirst().from());
      assertNull(lane.spans().getFirst().to());
    }
  }

  @Test
  void nothingIsDrawnBeforeTheFirstStart() {
    Lane web = lanes(journal(60, begun(null, "a", 1), 59, changed(null, "a", 1))).getFirst();

    assertEquals(NOON.minusSeconds(60), web.spans().getFirst().from());
  }

  @Test
  void aCutJournalShortensTheTimeline() {
    List<JournalEntry> entries = journal(60, failed("a"));

    DashboardState state =
        DashboardState.of("", SampleViews.healthy(), new FakeClient().record(), entries, true);

    assertEquals(NOON.minusSeconds(60), state.timeline().lanes().get(1).spans().getFirst().from());
  }

  @Test
  void unreachableSpanRunsFromLastBeatToNext() {
    Lane b =
        lanes(
                journal(
                    100, new ClusterEvent.NodeUnreachable("b", Duration.ofSeconds(8)),
                    40, new ClusterEvent.NodeReturned("b")))
            .get(2);

    assertEquals(List.of("online", "unreachable", "online"), states(b));
    Span unreachable = b.spans().get(1);
    assertEquals(NOON.minusSeconds(108), unreachable.from());
    assertEquals(NOON.minusSeconds(40), unreachable.to());
  }

  @Test
  void olderSpansAreClipped() {
    int yesterday = (int) DashboardState.WINDOW.toSeconds();
    Lane b =
        lanes(
                journal(
                    yesterday + 100, new ClusterEvent.NodeReturned("b"),
                    yesterday + 50, new ClusterEvent.NodeUnreachable("b", Duration.ofSeconds(8))))
            .get(2);

    assertEquals(List.of("unreachable"), states(b));
    assertEquals(YESTERDAY, b.spans().getFirst().from());
  }

  @Test
  void maintenanceResumesAfterAHold() {
    Hold hold = new Hold.AllUnreachable();
    var on =
        new ClusterEvent.OperatorActed(OperatorCommand.Maintenance.ofDefaultLifetime(true), "ann");
    List<Lane> lanes =
        lanes(
            journal(
                90,
                on,
                50,
                new ClusterEvent.Held(null, hold),
                20,
                new ClusterEvent.HoldEnded(null, hold)));

    assertEquals(List.of("maintenance", "held", "maintenance"), states(lanes.getLast()));
  }

  /** Any events in any order must give a valid timeline. */
  @Test
  void spansNeverOverlapAndOnlyTheLastIsOpen() {
    for (long seed = 0; seed < 300; seed++) {
      List<JournalEntry> journal = randomJournal(new Random(seed));
      for (Lane lane : lanes(journal)) {
        Instant end = YESTERDAY;
        for (Span span : lane.spans()) {
          String where = "seed " + seed + ", " + lane.name() + ": " + lane.spans();
          assertTrue(!span.from().isBefore(end), where);
          boolean last = span.equals(lane.spans().getLast());
          assertTrue(last || span.to() != null, where);
          end = span.to() == null ? NOON : span.to();
          assertTrue(!end.isBefore(span.from()), where);
        }
      }
    }
  }

  private static List<JournalEntry> randomJournal(Random random) {
    List<JournalEntry> entries = new ArrayList<>();
    int ago = 100_000;
    for (int number = 1; number <= 40; number++) {
      // Time sometimes steps back, as with another function's clock.
      ago = Math.max(0, ago - random.nextInt(5_000) + (random.nextInt(8) == 0 ? 10 : 0));
      String node = random.nextBoolean() ? "a" : "b";
      Hold hold =
          random.nextBoolean() ? new Hold.MoveLimitReached(3, NOON) : new Hold.AllUnreachable();
      ClusterEvent event =
          switch (random.nextInt(10)) {
            case 0 -> begun("a", node, number);
            case 1 -> changed("a", node, number);
            case 2 ->
                new ClusterEvent.NodeUnreachable(node, Duration.ofSeconds(random.nextInt(9_000)));
            case 3 -> new ClusterEvent.NodeReturned(node);
            case 4 -> new ClusterEvent.NodeShutDown(node);
            case 5 -> new ClusterEvent.Held(random.nextBoolean() ? "web" : null, hold);
            case 6 -> new ClusterEvent.HoldEnded(random.nextBoolean() ? "web" : null, hold);
            case 7 ->
                new ClusterEvent.OperatorActed(
                    OperatorCommand.Maintenance.ofDefaultLifetime(random.nextBoolean()), null);
            case 8 -> new ClusterEvent.GroupStopped("web", number, new Cause.StopAll(), List.of());
            default -> failed(node);
          };
      entries.add(JournalEntry.withoutIncident("shop", number, NOON.minusSeconds(ago), event));
    }
    return entries;
  }

  /** Returns the time at which the backup was started. */
  private Instant loseBothNodesAndStartTheBackup() {
    cluster.crash("node-b");
    cluster.crash("node-a");
    client.passScheduledMinutes(3);
    Instant started = now();
    cluster.reboot("node-b");
    client.passScheduledMinutes(2);
    return started;
  }

  private void passBeats(int beats) {
    for (int beat = 0; beat < beats; beat++) {
      cluster.passABeat();
    }
  }

  private Instant now() {
    return cluster.ports().time().now();
  }

  private DashboardState state() {
    return Objects.requireNonNull(new ClusterPoller(client, cluster.ports().time()).poll().state());
  }

  private Lane lane(String name) {
    return state().timeline().lanes().stream()
        .filter(lane -> lane.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private List<Span> onlineSpansBetween(String node, Instant from, Instant to) {
    return lane(node).spans().stream()
        .filter(span -> span.what() == SpanKind.ONLINE)
        .filter(span -> span.from().isBefore(to) && (span.to() == null || span.to().isAfter(from)))
        .toList();
  }

  private String stateAt(String name, Instant at) {
    return describe(
        lane(name).spans().stream().filter(span -> span.from().isBefore(at)).toList().getLast());
  }

  private static List<String> lastStates(Lane lane, int count) {
    List<String> all = states(lane);
    return all.subList(Math.max(0, all.size() - count), all.size());
  }

  private static List<String> states(Lane lane) {
    return lane.spans().stream().map(DashboardTimelineTest::describe).toList();
  }

  private static String describe(Span span) {
    return Kebab.of(span.what()) + (span.node() == null ? "" : " " + span.node());
  }

  /** Returns the lanes of a cluster whose record, like one of version 0.1.0, has no outages. */
  private static List<Lane> lanes(List<JournalEntry> entries) {
    return DashboardState.of("", SampleViews.healthy(), new FakeClient().record(), entries, false)
        .timeline()
        .lanes();
  }
}
