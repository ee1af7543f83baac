package dev.handoff.ui.run;

import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.help.HelpPage;
import dev.handoff.ui.help.HelpText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Help, error messages and exit codes, which are the same for every entry point. */
public final class Commands {

  // S_IFMT masks the file type in a Unix file mode, and S_IFIFO is the type of a pipe (sys/stat.h).
  private static final int S_IFMT = 0xF000;
  private static final int S_IFIFO = 0x1000;

  private Commands() {}

  /** Builds a command tree, runs it, and exits with its exit code. */
  public static void runAndExit(Supplier<CommandLine> tree, String[] args) {
    // Report an Error as a crash, with the exit code for crashes. Picocli handles only Exceptions,
    // so the JVM would otherwise exit with 1.
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, problem) ->
            System.exit(
                printCrash(problem, new PrintWriter(System.err, true, StandardCharsets.UTF_8))));
    exit(tree.get().execute(args));
  }

  /** Exits with this code, but with 1 instead of 0 if standard output could not be written. */
  public static void exit(int code) {
    // PrintStream swallows write errors, so check for them here. Otherwise, if the disk is full,
    // 'handoff spec >FILE' would exit with 0 and leave a truncated backup.
    boolean outputIsLost = System.out.checkError();
    if (outputIsLost && !isStdoutAPipe()) {
      System.err.println(
          "standard output could not be written, so it is incomplete. Check that its disk is not"
              + " full. Any change that the command has made remains in effect.");
    }
    System.exit(outputIsLost && code == ExitCode.DONE ? ExitCode.FAILED : code);
  }

  /**
   * Returns whether standard output is a pipe. A write error on a pipe needs no message, because
   * readers such as {@code head} close the pipe on purpose.
   */
  private static boolean isStdoutAPipe() {
    try {
      return ((int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & S_IFMT) == S_IFIFO;
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Sets up help, output streams and error handling for a command tree. Call this after adding all
   * subcommands.
   *
   * @param strategy runs the chosen subcommand, unless help was requested
   */
  public static CommandLine configure(
      CommandLine commandLine, CommandLine.IExecutionStrategy strategy) {
    commandLine.getSubcommands().values().forEach(Commands::addHelp);
    commandLine.setOut(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
    commandLine.setErr(new PrintWriter(System.err, true, StandardCharsets.UTF_8));
    commandLine.setExecutionStrategy(parsed -> executeOrPrintHelp(parsed, strategy));
    commandLine.setExecutionExceptionHandler((problem, command, _) -> printError(problem, command));
    commandLine.setParameterExceptionHandler(Commands::printUsageError);
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    // Turn off picocli's expansion of '@FILE' arguments. Otherwise, if a script passes on a name
    // that came from a node, the node could make the command read a file on the operator's machine.
    commandLine.setExpandAtFiles(false);
    return commandLine;
  }

  private static int executeOrPrintHelp(
      ParseResult parsed, CommandLine.IExecutionStrategy strategy) {
    if (!parsed.unmatched().isEmpty()) {
      // Reject unknown arguments here, because picocli does not report an unknown command when help
      // is requested.
      throw new UnmatchedArgumentException(parsed.commandSpec().commandLine(), parsed.unmatched());
    }
    for (CommandLine command : parsed.asCommandLineList()) {
      if (command.isUsageHelpRequested()) {
        printHelp(command.getCommandSpec(), command.getOut());
        return ExitCode.DONE;
      }
    }
    Integer helpExitCode = CommandLine.executeHelpRequest(parsed);
    if (helpExitCode != null) {
      return helpExitCode;
    }
    if (!parsed.hasSubcommand()) {
      printHelp(parsed.commandSpec(), parsed.commandSpec().commandLine().getErr());
      return ExitCode.BAD_INPUT;
    }
    return strategy.execute(parsed);
  }

  /** Prints the error of a command and returns its exit code. */
  public static int printError(Exception problem, CommandLine commandLine) {
    commandLine.getErr().println(problem.getMessage());
    return switch (problem) {
      case CommandLine.IExitCodeGenerator known -> known.getExitCode();
      case InvalidInputException _ -> ExitCode.BAD_INPUT;
      case IOException _, UncheckedIOException _ -> ExitCode.UNREACHABLE;
      default -> printCrash(problem, commandLine.getErr());
    };
  }

  /**
   * Prints a usage error with a short hint, and returns the exit code. The full help is not
   * printed, because it would bury the error.
   */
  private static int printUsageError(ParameterException problem, String[] args) {
    CommandLine command = problem.getCommandLine();
    if (problem instanceof UnmatchedArgumentException unmatched
        && command.getParent() == null
        && !command.getSubcommands().isEmpty()
        && !unmatched.isUnknownOption()) {
      String word = unmatched.getUnmatched().getFirst();
      command.getErr().println(UnknownCommand.describe(word, command.getSubcommands().keySet()));
      return ExitCode.BAD_INPUT;
    }
    command.getErr().println(problem.getMessage());
    if (!UnmatchedArgumentException.printSuggestions(problem, command.getErr())) {
      command.getErr().println("see " + command.getCommandSpec().qualifiedName() + " --help");
    }
    return ExitCode.BAD_INPUT;
  }

  /** Adds {@code -h} and {@code --help}, also to nested subcommands. */
  public static void addHelp(CommandLine subcommand) {
    subcommand.getSubcommands().values().forEach(Commands::addHelp);
    subcommand
        .getCommandSpec()
        .addOption(
            CommandLine.Model.OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Show this help.")
                .build());
  }

  private static void printHelp(CommandSpec command, PrintWriter out) {
    out.print(HelpText.of(HelpPage.of(command)));
    out.flush();
  }

  private static int printCrash(Throwable problem, PrintWriter err) {
    err.println("Handoff crashed. Please report this bug with the following lines.");
    problem.printStackTrace(err);
    err.flush();
    return ExitCode.CRASHED;
  }
}
