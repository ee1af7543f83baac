package dev.handoff.lab.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Sends POSIX signals to processes. Java itself can send only SIGTERM and SIGKILL. */
final class Signals {

  private static final int TIMEOUT_SECONDS = 5;

  private Signals() {}

  /** Pauses processes until they are {@linkplain #resume resumed} or killed. */
  static void pause(Collection<ProcessHandle> processes) {
    send("STOP", processes);
  }

  static void resume(Collection<ProcessHandle> processes) {
    send("CONT", processes);
  }

  /** Kills processes, even paused ones. */
  static void kill(Collection<ProcessHandle> processes) {
    processes.forEach(ProcessHandle::destroyForcibly);
  }

  /** Returns a process and its live descendants. */
  static List<ProcessHandle> processTree(ProcessHandle root) {
    return Stream.concat(Stream.of(root), root.descendants())
        .filter(ProcessHandle::isAlive)
        .toList();
  }

  private static void send(String signal, Collection<ProcessHandle> processes) {
    if (processes.isEmpty()) {
      return;
    }
    // Uses the shell's built-in, because a minimal system has no program named kill.
    List<String> command = new ArrayList<>(List.of("sh", "-c", "kill \"$@\"", "sh", "-s", signal));
    processes.forEach(process -> command.add(Long.toString(process.pid())));
    try {
      Process kill =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      kill.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (IOException e) {
      throw new UncheckedIOException("the command 'sh' is needed and cannot be run", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
