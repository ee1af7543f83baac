package dev.handoff.beacon.metrics;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Resource usage of this process.
 *
 * @param residentBytes memory that is in use now
 * @param cpuNanos processor time since its start, user and system together
 */
record ProcessUse(long residentBytes, long cpuNanos) {

  private static final String RSS_LINE_PREFIX = "VmRSS:";

  /** Returns the current resource usage, or null if Linux's {@code /proc} cannot be read. */
  static @Nullable ProcessUse readCurrent() {
    try {
      String status = Files.readString(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1);
      Optional<Duration> cpu = ProcessHandle.current().info().totalCpuDuration();
      return new ProcessUse(parseResidentBytes(status), cpu.map(Duration::toNanos).orElse(0L));
    } catch (IOException _) {
      return null;
    }
  }

  /**
   * Returns the resident memory in bytes from the text of {@code /proc/self/status}, or zero if the
   * text has no {@code VmRSS} line. For example, {@code VmRSS: 57344 kB} gives 58720256.
   */
  static long parseResidentBytes(String status) {
    return status
        .lines()
        .filter(line -> line.startsWith(RSS_LINE_PREFIX))
        .map(line -> line.substring(RSS_LINE_PREFIX.length()).replace("kB", "").strip())
        .mapToLong(kilobytes -> Long.parseLong(kilobytes) * 1024)
        .findFirst()
        .orElse(0);
  }
}
