package dev.handoff.controller.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.events.ResourceReport;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FailuresTest {

  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  @Test
  void aRepeatedBeatCountsOnce() {
    Failures once = Failures.NONE.withCounter(1, null, NOON);

    assertEquals(once, once.withCounter(1, null, NOON.plusSeconds(60)));
    assertEquals(1, once.count());
  }

  @Test
  void forgivenFailuresDoNotCountAgain() {
    Failures cleaned = Failures.NONE.withCounter(3, null, NOON).withAllForgiven();

    assertEquals(0, cleaned.count());
    assertEquals(1, cleaned.withCounter(4, null, NOON).count());
  }

  @Test
  void aRebootedNodeStartsFromZero() {
    Failures afterBoot =
        Failures.NONE.withCounter(3, null, NOON).withAllForgiven().withCounter(1, null, NOON);

    assertEquals(1, afterBoot.count());
  }

  @Test
  void aFailedStartCountsAsInfinity() {
    Failures failed = Failures.NONE.withCounter(ResourceReport.FATAL + 2, null, NOON);

    assertEquals(1_000_000, failed.count());
  }
}
