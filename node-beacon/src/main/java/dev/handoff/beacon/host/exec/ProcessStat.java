package dev.handoff.beacon.host.exec;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The status of a process, as the kernel reports it in {@code /proc/PID/stat}.
 *
 * @param name the process name, truncated to 15 bytes
 * @param state the state letter, where {@code Z} and {@code X} mean that the process is dead
 * @param parent the pid of the parent process
 * @param processGroup the id of the process group
 * @param startedTicks the start time in clock ticks since boot. Together with the pid, it
 *     identifies a process until the next reboot
 */
public record ProcessStat(
    String name, char state, long parent, long processGroup, long startedTicks) {

  /** The length of a clock tick in {@code /proc}, the same on all supported architectures. */
  public static final Duration TICK = Duration.ofMillis(10);

  /** Returns the clock ticks since boot, or zero if {@code /proc/uptime} cannot be read. */
  public static long nowTicks() {
    try {
      // The first field is in seconds with two decimals, so its digits are the ticks.
      return Long.parseLong(
          Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0].replace(".", ""));
    } catch (IOException | NumberFormatException _) {
      return 0;
    }
  }

  /**
   * Returns the status from {@code /proc/PID/stat}, or empty if the process or {@code /proc} does
   * not exist.
   */
  public static Optional<ProcessStat> read(long pid) {
    try {
      byte[] line = Files.readAllBytes(Path.of("/proc/" + pid + "/stat"));
      // Decode with new String(), which tolerates invalid UTF-8, because a process name can contain
      // arbitrary bytes.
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

  /**
   * Parses the content of {@code /proc/PID/stat}. Fields are counted from the last closing
   * parenthesis, because the process name before it may contain any character.
   */
  static ProcessStat parse(String line) {
    String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
    String name = line.substring(line.indexOf('(') + 1, line.lastIndexOf(')'));
    return new ProcessStat(
        name,
        fields[0].charAt(0),
        Long.parseLong(fields[1]),
        Long.parseLong(fields[2]),
        Long.parseLong(fields[19]));
  }
}
