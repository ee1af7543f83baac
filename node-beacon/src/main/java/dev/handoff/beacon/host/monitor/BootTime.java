package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.host.exec.ProcessStat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * Provides the machine's boot time on the wall clock, for comparing a process's start time with a
 * file's timestamp. Setting the clock shifts the boot time that the kernel reports. A file may have
 * been written before or after such a change, so the first value read is kept too.
 */
final class BootTime {

  private static final Path STAT = Path.of("/proc/stat");
  private static final String BOOT_TIME_PREFIX = "btime ";

  private static final Instant INITIAL_BOOT_TIME = readBootTime();

  private BootTime() {}

  /**
   * Returns the earliest wall-clock time at which a process can have started, given its start time
   * in clock ticks since boot.
   */
  static Instant earliestStart(long ticksSinceBoot) {
    Instant currentBootTime = readBootTime();
    Instant boot =
        currentBootTime.isBefore(INITIAL_BOOT_TIME) ? currentBootTime : INITIAL_BOOT_TIME;
    return boot.plus(ProcessStat.TICK.multipliedBy(ticksSinceBoot));
  }

  private static Instant readBootTime() {
    try {
      return parse(Files.readAllLines(STAT));
    } catch (IOException e) {
      // Fall back to the epoch, so that no process appears to have started after its pid file was
      // written.
      return Instant.EPOCH;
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
