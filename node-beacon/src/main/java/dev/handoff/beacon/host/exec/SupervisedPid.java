package dev.handoff.beacon.host.exec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Identifies a process until the next reboot.
 *
 * @param startedTicks the process's start time ({@link ProcessStat#startedTicks}), or zero if it is
 *     unknown, in which case only the pid is compared
 */
public record SupervisedPid(long pid, long startedTicks) {

  /**
   * The kernel's id of the current boot. It is saved in pid files, because pids and start times
   * repeat after a reboot.
   */
  public static final String BOOT_ID = readBootId();

  private static String readBootId() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    } catch (IOException _) {
      return "unknown";
    }
  }

  public static SupervisedPid of(long pid) {
    return new SupervisedPid(pid, ProcessStat.read(pid).map(ProcessStat::startedTicks).orElse(0L));
  }

  /** Returns whether the process is alive and its pid was not reused. */
  public boolean isAlive() {
    return !isReused()
        && ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false)
        && !ProcessStat.isDead(pid);
  }

  /** Returns how long ago the process was started, or empty if that is unknown. */
  public Optional<Duration> age() {
    long nowTicks = ProcessStat.nowTicks();
    return startedTicks == 0 || nowTicks == 0
        ? Optional.empty()
        : Optional.of(ProcessStat.TICK.multipliedBy(Math.max(0, nowTicks - startedTicks)));
  }

  /** Returns whether the pid now belongs to another process. */
  boolean isReused() {
    return startedTicks != 0
        && ProcessStat.read(pid).filter(stat -> stat.startedTicks() != startedTicks).isPresent();
  }

  public String toPidFileText() {
    return pid + " " + startedTicks + " " + BOOT_ID + "\n";
  }

  public static Optional<SupervisedPid> parse(String text) {
    String[] fields = text.strip().split(" ", -1);
    try {
      boolean thisBoot = fields.length == 3 && fields[2].equals(BOOT_ID);
      return thisBoot && Long.parseLong(fields[0]) > 1
          ? Optional.of(new SupervisedPid(Long.parseLong(fields[0]), Long.parseLong(fields[1])))
          : Optional.empty();
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
