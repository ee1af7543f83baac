package dev.handoff.beacon.host.monitor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The machine's boot time on the wall clock. Setting the clock shifts it, so the first value is
 * kept too. One of the two is comparable with a file's timestamp.
 */
final class BootTime {

  private static final Path STAT = Path.of("/proc/stat");
  private static final String BOOT_TIME_PREFIX = "btime ";

  /** The kernel's value on all supported architectures. */
  private static final long TICKS_PER_SECOND = 100;

  private static final Instant INITIAL_BOOT_TIME = readBootTime();

  private BootTime() {}

  /** Returns the earliest possible start time of a process. */
  static Instant earliestStart(long ticksSinceBoot) {
    Instant currentBootTime = readBootTime();
    Instant boot =
        currentBootTime.isBefore(INITIAL_BOOT_TIME) ? currentBootTime : INITIAL_BOOT_TIME;
    return boot.plus(Duration.ofMillis(ticksSinceBoot * 1000 / TICKS_PER_SECOND));
  }

  private static Instant readBootTime() {
    try {
      return parse(Files.readAllLines(STAT));
    } catch (IOException e) {
      return Instant.EPOCH; // then no process counts as too young
    }
  }

  /** Parses the boot time from {@code /proc/stat}. */
  static Instant parse(List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith(BOOT_TIME_PREFIX))
        .map(line ->
            Instant.ofEpochSecond(
                Long.parseLong(line.substring(BOOT_TIME_PREFIX.length()).strip())))
        .findFirst()
        .orElse(Instant.EPOCH);
  }
}
