package dev.handoff.lab.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Kills paused processes when the lab exits. After SIGSTOP they cannot watch the lab, so a shell
 * does: it kills them when its input closes.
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

  /** Stops watching, once the processes are resumed or dead. */
  @Override
  public void close() {
    shell.destroyForcibly();
  }
}
