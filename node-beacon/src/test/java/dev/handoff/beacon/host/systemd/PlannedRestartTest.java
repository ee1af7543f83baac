package dev.handoff.beacon.host.systemd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.beacon.Plans;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The service has 3 s to stop and 10 s to start. */
class PlannedRestartTest {

  private static final Service WEB = Plans.service("web", new ServiceType.Systemd("web"));

  @ParameterizedTest
  @CsvSource({
    "ActiveState=activating|Job=7, false, 12, true",
    "ActiveState=activating|Job=7, false, 13, false",
    "ActiveState=inactive|Result=success, true, 12, true",
    "ActiveState=inactive|Result=success, true, 13, false",
    "ActiveState=inactive|Result=success, false, 0, false",
    "ActiveState=failed|Result=signal, true, 0, false",
    "ActiveState=active|ActiveEnterTimestampMonotonic=0, false, 1, false",
    "ActiveState=active|ActiveEnterTimestampMonotonic=1000000, false, 10, true",
    "ActiveState=active|ActiveEnterTimestampMonotonic=1000000, false, 11, false"
  })
  void excusesOnlyWhatIsOnPurposeAndInTime(
      String properties, boolean installing, int seconds, boolean excused) {
    PlannedRestart restart = new PlannedRestart(0, () -> installing);
    UnitProperties unit = UnitProperties.parse(properties);
    restart.updateAndDetectRestart(WEB, unit, false, 0);

    assertEquals(
        excused,
        restart.updateAndDetectRestart(WEB, unit, false, Duration.ofSeconds(seconds).toNanos()));
  }

  @ParameterizedTest
  @CsvSource({
    "web.socket, true, false, 12, true",
    "web.socket, true, false, 13, false",
    "web.socket, true, true, 1, false",
    "web.socket, false, false, 1, false",
    "'', true, false, 1, false"
  })
  void excusesAFailedStartOnlyIfATriggerMayHaveCausedItDuringAnUpgrade(
      String trigger, boolean installing, boolean crashed, int seconds, boolean excused) {
    PlannedRestart restart = new PlannedRestart(0, () -> installing);
    String by = "|TriggeredBy=" + trigger;
    restart.updateAndDetectRestart(
        WEB, UnitProperties.parse("ActiveState=activating|Result=success" + by), crashed, 0);
    UnitProperties failed = UnitProperties.parse("ActiveState=failed|Result=signal" + by);

    assertEquals(
        excused,
        restart.updateAndDetectRestart(WEB, failed, false, Duration.ofSeconds(seconds).toNanos()));
  }

  @ParameterizedTest
  @CsvSource({"activating, 12, true", "activating, 13, false", "active, 0, false"})
  void crashesCountAgainOnceTheUpgradedUnitIsActiveOrLate(
      String state, int seconds, boolean excused) {
    PlannedRestart restart = new PlannedRestart(0, () -> true);
    String rest = "|Result=success|TriggeredBy=web.socket";
    restart.updateAndDetectRestart(
        WEB, UnitProperties.parse("ActiveState=inactive" + rest), false, 0);
    restart.updateAndDetectRestart(
        WEB, UnitProperties.parse("ActiveState=" + state + rest), false, 0);

    assertEquals(
        excused, restart.shouldIgnoreFailedStarts(WEB, Duration.ofSeconds(seconds).toNanos()));
  }

  @ParameterizedTest
  @CsvSource({"active, 6, true", "active, 4, false", "deactivating, 6, false"})
  void onlyAPassOfTheNewProcessEndsTheRestart(String state, int passedAt, boolean isOver) {
    PlannedRestart restart = new PlannedRestart(0, () -> false);
    var unit = UnitProperties.parse("ActiveEnterTimestampMonotonic=5000000|ActiveState=" + state);
    restart.recordPassedCheck(Plans.http().check(), Duration.ofSeconds(passedAt).toNanos());

    assertEquals(isOver, restart.hasPassedSinceRestart(Plans.http().check(), unit));
  }

  @Test
  void anEarlierUpgradeDoesNotExcuseACrashDuringTheNextOne() {
    PlannedRestart restart = new PlannedRestart(0, () -> true);
    String socket = "|TriggeredBy=web.socket";
    for (String state : List.of("inactive|Result=success", "active|Result=success")) {
      restart.updateAndDetectRestart(
          WEB, UnitProperties.parse("ActiveState=" + state + socket), false, 0);
    }
    UnitProperties crashed =
        UnitProperties.parse("ActiveState=deactivating|Result=signal" + socket);

    assertFalse(restart.updateAndDetectRestart(WEB, crashed, false, 0));
  }

  @ParameterizedTest
  @CsvSource({"inactive, 2, true", "inactive, 3, false", "active, 0, false"})
  void aUnitHasJustStoppedForOneStopTimeout(String state, int seconds, boolean expected) {
    PlannedRestart restart = new PlannedRestart(0, () -> false);
    UnitProperties unit = UnitProperties.parse("ActiveState=" + state);
    long nowNanos = Duration.ofSeconds(seconds).toNanos();
    restart.updateAndDetectRestart(WEB, unit, false, 0);
    restart.updateAndDetectRestart(WEB, unit, false, nowNanos);

    assertEquals(expected, restart.hasJustStopped(WEB, nowNanos));
  }
}
