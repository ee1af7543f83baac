package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.host.exec.ProcessStat;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks processes by reading {@code /proc} only. */
final class ProcessCheck {

  private static final Path PROC = Path.of("/proc");

  /** Allowed clock skew between a file's timestamp and the process start. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

  /**
   * The number of bytes that are read from the start of a pid file. Only the first line is needed,
   * and some pid files have further lines.
   */
  private static final int MAX_PID_FILE_BYTES = 64;

  private static final Pattern PID = Pattern.compile("\\s*([1-9][0-9]{0,9})(?:\\s.*|)");

  /** The kernel truncates process names to this length. */
  private static final int MAX_NAME_LENGTH = 15;

  private static final String DELETED_SUFFIX = " (deleted)";

  private ProcessCheck() {}

  /**
   * Checks that the process in a pid file is alive and that its pid was not reused.
   *
   * <p>The result never quotes the file's content, not even a number, because that could leak
   * secrets: a spec can name any file that root can read, a service's user can replace its pid file
   * with a link, and all nodes read the result.
   */
  static TaskResult checkPidFile(Check.PidFile check) {
    String file = check.file();
    String head;
    Instant fileModifiedAt;
    try {
      Path path = Path.of(file);
      BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
      if (!attributes.isRegularFile()) {
        return new TaskResult.Unknown(file + " is not a regular file");
      }
      fileModifiedAt = attributes.lastModifiedTime().toInstant();
      try (InputStream in = Files.newInputStream(path)) {
        head = new String(in.readNBytes(MAX_PID_FILE_BYTES), StandardCharsets.US_ASCII);
      }
    } catch (NoSuchFileException e) {
      return TaskResult.Failed.of("there is no " + file);
    } catch (IOException | InvalidPathException e) {
      return new TaskResult.Unknown(file + " cannot be read: " + e);
    }
    Matcher pid = PID.matcher(head.lines().findFirst().orElse(""));
    return pid.matches()
        ? checkProcessOfPidFile(check, Long.parseLong(pid.group(1)), fileModifiedAt)
        : TaskResult.Failed.of(file + " names no process in its first line");
  }

  private static TaskResult checkProcessOfPidFile(
      Check.PidFile check, long pid, Instant fileModifiedAt) {
    String subject = "the process of " + check.file();
    Optional<ProcessStat> found = ProcessStat.read(pid);
    if (found.isEmpty()) {
      return canSeeOtherUsersProcesses()
          ? TaskResult.Failed.of(subject + " is gone: the file is stale")
          : new TaskResult.Unknown(
              subject + " is not visible: /proc hides the processes of other users");
    }
    ProcessStat stat = found.get();
    if (stat.isDead()) {
      return TaskResult.Failed.of(subject + " has died, and its parent has not noticed (a zombie)");
    }
    if (check.name() != null) {
      return processHasName(check.name(), pid, stat)
          ? TaskResult.OK
          : TaskResult.Failed.of(
              subject + " is another one: it is called " + stat.name() + ", not " + check.name());
    }
    return BootTime.earliestStart(stat.startedTicks())
            .minus(CLOCK_TOLERANCE)
            .isAfter(fileModifiedAt)
        ? TaskResult.Failed.of(
            subject
                + " is another one ("
                + stat.name()
                + "), which started after the file was written")
        : TaskResult.OK;
  }

  /** Checks that enough processes with a name are alive, not counting the beacon. */
  static TaskResult checkProcessCount(Check.Processes check) {
    int aliveCount = 0;
    int zombieCount = 0;
    try (DirectoryStream<Path> pidDirectories = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path pidDirectory : pidDirectories) {
        long pid = Long.parseLong(pidDirectory.getFileName().toString());
        Optional<ProcessStat> found = ProcessStat.read(pid);
        if (found.isPresent()
            && pid != ProcessHandle.current().pid()
            && processHasName(check.name(), pid, found.get())) {
          aliveCount += found.get().isDead() ? 0 : 1;
          zombieCount += found.get().isDead() ? 1 : 0;
        }
      }
    } catch (IOException e) {
      return new TaskResult.Unknown("the processes cannot be listed: " + e.getMessage());
    }
    if (aliveCount >= check.atLeast()) {
      return TaskResult.OK;
    }
    if (!canSeeOtherUsersProcesses()) {
      return new TaskResult.Unknown("/proc hides the processes of other users");
    }
    return TaskResult.Failed.of(describeMissingProcesses(check, aliveCount, zombieCount));
  }

  private static String describeMissingProcesses(
      Check.Processes check, int aliveCount, int zombieCount) {
    String zombies = zombieCount == 0 ? "" : " (and " + zombieCount + " that died: zombies)";
    String expectation = check.atLeast() == 1 ? "" : ", at least " + check.atLeast() + " should be";
    return switch (aliveCount) {
      case 0 -> "no process is called " + check.name() + zombies + expectation;
      case 1 -> "1 process is called " + check.name() + zombies + expectation;
      default -> aliveCount + " processes are called " + check.name() + zombies + expectation;
    };
  }

  private static boolean processHasName(String name, long pid, ProcessStat stat) {
    String truncatedName =
        name.length() > MAX_NAME_LENGTH ? name.substring(0, MAX_NAME_LENGTH) : name;
    return stat.name().equals(truncatedName) || name.equals(readExecutableName(pid));
  }

  /** Returns the file name of the process's executable, or an empty string if it cannot be read. */
  private static String readExecutableName(long pid) {
    try {
      Path file = Files.readSymbolicLink(PROC.resolve(pid + "/exe")).getFileName();
      String name = file == null ? "" : file.toString();
      // Strip the " (deleted)" suffix, which the kernel adds if an upgrade has replaced the
      // executable of a running process.
      return name.endsWith(DELETED_SUFFIX)
          ? name.substring(0, name.length() - DELETED_SUFFIX.length())
          : name;
    } catch (IOException | UnsupportedOperationException e) {
      // Return no name, because the link is unreadable for a kernel thread, an exited process or
      // another user's process.
      return "";
    }
  }

  /**
   * Returns whether the processes of other users are visible. A mount option of {@code /proc} can
   * hide them.
   */
  private static boolean canSeeOtherUsersProcesses() {
    return Files.isReadable(PROC.resolve("1/stat"));
  }
}
