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
 * A number that all processes of a service inherit, so that they can be found without a pid file
 * and after they have left their process group.
 *
 * <p>It is their soft {@code RLIMIT_LOCKS}, which Linux has not enforced since 2.4.25 (see
 * getrlimit(2)). A variable would not do, because nginx and Redis overwrite their environment, and
 * a control group needs privileges. Without {@code prlimit} of util-linux nothing is marked.
 *
 * <p><em>Any user can read and set that limit,</em> and could so keep a stop from ending. Under
 * systemd the mark therefore counts only inside the beacon's control group, which no user can
 * enter.
 */
public record ProcessMark(long number) {

  private static final String PRLIMIT = "/usr/bin/prlimit";
  private static final String LIMIT_LABEL = "Max file locks";

  /**
   * The line of {@code /proc/self/cgroup} that names the beacon's unit; empty if systemd has not
   * started this process.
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

  /** Wraps a command so that it runs with the mark, under the same pid. */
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

  /** Returns a line for each hierarchy. systemd may use only some of them (cgroups(7)). */
  private static Stream<String> readControlGroups(long pid) {
    try {
      return splitAtLineFeeds(
          Files.readString(Path.of("/proc/" + pid + "/cgroup"), StandardCharsets.ISO_8859_1));
    } catch (IOException _) {
      return Stream.empty();
    }
  }

  /** Users name their own control groups, and the kernel forbids only the line feed in a name. */
  static Stream<String> splitAtLineFeeds(String text) {
    return Stream.of(text.split("\n", 0));
  }

  /** Returns the live processes with this mark. */
  public List<ProcessHandle> findProcesses() {
    return ProcessHandle.allProcesses()
        .filter(process -> isSetOnProcess(process.pid()))
        .filter(process -> !ProcessStat.isDead(process.pid()))
        .toList();
  }

  /** Returns the oldest marked process: the main process, if that is alive. */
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
