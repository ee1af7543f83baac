package dev.handoff.beacon.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Names one process for as long as the machine is up.
 *
 * @param started {@link ProcessStat#started}; zero where that is not known, and then the pid alone
 *     must do
 */
record SupervisedPid(long pid, long started) {

  /** Numbers and start times repeat after a reboot. */
  private static final String BOOT = boot();

  private static String boot() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    } catch (IOException _) {
      return "unknown";
    }
  }

  static SupervisedPid of(long pid) {
    return new SupervisedPid(pid, ProcessStat.of(pid).map(ProcessStat::started).orElse(0L));
  }

  /** Whether that process, and not a later one of the same number, is alive. */
  boolean isAlive() {
    return !isReused()
        && ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false)
        && !ProcessStat.isDead(pid);
  }

  /** Whether the number belongs to another process by now. */
  boolean isReused() {
    return started != 0
        && ProcessStat.of(pid).filter(stat -> stat.started() != started).isPresent();
  }

  String text() {
    return pid + " " + started + " " + BOOT + "\n";
  }

  static Optional<SupervisedPid> parse(String text) {
    String[] words = text.strip().split(" ", -1);
    try {
      // Earlier versions wrote no boot.
      boolean thisBoot = words.length == 2 || (words.length == 3 && words[2].equals(BOOT));
      return thisBoot && Long.parseLong(words[0]) > 1
          ? Optional.of(new SupervisedPid(Long.parseLong(words[0]), Long.parseLong(words[1])))
          : Optional.empty();
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
