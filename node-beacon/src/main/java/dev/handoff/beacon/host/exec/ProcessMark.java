package dev.handoff.beacon.host.exec;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A marker number that all processes of a service inherit, so that they can be found without a pid
 * file, even after they have left their process group.
 *
 * <p>The number is stored as the soft {@code RLIMIT_LOCKS}, which Linux has not enforced since
 * 2.4.25 (see getrlimit(2)). An environment variable would not work, because nginx and Redis
 * overwrite their environment, and a control group would need privileges. If {@code prlimit} of
 * util-linux is not installed, processes are not marked.
 *
 * <p><em>Any user can read and set that limit,</em> and could use it to keep the stop of a service
 * from finishing. Under systemd, the mark is therefore recognized only inside the beacon's control
 * group, which other users cannot enter.
 */
public record ProcessMark(long number) {

  private static final String PRLIMIT = "/usr/bin/prlimit";
  private static final String LIMIT_LABEL = "Max file locks";

  /**
   * The line of {@code /proc/self/cgroup} that names the beacon's unit, or an empty string if
   * systemd has not started this process.
   */
  public static final String CONTROL_GROUP =
      System.getenv("NOTIFY_SOCKET") != null && Files.isDirectory(Path.of("/run/systemd/system"))
          ? readControlGroups(ProcessHandle.current().pid())
              .filter(line -> line.endsWith(".service"))
              .reduce("", (_, last) -> last)
          : "";

  public static ProcessMark of(String name) {
    UUID hash = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    return new ProcessMark(hash.getLeastSignificantBits() >>> 2);
  }

  /**
   * Returns the command wrapped in {@code prlimit}, so that its process carries this marker number
   * and keeps its pid. Returns the command unchanged if the marker cannot be set.
   */
  public List<String> wrapCommand(List<String> command) {
    if (!Files.isExecutable(Path.of(PRLIMIT))
        || !readFileLocksLimit(ProcessHandle.current().pid()).matches(".* unlimited +locks *")) {
      return command;
    }
    return Stream.concat(Stream.of(PRLIMIT, "--locks=" + number + ":", "--"), command.stream())
        .toList();
  }

  public boolean isSetOnProcess(long pid) {
    return readFileLocksLimit(pid).contains(" " + number + " ")
        && (CONTROL_GROUP.isEmpty()
            || readControlGroups(pid)
                .anyMatch(line -> (line + "/").startsWith(CONTROL_GROUP + "/")));
  }

  /**
   * Returns the lines of {@code /proc/PID/cgroup}, one for each cgroup hierarchy, or no lines if
   * the file cannot be read. systemd may use only some of the hierarchies (cgroups(7)).
   */
  private static Stream<String> readControlGroups(long pid) {
    try {
      return splitAtLineFeeds(
          Files.readString(Path.of("/proc/" + pid + "/cgroup"), StandardCharsets.ISO_8859_1));
    } catch (IOException _) {
      return Stream.empty();
    }
  }

  /**
   * Splits the text at line feeds only. Users can name their own control groups, and the kernel
   * allows other line terminators, such as a carriage return, in those names.
   */
  static Stream<String> splitAtLineFeeds(String text) {
    return Stream.of(text.split("\n", 0));
  }

  /** Returns the live processes that carry this marker number. */
  public List<ProcessHandle> findProcesses() {
    return ProcessHandle.allProcesses()
        .filter(process -> isSetOnProcess(process.pid()))
        .filter(process -> !ProcessStat.isDead(process.pid()))
        .toList();
  }

  /**
   * Returns the oldest live process that carries this marker number, or empty if there is none.
   * This is the service's main process, unless the main process has exited.
   */
  public Optional<SupervisedPid> findOldestProcess() {
    return findProcesses().stream()
        .map(ProcessHandle::pid)
        .map(SupervisedPid::of)
        .min(
            Comparator.comparingLong(SupervisedPid::startedTicks)
                .thenComparingLong(SupervisedPid::pid));
  }

  private static String readFileLocksLimit(long pid) {
    try {
      String limits = Files.readString(Path.of("/proc/" + pid + "/limits"));
      return limits.lines().filter(line -> line.startsWith(LIMIT_LABEL)).findFirst().orElse("");
    } catch (IOException _) {
      return "";
    }
  }
}
