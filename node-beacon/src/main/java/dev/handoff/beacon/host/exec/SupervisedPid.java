package dev.handoff.beacon.host.exec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Identifies a process until the next reboot.
 *
 * @param started {@link ProcessStat#startedTicks}; zero if unknown, and then only the pid is
 *     compared
 */
public record SupervisedPid(long pid, long started) {

  /** Pids and start times repeat after a reboot. */
  private static final String BOOT = boot();

  private static String boot() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    } catch (IOException _) {
      return "unknown";
    }
  }

  public static SupervisedPid of(long pid) {
    return new SupervisedPid(pid, ProcessStat.of(pid).map(ProcessStat::startedTicks).orElse(0L));
  }

  /** Returns whether the process is alive and its pid was not reused. */
  public boolean isAlive() {
    return !isReused()
        && ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false)
        && !ProcessStat.isDead(pid);
  }

  /** Returns whether the pid now belongs to another process. */
  boolean isReused() {
    return started != 0
        && ProcessStat.of(pid).filter(stat -> stat.startedTicks() != started).isPresent();
  }

  public String text() {
    return pid + " " + started + " " + BOOT + "\n";
  }

  public static Optional<SupervisedPid> parse(String text) {
    String[] fields = text.strip().split(" ", -1);
    try {
      boolean thisBoot = fields.length == 3 && fields[2].equals(BOOT);
      return thisBoot && Long.parseLong(fields[0]) > 1
          ? Optional.of(new SupervisedPid(Long.parseLong(fields[0]), Long.parseLong(fields[1])))
          : Optional.empty();
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
