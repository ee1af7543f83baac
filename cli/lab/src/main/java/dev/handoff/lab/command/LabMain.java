package dev.handoff.lab.command;

import dev.handoff.ui.run.Commands;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Runs {@code handoff lab} without the cloud modules, so a fresh clone has less to build. */
@Command(name = "handoff")
public final class LabMain {
  private LabMain() {}

  /**
   * Runs the lab. The arguments are the same as for {@code handoff}, and start with {@code lab}.
   */
  public static void main(String[] args) {
    Commands.runAndExit(LabMain::buildCommandLine, args);
  }

  private static CommandLine buildCommandLine() {
    return Commands.configure(
        new CommandLine(new LabMain()).addSubcommand(new LabCommand()), new CommandLine.RunLast());
  }
}
