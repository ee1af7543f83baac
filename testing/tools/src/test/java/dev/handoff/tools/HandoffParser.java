package dev.handoff.tools;

import dev.handoff.commands.Handoff;
import java.util.Map;
import picocli.CommandLine;

/** Gives tests in other packages the real parser of the command line. */
public final class HandoffParser {

  private HandoffParser() {}

  /**
   * Parses arguments without running the command.
   *
   * @throws CommandLine.ParameterException if they are invalid
   */
  public static void parse(String... arguments) {
    Handoff.commandLineFor(Tools.subcommands(Map.of()), arguments).parseArgs(arguments);
  }
}
