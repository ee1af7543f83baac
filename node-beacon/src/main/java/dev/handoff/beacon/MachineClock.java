package dev.handoff.beacon;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Monotonic time since boot, in nanoseconds. Unlike Java's clock it keeps running while the machine
 * is suspended, so the beacon can detect a suspend.
 *
 * <p>The kernel adds the length of a suspend to its uptime and to the wall clock (see
 * clock_gettime(2)). The uptime is costly to read, so it is read only after the wall clock has
 * jumped.
 */
final class MachineClock {

  /**
   * How far the kernel's uptime must be ahead of this clock to be treated as a suspend. Smaller
   * differences are ignored, because the uptime has a resolution of only 10 ms.
   */
  private static final long MIN_SUSPEND_NANOS = Duration.ofMillis(100).toNanos();

  /**
   * How far the wall clock must jump to trigger a check for a suspend. The wall clock has a
   * resolution of 1 ms.
   */
  private static final long WALL_JUMP_NANOS = Duration.ofMillis(10).toNanos();

  private static final long NANOS_PER_MILLI = Duration.ofMillis(1).toNanos();
  private static final long NANOS_PER_HUNDREDTH = Duration.ofMillis(10).toNanos();

  private final LongSupplier monotonic;
  private final LongSupplier wallMillis;
  private final LongSupplier uptime;

  /** How far this clock is ahead of the monotonic one. */
  private long offsetNanos;

  /** How far the wall clock was ahead of the monotonic one when the uptime was last read. */
  private long wallOffsetNanos;

  MachineClock() {
    this(System::nanoTime, System::currentTimeMillis, openKernelUptime());
  }

  /**
   * Creates a clock from the machine's sources of time.
   *
   * @param monotonic a clock in nanoseconds that does not advance during a suspend
   * @param uptime returns the nanoseconds since boot, including suspends, or zero if they are
   *     unknown
   */
  MachineClock(LongSupplier monotonic, LongSupplier wallMillis, LongSupplier uptime) {
    this.monotonic = monotonic;
    this.wallMillis = wallMillis;
    this.uptime = uptime;
    wallOffsetNanos = measureWallOffsetNanos();
    offsetNanos = Math.max(0, uptime.getAsLong() - monotonic.getAsLong());
  }

  /** Returns the current time in nanoseconds, including any suspend. The value never decreases. */
  long nowNanos() {
    long newWallOffsetNanos = measureWallOffsetNanos();
    if (Math.abs(newWallOffsetNanos - wallOffsetNanos) > WALL_JUMP_NANOS) {
      wallOffsetNanos = newWallOffsetNanos;
      long aheadNanos = uptime.getAsLong() - nowFastNanos();
      if (aheadNanos > MIN_SUSPEND_NANOS) {
        offsetNanos += aheadNanos;
      }
    }
    return nowFastNanos();
  }

  /** Returns the time without checking for a suspend. */
  long nowFastNanos() {
    return monotonic.getAsLong() + offsetNanos;
  }

  /** Converts a time of this clock to the kernel's uptime. In a container the two may differ. */
  long toUptimeNanos(long timeNanos) {
    long remainingNanos = timeNanos - nowNanos();
    long uptimeNanos = uptime.getAsLong();
    return uptimeNanos == 0 ? timeNanos : uptimeNanos + remainingNanos;
  }

  private long measureWallOffsetNanos() {
    return wallMillis.getAsLong() * NANOS_PER_MILLI - monotonic.getAsLong();
  }

  /**
   * Returns a supplier of the kernel's uptime in nanoseconds, which yields zero if the uptime is
   * unavailable. It keeps {@code /proc/uptime} open, so that it works even if the process runs out
   * of file descriptors.
   */
  private static LongSupplier openKernelUptime() {
    try {
      RandomAccessFile file = new RandomAccessFile("/proc/uptime", "r");
      return () -> readUptimeNanos(file);
    } catch (FileNotFoundException _) {
      return () -> 0;
    }
  }

  private static long readUptimeNanos(RandomAccessFile file) {
    byte[] buffer = new byte[32];
    try {
      file.seek(0);
      int length = Math.max(0, file.read(buffer));
      return parseHundredths(new String(buffer, 0, length, StandardCharsets.ISO_8859_1))
          * NANOS_PER_HUNDREDTH;
    } catch (IOException _) {
      return 0;
    }
  }

  /**
   * Parses the content of {@code /proc/uptime} into hundredths of a second. For example, {@code
   * 1234.56 2345.67} gives 123456.
   */
  static long parseHundredths(String uptime) {
    int point = uptime.indexOf('.');
    return Long.parseLong(uptime, 0, point, 10) * 100
        + Long.parseLong(uptime, point + 1, point + 3, 10);
  }
}
