package dev.handoff.lab.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Kills paused processes when the lab exits. A process that has received SIGSTOP cannot notice the
 * lab's exit itself. So a helper shell waits until its input from the lab is closed, and then kills
 * the processes.
 */
final class StoppedProcessReaper implements AutoCloseable {

  private final Process shell;

  private StoppedProcessReaper(Process shell) {
    this.shell = shell;
  }

  static StoppedProcessReaper startFor(Collection<ProcessHandle> processes) {
    List<String> command =
        new ArrayList<>(
            List.of("sh", "-c", "trap '' INT; read -r _; kill -s KILL \"$@\"", "handoff-guard"));
    processes.forEach(process -> command.add(Long.toString(process.pid())));
    try {
      return new StoppedProcessReaper(
          new ProcessBuilder(command)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start());
    } catch (IOException e) {
      throw new UncheckedIOException("a shell (sh) is needed and cannot be run", e);
    }
  }

  /**
   * Ends the helper shell without killing the paused processes. Call this method when they are
   * resumed or killed.
   */
  @Override
  public void close() {
    shell.destroyForcibly();
  }
}
