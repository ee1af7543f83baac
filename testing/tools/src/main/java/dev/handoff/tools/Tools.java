package dev.handoff.tools;

import dev.handoff.commands.Handoff;
import dev.handoff.commands.Subcommands;
import dev.handoff.commands.Subcommands.Entry;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.tools.acceptance.command.AcceptanceCommand;
import dev.handoff.tools.chaos.ChaosCommand;
import dev.handoff.tools.lab.LabOnServerCommand;
import dev.handoff.tools.simulate.SimulateCommand;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** What {@code ./handoff} starts in a clone: the installed commands and the test tools. */
public final class Tools {

  private Tools() {}

  /** Runs a command and exits with its exit code. */
  public static void main(String[] args) {
    Handoff.runAndExit(subcommands(System.getenv()), args);
  }

  /** Builds the command tree with the given environment variables. */
  static CommandLine commandLine(Map<String, String> environment) {
    return Handoff.commandLine(subcommands(environment));
  }

  static Subcommands subcommands(Map<String, String> environment) {
    List<Entry> tools =
        List.of(
            new Entry(ChaosCommand.class, () -> new ChaosCommand()),
            new Entry(SimulateCommand.class, () -> new SimulateCommand()),
            new Entry(AcceptanceCommand.class, () -> new AcceptanceCommand(environment)));
    return new Subcommands(environment, new SystemTime(), () -> new LabOnServerCommand(), tools);
  }
}
