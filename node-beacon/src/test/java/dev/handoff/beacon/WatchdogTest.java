package dev.handoff.beacon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.log.RecordedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests notifications to systemd. */
class WatchdogTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(9);

  @TempDir Path folder;

  private final List<String> notifications = new ArrayList<>();
  private final List<String> log = new ArrayList<>();

  @Test
  void sendsThreeKeepAlivesPerTimeout() {
    Watchdog watchdog = new Watchdog(notifications::add, TIMEOUT, RecordedLog.into(log));

    watchdog.tick(seconds(100));
    watchdog.tick(seconds(101));
    watchdog.tick(seconds(102));
    assertEquals(seconds(103), watchdog.nextWakeNanos());
    watchdog.tick(seconds(103));

    assertEquals(List.of("READY=1", "WATCHDOG=1", "WATCHDOG=1"), notifications);
  }

  @Test
  void sendsAKeepAliveEarlyIfTheLoopIsAwakeAnyway() {
    Watchdog watchdog = new Watchdog(notifications::add, TIMEOUT, RecordedLog.into(log));
    watchdog.tick(seconds(100));
    notifications.clear();

    watchdog.tick(seconds(103) - Duration.ofMillis(250).toNanos());

    assertEquals(List.of("WATCHDOG=1"), notifications);
  }

  @Test
  void sendsNoKeepAliveWhileLoopHangs() {
    Watchdog watchdog = new Watchdog(notifications::add, TIMEOUT, RecordedLog.into(log));
    watchdog.tick(seconds(100));
    notifications.clear();

    // An hour without calls: no other thread sends keep-alives.
    assertEquals(List.of(), notifications);
    watchdog.tick(seconds(3700));
    assertEquals(List.of("WATCHDOG=1"), notifications);
  }

  @Test
  void sendsOnlyReadyWithoutWatchdog() {
    Watchdog watchdog = new Watchdog(notifications::add, Duration.ZERO, RecordedLog.into(log));

    watchdog.tick(seconds(100));
    watchdog.tick(seconds(200));
    watchdog.notifyStopping();

    assertEquals(List.of("READY=1", "STOPPING=1"), notifications);
    assertEquals(Long.MAX_VALUE, watchdog.nextWakeNanos());
  }

  @Test
  void doesNothingWithoutSystemd() {
    Watchdog watchdog =
        Watchdog.fromEnvironment(Map.of("WATCHDOG_USEC", "9000000"), 7, RecordedLog.into(log));

    watchdog.tick(seconds(100));
    watchdog.tick(seconds(200));

    assertEquals(Long.MAX_VALUE, watchdog.nextWakeNanos());
    assertEquals(List.of(), log);
  }

  @Test
  void sendsNoKeepAliveForAnotherPid() {
    Map<String, String> environment =
        Map.of(
            "NOTIFY_SOCKET",
            folder.resolve("nobody").toString(),
            "WATCHDOG_USEC",
            "9000000",
            "WATCHDOG_PID",
            "8");
    Watchdog watchdog = Watchdog.fromEnvironment(environment, 7, RecordedLog.into(log));

    watchdog.tick(seconds(100));

    assertEquals(Long.MAX_VALUE, watchdog.nextWakeNanos());
  }

  @Test
  void logsSendFailureOnce() {
    Watchdog.SystemdNotifier deaf =
        message -> {
          throw new IOException("no such socket");
        };
    Watchdog watchdog = new Watchdog(deaf, TIMEOUT, RecordedLog.into(log));

    watchdog.tick(seconds(100));
    watchdog.tick(seconds(200));

    assertEquals(List.of("cannot send READY=1 to systemd: no such socket"), log);
  }

  @Test
  void reportsInvalidSocketAddress() {
    Map<String, String> environment = Map.of("NOTIFY_SOCKET", "vsock:2:1234");

    Watchdog.fromEnvironment(environment, 7, RecordedLog.into(log)).tick(0);

    assertTrue(log.getFirst().contains("not the address of a Unix socket: vsock"), log::toString);
  }

  private static long seconds(long count) {
    return Duration.ofSeconds(count).toNanos();
  }
}
