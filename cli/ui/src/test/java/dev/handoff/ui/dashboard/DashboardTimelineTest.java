package dev.handoff.ui.dashboard;

import static dev.handoff.ui.dashboard.SampleViews.NOON;
import static dev.handoff.ui.dashboard.SampleViews.begun;
import static dev.handoff.ui.dashboard.SampleViews.changed;
import static dev.handoff.ui.dashboard.SampleViews.failed;
import static dev.handoff.ui.dashboard.SampleViews.journal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.dashboard.DashboardTimeline.Lane;
import dev.handoff.ui.dashboard.DashboardTimeline.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class DashboardTimelineTest {

  private static final Instant YESTERDAY = NOON.minus(DashboardState.WINDOW);

  @Test
  void quietDayHasOneSpanPerLane() {
    List<Lane> lanes = lanes(List.of());

    assertEquals(List.of("web", "a", "b"), lanes.stream().map(Lane::name).toList());
    for (Lane lane : lanes) {
      assertEquals(YESTERDAY, lane.spans().getFirst().from());
      assertNull(lane.spans().getFirst().to());
    }
    assertEquals("a", lanes.getFirst().spans().getFirst().node());
  }

  @Test
  void aFailoverIsASpanBetweenItsTwoOwners() {
    Lane web =
        lanes(journal(60, failed("a"), 60, begun("a", "b", 4), 59, changed("a", "b", 4)))
            .getFirst();

    assertEquals(
        List.of("on a", "moving b", "on b"),
        web.spans().stream().map(span -> Kebab.of(span.what()) + " " + span.node()).toList());
    assertEquals(YESTERDAY, web.spans().getFirst().from());
    assertEquals(NOON.minusSeconds(60), web.spans().get(1).from());
    assertEquals(NOON.minusSeconds(59), web.spans().get(1).to());
    assertEquals(4L, web.spans().get(1).epoch());
    assertEquals("resource-failed", web.marks().getFirst().what());
  }

  @Test
  void aPagedOutageIsASpanFromItsBeginningToItsRecovery() {
    var down = Warning.of(WarningKind.GROUP_DOWN, "web", null, null, "httpd has failed on a");
    Lane web =
        lanes(
                journal(
                    250, new ClusterEvent.WarningRaised(down, Duration.ofSeconds(50)),
                    100, new ClusterEvent.WarningCleared(down, NOON.minusSeconds(180), null, null)))
            .getFirst();

    assertEquals(List.of("on", "down", "on"), whats(web));
    assertEquals(NOON.minusSeconds(300), web.spans().get(1).from());
    assertEquals(NOON.minusSeconds(180), web.spans().get(1).to());
  }

  @Test
  void beforeTheFirstStartNothingIsKnown() {
    Lane web = lanes(journal(60, begun(null, "a", 1), 59, changed(null, "a", 1))).getFirst();

    assertEquals(NOON.minusSeconds(60), web.spans().getFirst().from());
    assertEquals(DashboardTimeline.SpanKind.MOVING, web.spans().getFirst().what());
  }

  @Test
  void unreachableSpanRunsFromLastBeatToNext() {
    Lane b =
        lanes(
                journal(
                    100, new ClusterEvent.NodeUnreachable("b", Duration.ofSeconds(8)),
                    40, new ClusterEvent.NodeReturned("b")))
            .get(2);

    assertEquals(List.of("online", "unreachable", "online"), whats(b));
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

    assertEquals(List.of("unreachable"), whats(b));
    assertEquals(YESTERDAY, b.spans().getFirst().from());
  }

  @Test
  void spanResumesAfterAHold() {
    Hold hold = new Hold.StopFailed("a");
    Lane web =
        lanes(
                journal(
                    90,
                    begun("a", "b", 4),
                    89,
                    changed("a", "b", 4),
                    50,
                    new ClusterEvent.Held("web", hold),
                    20,
                    new ClusterEvent.HoldEnded("web", hold)))
            .getFirst();

    assertEquals(List.of("on", "moving", "on", "held", "on"), whats(web));
    assertEquals("b", web.spans().getLast().node());
  }

  @Test
  void maintenanceAndOperatorsHaveALaneOfTheirOwn() {
    List<Lane> lanes =
        lanes(
            journal(
                90,
                    new ClusterEvent.OperatorActed(
                        OperatorCommand.Maintenance.ofDefaultLifetime(true), "ann"),
                30,
                    new ClusterEvent.OperatorActed(
                        OperatorCommand.Maintenance.ofDefaultLifetime(false), "ann")));

    Lane cluster = lanes.getLast();
    assertEquals(DashboardTimeline.LaneKind.CLUSTER, cluster.kind());
    assertEquals(List.of("maintenance"), whats(cluster));
    assertEquals(NOON.minusSeconds(30), cluster.spans().getFirst().to());
    assertEquals(2, cluster.marks().size());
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
      Hold hold = new Hold.MoveLimitReached(3, NOON);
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

  private static List<String> whats(Lane lane) {
    return lane.spans().stream().map(Span::what).map(Kebab::of).toList();
  }

  private static List<Lane> lanes(List<JournalEntry> entries) {
    return DashboardTimeline.of(SampleViews.healthy(), entries, YESTERDAY).lanes();
  }
}
