package dev.handoff.recipes;

import dev.handoff.testing.OnDemand;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs every event on one database. After the last, all rows can only come from the disk. */
@OnDemand
final class SharedDiskEventsTest extends SharedDiskCase {

  @ParameterizedTest
  @EnumSource
  void theDiskIsMountedOnceAndNoConfirmedRowIsLost(DiskEvent event) throws Exception {
    assertSurvives(event);
  }
}
