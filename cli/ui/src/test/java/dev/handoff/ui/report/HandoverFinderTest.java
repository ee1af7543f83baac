package dev.handoff.ui.report;

import static dev.handoff.ui.dashboard.SampleViews.NOON;
import static dev.handoff.ui.dashboard.SampleViews.begun;
import static dev.handoff.ui.dashboard.SampleViews.changed;
import static dev.handoff.ui.dashboard.SampleViews.journal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.Handover.Outcome;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HandoverFinderTest {

  @Test
  void aDecisionAndItsEndAreOneHandoverWithItsDurations() {
    Handover moved =
        HandoverFinder.findAll(journal(60, begun("a", "b", 4), 59, changed("a", "b", 4)))
            .getFirst();

    assertEquals(Outcome.MOVED, moved.outcome());
    assertEquals(NOON.minusSeconds(60), moved.begun());
    assertEquals(NOON.minusSeconds(59), moved.ended());
    assertTrue(moved.isFailover());
    assertEquals("web: moved a → b in 940 ms (httpd failed 2 of 2)", moved.describe());
    assertEquals(Duration.ofMillis(940), java.util.Objects.requireNonNull(moved.course()).total());
  }

  @Test
  void theFirstStartIsNoFailover() {
    Handover start =
        HandoverFinder.findAll(journal(60, begun(null, "a", 1), 59, changed(null, "a", 1)))
            .getFirst();

    assertFalse(start.isFailover());
    assertEquals("web: started on a in 900 ms (first start)", start.describe());
  }

  @Test
  void unfinishedHandoverIsUnderWay() {
    Handover open = HandoverFinder.findAll(journal(1, begun("a", "b", 4))).getFirst();

    assertEquals(Outcome.UNDER_WAY, open.outcome());
    assertNull(open.ended());
  }

  @Test
  void failedStartIsFollowedByANewHandover() {
    List<Handover> all =
        HandoverFinder.findAll(
            journal(
                60, begun("a", "b", 4),
                55, new ClusterEvent.StartFailed("web", "b", 4, "no such unit"),
                55, begun("b", "c", 5),
                54, changed("b", "c", 5)));

    assertEquals(
        List.of(Outcome.START_FAILED, Outcome.MOVED), all.stream().map(Handover::outcome).toList());
  }

  @Test
  void aDecisionThatANewerOneReplacesIsOvertaken() {
    List<Handover> all =
        HandoverFinder.findAll(journal(60, begun("a", "b", 4), 58, begun("a", "c", 5)));

    assertEquals(
        List.of(Outcome.OVERTAKEN, Outcome.UNDER_WAY),
        all.stream().map(Handover::outcome).toList());
  }

  @Test
  void skipsAnEndWithoutItsDecision() {
    assertEquals(List.of(), HandoverFinder.findAll(journal(59, changed("a", "b", 4))));
  }

  @Test
  void defaultsToTheLastFailoverNotTheFailback() {
    List<Handover> all =
        HandoverFinder.findAll(
            journal(
                90, begun("a", "b", 4),
                89, changed("a", "b", 4),
                30,
                    new ClusterEvent.HandoverBegun(
                        "web", "b", "a", 5, new Cause.Operator("move web a", null, null, null)),
                29, changed("b", "a", 5)));

    assertEquals(4, HandoverFinder.findLatest(all, null, null).orElseThrow().epoch());
    assertEquals(5, HandoverFinder.findLatest(all, "web", 5L).orElseThrow().epoch());
    assertTrue(HandoverFinder.findLatest(all, "mail", null).isEmpty());
    assertTrue(HandoverFinder.findLatest(all, "web", 6L).isEmpty());
  }
}
