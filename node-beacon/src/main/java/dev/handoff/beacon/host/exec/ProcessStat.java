package dev.handoff.beacon.host.exec;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The kernel's status of a process.
 *
 * @param name at most 15 bytes
 * @param state one letter; {@code Z} and {@code X} are dead
 * @param processGroup process group
 * @param startedTicks in clock ticks since boot; with the pid it identifies a process until the
 *     next reboot
 */
public record ProcessStat(String name, char state, long processGroup, long startedTicks) {

  /** Reads {@code /proc/PID/stat}; empty if there is no such process, or no such file system. */
  public static Optional<ProcessStat> read(long pid) {
    try {
      byte[] line = Files.readAllBytes(Path.of("/proc/" + pid + "/stat"));
      // A process name can contain arbitrary bytes.
      return Optional.of(parse(new String(line, StandardCharsets.UTF_8)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns whether the process is known to be a zombie. */
  public static boolean isDead(long pid) {
    return read(pid).filter(ProcessStat::isDead).isPresent();
  }

  /** Returns whether the process is a zombie. */
  public boolean isDead() {
    return state == 'Z' || state == 'X';
  }

  /** The name in parentheses may contain anything, so fields are counted from its end. */
  static ProcessStat parse(String line) {
    String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
    String name = line.substring(line.indexOf('(') + 1, line.lastIndexOf(')'));
    return new ProcessStat(
        name, fields[0].charAt(0), Long.parseLong(fields[2]), Long.parseLong(fields[19]));
  }
}
