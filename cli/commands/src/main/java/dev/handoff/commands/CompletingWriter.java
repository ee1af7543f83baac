package dev.handoff.commands;

import dev.handoff.commands.connection.TargetOptions;
import java.io.PrintWriter;
import java.io.Writer;

/**
 * Adds the running command's connection options to each command that its output suggests. It holds
 * text back until it is flushed, so that it sees a command that is written in several parts.
 */
final class CompletingWriter extends Writer {

  private final PrintWriter target;
  private final TargetOptions connection;
  private final StringBuilder pending = new StringBuilder();

  private CompletingWriter(PrintWriter target, TargetOptions connection) {
    this.target = target;
    this.connection = connection;
  }

  /** Returns a writer to the target that flushes after each line. */
  static PrintWriter wrap(PrintWriter target, TargetOptions connection) {
    return new PrintWriter(new CompletingWriter(target, connection), true);
  }

  @Override
  public void write(char[] characters, int offset, int length) {
    pending.append(characters, offset, length);
  }

  @Override
  public void flush() {
    target.print(connection.suggestedCommands().complete(pending.toString()));
    pending.setLength(0);
    target.flush();
  }

  /** Only flushes, because the target belongs to the caller. */
  @Override
  public void close() {
    flush();
  }
}
