package dev.handoff.ui;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A subcommand. Its {@link #call} returns an {@link ExitCode}. */
public abstract class BaseCommand implements Callable<Integer> {

  @Spec protected CommandSpec command = CommandSpec.create();

  protected final PrintWriter out() {
    return command.commandLine().getOut();
  }

  protected final PrintWriter err() {
    return command.commandLine().getErr();
  }

  /**
   * Returns an exception for invalid options. Throwing it prints the message with a usage hint, and
   * exits with code 2.
   */
  protected final ParameterException usageError(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
