package dev.handoff.tools.zone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Slow;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every cluster of an installation loses its owner at once. All times are virtual. */
@Slow
class ZoneLossTest {

  @ParameterizedTest
  @CsvSource({"3, ''", "7, ''", "20, ''", "3, 'link: {}'", "7, 'link: {}'", "20, 'link: {}'"})
  void aSmallFleetIsServedWithinFiveSecondsOfDetection(int size, String settings) {
    checkFailover(size, settings, Duration.ofSeconds(5));
  }

  @Test
  void aFleetBeyondTheBurstWaitsOnlyForItsTokens() {
    int size = LimitedEc2.MUTATING.burst() + 20 * LimitedEc2.MUTATING.rate();

    checkFailover(size, "", Duration.ofSeconds(20 + 5));
  }

  @Test
  @OnDemand
  void aLargeFleetMovesAsFastAsTheRequestLimitAllows() {
    int size = 1000;
    long allowed = ((long) size - LimitedEc2.MUTATING.burst()) / LimitedEc2.MUTATING.rate();

    checkFailover(size, "", Duration.ofMillis(allowed * 1200));
  }

  @Test
  void aFenceThatTheZoneCannotConfirmWaitsAndAlertsOnce() {
    try (Fleet fleet = new Fleet(20, "fence: stop")) {
      fleet.loseZone();

      assertFalse(fleet.awaitServed(Duration.ofMinutes(3)));

      assertEquals(0, fleet.ec2.associations());
      assertEachAlertsOnce(fleet, "is not confirmed to be off");
    }
  }

  @Test
  void fencedClustersFailOverWhenTheZoneAnswersAgain() {
    try (Fleet fleet = new Fleet(20, "fence: stop")) {
      fleet.loseZone();
      fleet.pass(Duration.ofMinutes(3));

      fleet.ec2.zoneDown(false);

      assertTrue(fleet.awaitServed(Duration.ofSeconds(30)));
    }
  }

  @SuppressWarnings("SystemOut")
  private static void checkFailover(int size, String settings, Duration limit) {
    try (Fleet fleet = new Fleet(size, settings)) {
      fleet.loseZone();

      assertTrue(fleet.awaitServed(Duration.ofMinutes(6)));
      fleet.pass(Duration.ofSeconds(20));

      Duration slowest = fleet.slowestFailover();
      System.out.printf(
          "%d clusters %s: the slowest took %d ms%n", size, settings, slowest.toMillis());
      assertTrue(slowest.compareTo(limit) <= 0, slowest + " is more than " + limit);
      assertEquals(size, fleet.ec2.associations(), "remaps are billed");
      assertEachAlertsOnce(fleet, " moved a -> b ");
      assertEquals(List.of(), fleet.violations());
    }
  }

  private static void assertEachAlertsOnce(Fleet fleet, String subject) {
    for (Fleet.Cluster cluster : fleet.clusters()) {
      List<String> subjects = cluster.alerts.stream().map(alert -> alert.subject()).toList();
      assertEquals(
          1, subjects.stream().filter(s -> s.contains(subject)).count(), subjects::toString);
    }
  }
}
