package dev.handoff.beacon.host.exec;

import dev.handoff.beacon.threads.Background;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Runs a command without a shell and keeps the tail of its output.
 *
 * <p>Waits for the exit rather than the end of the output, because a daemon may keep the output
 * open.
 */
public final class CommandRun {

  private static final Duration DRAIN_TIMEOUT = Duration.ofMillis(100);
  private static final int TAIL_BYTES = 2048;
  private static final int QUERY_BYTES = 64 * 1024;

  /** Result of a command. */
  public sealed interface Result {

    /** The command ended. If it was killed, the code is 128 plus the signal number. */
    record Exited(int code, String output) implements Result {
      public String lastLines() {
        return Tail.lastLines(output);
      }

      /**
       * Returns the rest of the first output line that starts with "warning: ", or an empty string
       * if there is no such line.
       */
      public String warning() {
        String label = "warning: ";
        return output
            .lines()
            .filter(line -> line.startsWith(label))
            .findFirst()
            .map(line -> Tail.lastLines(line.substring(label.length())))
            .orElse("");
      }

      public String describe() {
        return ExitStatusText.describe(code)
            + (output.isEmpty() ? "" : ": " + Reason.fromCommandOutput(output));
      }
    }

    /** The command could not be run at all. */
    record NotRun(String reason) implements Result {}
  }

  private CommandRun() {}

  /**
   * Runs a command and captures its output.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for the command
   */
  public static Result run(List<String> command, Task task) throws InterruptedException {
    return run(command, Map.of(), task);
  }

  /**
   * Runs a command with extra environment variables.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for the command
   */
  public static Result run(List<String> command, Map<String, String> environment, Task task)
      throws InterruptedException {
    return runAndCaptureOutput(command, environment, task, new Tail(TAIL_BYTES), DRAIN_TIMEOUT);
  }

  /**
   * Runs a command whose output the caller parses, and captures up to 64 KiB of it. The command
   * must not start a daemon, because this method waits up to five seconds for the output to close.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for the command
   */
  public static Result query(List<String> command, Map<String, String> environment, Task task)
      throws InterruptedException {
    return runAndCaptureOutput(
        command, environment, task, new Tail(QUERY_BYTES), Duration.ofSeconds(5));
  }

  private static Result runAndCaptureOutput(
      List<String> command,
      Map<String, String> environment,
      Task task,
      Tail tail,
      Duration drainTimeout)
      throws InterruptedException {
    Process process;
    try {
      process = createProcessBuilder(command, environment).start();
    } catch (IOException e) {
      return new Result.NotRun(String.valueOf(e.getMessage()));
    }
    ProcessTree tree = new ProcessTree(SupervisedPid.of(process.pid()));
    task.onKill(tree::kill);
    CountDownLatch drained = new CountDownLatch(1);
    Background.run(() -> {
      drainOutput(process.getInputStream(), tail);
      drained.countDown();
    });
    int code = process.waitFor();
    drained.await(drainTimeout.toNanos(), TimeUnit.NANOSECONDS);
    return new Result.Exited(code, tail.text());
  }

  /**
   * Runs a command and appends its output to a log file. Use this for a command that may start a
   * daemon, which keeps writing after the command has exited.
   */
  static Result runLogged(List<String> command, Path log, Task task) throws InterruptedException {
    return runLogged(command, Map.of(), log, task);
  }

  /**
   * Runs a command with extra environment variables, and appends its output to a log file.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for the command
   */
  public static Result runLogged(
      List<String> command, Map<String, String> environment, Path log, Task task)
      throws InterruptedException {
    Process process;
    ProcessBuilder.Redirect output = ServiceLog.redirectTo(log);
    long initialLogLength = log.toFile().length();
    try {
      process = createProcessBuilder(command, environment).redirectOutput(output).start();
    } catch (IOException e) {
      return new Result.NotRun(String.valueOf(e.getMessage()));
    }
    SupervisedPid pid = SupervisedPid.of(process.pid());
    task.onKill(new ProcessTree(pid)::kill);
    task.notifyLaunched(pid);
    int code = process.waitFor();
    return new Result.Exited(
        code, code == 0 ? "" : ServiceLog.readTailAfter(log, initialLogLength));
  }

  private static ProcessBuilder createProcessBuilder(
      List<String> command, Map<String, String> environment) throws IOException {
    ProcessBuilder builder = CleanProcess.groupLeaderBuilder(Programs.resolve(command, null));
    builder.environment().putAll(environment);
    return builder;
  }

  private static void drainOutput(InputStream in, Tail tail) {
    byte[] buffer = new byte[4096];
    try (in) {
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        tail.add(buffer, n);
      }
    } catch (IOException _) {
      // Keep the output read so far, because the stream fails if the process is killed while it is
      // writing.
    }
  }
}
