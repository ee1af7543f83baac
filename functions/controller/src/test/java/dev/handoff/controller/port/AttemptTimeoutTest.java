package dev.handoff.controller.port;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class AttemptTimeoutTest {

  private final AttemptTimeout timeout = new AttemptTimeout(ofSeconds(3));

  private static long at(int second) {
    return ofSeconds(second).toNanos();
  }

  @Test
  void aQuickAttemptLeavesTheLimitShort() {
    timeout.recordAttempt(at(0), at(2));

    assertEquals(ofSeconds(3), timeout.timeoutAt(at(2)));
  }

  @Test
  void theNextScheduleStillGetsTheLongLimitAfterATimeout() {
    timeout.recordAttempt(at(0), at(3));

    assertEquals(ofSeconds(10), timeout.timeoutAt(at(63)));
  }

  @Test
  void slowAnswersKeepTheLimitLong() {
    timeout.recordAttempt(at(0), at(3));
    timeout.recordAttempt(at(100), at(104));

    assertEquals(ofSeconds(10), timeout.timeoutAt(at(200)));
  }

  @Test
  void theLimitIsShortAgainWhenTheCloudHasBeenQuickForTwoMinutes() {
    timeout.recordAttempt(at(0), at(3));
    timeout.recordAttempt(at(100), at(101));

    assertEquals(ofSeconds(3), timeout.timeoutAt(at(123)));
  }

  @Test
  void callsMayLandLaterWhileTheCloudIsSlow() {
    assertEquals(ofSeconds(13), timeout.lateBound(ofSeconds(13), at(0)));

    timeout.recordAttempt(at(0), at(3));

    assertEquals(ofSeconds(20), timeout.lateBound(ofSeconds(13), at(3)));
  }
}
