package dev.handoff.lab.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class OutageLogTest {

  private final OutageLog gaps = new OutageLog(0);

  @Test
  void countsFromTheLastGoodAnswerBeforeTheBreakToTheFirstAfterIt() {
    gaps.recordSuccess(millis(10));
    gaps.recordSuccess(millis(20));
    gaps.startMeasurement(millis(20));
    gaps.recordSuccess(millis(520));
    gaps.recordSuccess(millis(530));

    assertEquals(Duration.ofMillis(500), gaps.largestGap(millis(535)));
  }

  @Test
  void countsAGapThatIsStillOpen() {
    gaps.recordSuccess(millis(10));
    gaps.startMeasurement(millis(10));

    assertEquals(Duration.ofSeconds(2), gaps.largestGap(millis(2_010)));
  }

  @Test
  void markResetsEarlierGaps() {
    gaps.recordSuccess(millis(3_000));
    gaps.startMeasurement(millis(3_000));
    gaps.recordSuccess(millis(3_020));

    assertEquals(Duration.ofMillis(20), gaps.largestGap(millis(3_025)));
  }

  @Test
  void countsFromTheMarkIfThereWasNoResponse() {
    gaps.startMeasurement(millis(6_000));
    gaps.recordSuccess(millis(6_200));

    assertEquals(Duration.ofMillis(200), gaps.largestGap(millis(6_200)));
  }

  @Test
  void ignoresAnAnswerThatArrivesLate() {
    gaps.recordSuccess(millis(50));
    gaps.recordSuccess(millis(40));

    assertEquals(Duration.ofMillis(50), gaps.largestGap(millis(60)));
  }

  @Test
  void isNotSteadyInAGap() {
    gaps.recordSuccess(millis(10));

    assertEquals(Duration.ZERO, gaps.steadyFor(millis(500)));
  }

  @Test
  void isSteadySinceTheFirstAnswerAfterAGap() {
    gaps.recordSuccess(millis(10));
    gaps.recordSuccess(millis(1_000));
    gaps.recordSuccess(millis(1_050));
    gaps.recordSuccess(millis(1_100));

    assertEquals(Duration.ofMillis(120), gaps.steadyFor(millis(1_120)));
  }

  @Test
  void markResetsSteadyTime() {
    gaps.recordSuccess(millis(10));
    gaps.recordSuccess(millis(60));
    gaps.startMeasurement(millis(65));
    gaps.recordSuccess(millis(110));

    assertEquals(Duration.ofMillis(55), gaps.steadyFor(millis(120)));
  }

  private static long millis(long n) {
    return Duration.ofMillis(n).toNanos();
  }
}
