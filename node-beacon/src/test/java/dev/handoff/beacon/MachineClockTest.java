package dev.handoff.beacon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.LinuxOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MachineClockTest {

  private static final Duration HOUR = Duration.ofHours(1);

  private Duration monotonic = Duration.ofSeconds(5);
  private Duration wall = Duration.ofDays(20_000);
  private Duration uptime = Duration.ofSeconds(60);
  private int uptimeReads;

  @Test
  void countsASuspend() {
    MachineClock clock = clock();

    wall = wall.plusMillis(150);
    uptime = uptime.plusMillis(150);

    assertEquals(uptime.toNanos(), clock.nowNanos());
  }

  @Test
  void ignoresThatTheWallClockIsSet() {
    MachineClock clock = clock();

    wall = wall.plus(HOUR);

    assertEquals(uptime.toNanos(), clock.nowNanos());
  }

  @Test
  void countsASuspendAfterWhichTheWallClockIsSetBack() {
    MachineClock clock = clock();

    wall = wall.minus(HOUR);
    uptime = uptime.plusSeconds(30);

    assertEquals(uptime.toNanos(), clock.nowNanos());
  }

  @Test
  void readsTheUptimeOnlyOncePerJump() {
    MachineClock clock = clock();
    wall = wall.plus(HOUR);
    clock.nowNanos();
    uptimeReads = 0;

    monotonic = monotonic.plus(HOUR);
    wall = wall.plus(HOUR);
    uptime = uptime.plus(HOUR);

    assertEquals(uptime.toNanos(), clock.nowNanos());
    assertEquals(0, uptimeReads);
  }

  @Test
  void readsTheKernelsUptime() {
    assertEquals(123456, MachineClock.parseHundredths("1234.56 2345.67\n"));
    assertEquals(5, MachineClock.parseHundredths("0.05 0.01\n"));
  }

  @Test
  void neverGoesBack() {
    MachineClock clock = new MachineClock();
    long before = clock.nowNanos();
    for (int i = 0; i < 1000; i++) {
      long nowNanos = clock.nowNanos();
      assertTrue(nowNanos >= before);
      before = nowNanos;
    }
  }

  @Test
  @LinuxOnly
  void showsTheTimeSinceTheBoot() throws IOException {
    Path file = Path.of("/proc/uptime");
    double before = Double.parseDouble(Files.readString(file).split(" ", -1)[0]);

    long nowNanos = new MachineClock().nowNanos();

    double after = Double.parseDouble(Files.readString(file).split(" ", -1)[0]);
    double seconds = nowNanos / (double) Duration.ofSeconds(1).toNanos();
    assertTrue(before - 0.2 <= seconds && seconds <= after + 0.2, () -> seconds + " s");
  }

  private MachineClock clock() {
    return new MachineClock(
        () -> monotonic.toNanos(),
        () -> wall.toMillis(),
        () -> {
          uptimeReads++;
          return uptime.toNanos();
        });
  }
}
