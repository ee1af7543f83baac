package dev.handoff.tools;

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
    Tools.commandLine(Map.of()).parseArgs(arguments);
  }
}
