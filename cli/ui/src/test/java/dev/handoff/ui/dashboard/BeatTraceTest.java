package dev.handoff.ui.dashboard;

import static dev.handoff.ui.dashboard.SampleViews.NOON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.ui.dashboard.BeatTrace.Kind;
import dev.handoff.ui.dashboard.BeatTrace.Tick;
import dev.handoff.ui.status.BeatSnapshot.NodeBeat;
import dev.handoff.ui.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class BeatTraceTest {

  @Test
  void firstPollHasNoTicks() {
    BeatTrace trace = BeatTrace.fromFirstPoll(beat("boot", 900, 5_000), NOON);

    assertEquals(List.of(), trace.ticks());
    assertEquals(NOON, trace.quietSince());
  }

  @Test
  void spacingFollowsTheNodeClock() {
    BeatTrace trace = BeatTrace.fromFirstPoll(beat("boot", 10, 1_000), NOON);
    trace = trace.withPoll(beat("boot", 11, 2_000), NOON, NOON.plusMillis(1_000));
    trace = trace.withPoll(beat("boot", 12, 3_000), NOON.plusMillis(1_000), NOON.plusMillis(2_400));

    Duration apart = Duration.between(trace.ticks().get(0).at(), trace.ticks().get(1).at());
    assertTrue(apart.minusSeconds(1).abs().toMillis() < 5, apart::toString);
  }

  @Test
  void pollWithLeastLagSetsTheTime() {
    BeatTrace trace = BeatTrace.fromFirstPoll(beat("boot", 10, 1_000), NOON);
    trace = trace.withPoll(beat("boot", 11, 2_000), NOON, NOON.plusMillis(700));

    assertEquals(NOON.plusMillis(700), trace.quietSince());
    assertEquals(List.of(new Tick(NOON.plusMillis(700), Kind.ORDINARY)), trace.ticks());
  }

  @Test
  void missedBeatsAreSpreadEvenly() {
    BeatTrace trace =
        BeatTrace.fromFirstPoll(beat("boot", 10, 1_000), NOON)
            .withPoll(beat("boot", 13, 4_000), NOON, NOON.plusMillis(3_000));

    assertEquals(
        List.of(1_000L, 2_000L, 3_000L),
        trace.ticks().stream().map(t -> Duration.between(NOON, t.at()).toMillis()).toList());
  }

  @Test
  void unchangedBeatAddsNoTick() {
    BeatTrace trace = BeatTrace.fromFirstPoll(beat("boot", 10, 1_000), NOON);

    BeatTrace later = trace.withPoll(beat("boot", 10, 1_000), NOON, NOON.plusSeconds(9));

    assertEquals(List.of(), later.ticks());
    assertEquals(NOON, later.quietSince());
  }

  @Test
  void rebootAddsABootTickDespiteSequenceReset() {
    BeatTrace trace =
        BeatTrace.fromFirstPoll(beat("old", 10, 9_000), NOON)
            .withPoll(beat("new", 1, 100), NOON, NOON.plusSeconds(5));

    assertEquals(List.of(new Tick(NOON.plusSeconds(5), Kind.BOOT)), trace.ticks());
  }

  @Test
  void firstBeatOfAnUnseenNodeIsABoot() {
    BeatTrace trace =
        BeatTrace.fromFirstPoll(beat(null, 0, 0), NOON)
            .withPoll(beat("b", 1, 50), NOON, NOON.plusSeconds(1));

    assertEquals(Kind.BOOT, trace.ticks().getFirst().kind());
  }

  @Test
  void anUrgentBeatIsSeen() {
    NodeBeat urgent =
        new NodeBeat(
            "a", NodeState.ONLINE, "boot", 11, Duration.ofMillis(1_300), true, Duration.ZERO, null);

    BeatTrace trace =
        BeatTrace.fromFirstPoll(beat("boot", 10, 1_000), NOON)
            .withPoll(urgent, NOON, NOON.plusMillis(400));

    assertEquals(Kind.URGENT, trace.ticks().getFirst().kind());
  }

  @Test
  void traceStaysBoundedAndOrdered() {
    BeatTrace trace = BeatTrace.fromFirstPoll(beat("boot", 0, 0), NOON);
    Instant before = NOON;
    for (int i = 1; i < 5_000; i++) {
      // The node's clock runs a little slower than ours.
      Instant now = NOON.plusMillis(i * 1_000L + i / 20);
      trace = trace.withPoll(beat("boot", i, i * 1_000L), before, now);
      before = now;
    }

    List<Tick> ticks = trace.ticks();
    assertTrue(ticks.size() <= BeatTrace.RETENTION.toSeconds() + 1, "kept " + ticks.size());
    for (int i = 1; i < ticks.size(); i++) {
      assertTrue(ticks.get(i).at().isAfter(ticks.get(i - 1).at()), "out of order at " + i);
    }
    Duration behind = Duration.between(trace.quietSince(), before);
    assertTrue(behind.toMillis() < 100, "the last heartbeat seems to be " + behind + " old");
  }

  private static NodeBeat beat(@Nullable String boot, long sequence, long uptimeMillis) {
    return new NodeBeat(
        "a",
        NodeState.ONLINE,
        boot,
        sequence,
        Duration.ofMillis(uptimeMillis),
        false,
        Duration.ZERO,
        null);
  }
}
