package dev.handoff.console;

import dev.handoff.cli.ExitCode;
import dev.handoff.cli.InvalidInput;
import dev.handoff.cli.help.CommandIndex;
import dev.handoff.cli.help.HelpPage;
import dev.handoff.cli.help.HelpText;
import dev.handoff.cli.operator.OperatorVerb;
import dev.handoff.console.connection.TargetOptions;
import dev.handoff.console.connection.TargetOptions.NoController;
import dev.handoff.events.OperatorCommand;
import dev.handoff.lab.client.LabClient;
import dev.handoff.status.client.ClusterClient;
import dev.handoff.status.client.ClusterClientException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line {@code handoff}. */
@Command(
    name = "handoff",
    description = {
      "Handoff moves an IP address to a healthy node when its node or service fails.",
      "Run 'handoff COMMAND --help' for the details of a command."
    },
    versionProvider = Handoff.Version.class,
    footer = "handoff lab")
public final class Handoff implements CommandIndex {

  private final Subcommands subcommands;

  private Handoff(Subcommands subcommands) {
    this.subcommands = subcommands;
  }

  /** Runs a command and exits with its exit code. */
  public static void main(String[] args) {
    // Picocli handles only exceptions. After an Error the JVM would exit with 1.
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, problem) ->
            System.exit(
                printCrash(problem, new PrintWriter(System.err, true, StandardCharsets.UTF_8))));
    Subcommands subcommands = new Subcommands(System.getenv());
    System.exit(build(subcommands, subcommands.neededFor(List.of(args))).execute(args));
  }

  @Override
  public List<HelpPage.Section> commandGroups() {
    return subcommands.groups().stream().map(Handoff::section).toList();
  }

  private static HelpPage.Section section(Subcommands.Group group) {
    return new HelpPage.Section(
        group.heading(),
        group.entries().stream()
            .map(entry -> new HelpPage.Item(entry.name(), entry.summary()))
            .toList());
  }

  /** Builds the command tree with this process's environment. */
  static CommandLine commandLine() {
    return commandLine(System.getenv());
  }

  /** Builds the command tree with the given environment variables. */
  static CommandLine commandLine(Map<String, String> environment) {
    Subcommands subcommands = new Subcommands(environment);
    return build(subcommands, subcommands.all());
  }

  private static CommandLine build(Subcommands subcommands, List<Subcommands.Entry> needed) {
    CommandLine line = new CommandLine(new Handoff(subcommands));
    addHelp(line);
    line.getCommandSpec()
        .addOption(
            CommandLine.Model.OptionSpec.builder("-V", "--version")
                .versionHelp(true)
                .description("Show the version.")
                .build());
    needed.forEach(entry -> line.addSubcommand(entry.factory().get()));
    line.getSubcommands().values().forEach(Handoff::addHelp);
    line.setOut(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
    line.setErr(new PrintWriter(System.err, true, StandardCharsets.UTF_8));
    line.setExecutionStrategy(Handoff::execute);
    line.setExecutionExceptionHandler(Handoff::printError);
    line.setParameterExceptionHandler(Handoff::printUsageError);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    return line;
  }

  /** Prints only the error, because the full help would hide it. */
  private static int printUsageError(ParameterException problem, String[] args) {
    CommandLine command = problem.getCommandLine();
    command.getErr().println(problem.getMessage());
    if (!UnmatchedArgumentException.printSuggestions(problem, command.getErr())) {
      command.getErr().println("see " + command.getCommandSpec().qualifiedName() + " --help");
    }
    return ExitCode.BAD_INPUT;
  }

  private static void addHelp(CommandLine subcommand) {
    subcommand
        .getCommandSpec()
        .addOption(
            CommandLine.Model.OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Show this help.")
                .build());
  }

  /** Sends operator commands to the controller. Runs all other commands locally. */
  private static int execute(ParseResult parsed) {
    if (!parsed.unmatched().isEmpty()) {
      // Picocli does not report an unknown command when help is requested.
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
    CommandSpec leaf = parsed.subcommand().commandSpec();
    return leaf.userObject() instanceof OperatorVerb verb
        ? send(leaf, verb)
        : new RunLast().execute(parsed);
  }

  private static void printHelp(CommandSpec command, PrintWriter out) {
    out.print(HelpText.of(HelpPage.of(command)));
    out.flush();
  }

  private static int send(CommandSpec leaf, OperatorVerb verb) {
    CommandSpec mixin = leaf.mixins().get(Subcommands.CONNECTION);
    if (mixin == null || !(mixin.userObject() instanceof TargetOptions connection)) {
      throw new IllegalStateException(leaf.name() + " was added without a connection");
    }
    try {
      OperatorCommand wanted = verb.command(Path.of(""));
      verb.warnings().forEach(leaf.commandLine().getErr()::println);
      try (ClusterClient controller = connection.openToChange()) {
        if (!(controller instanceof LabClient) && !verb.placeholders().isEmpty()) {
          throw new InvalidInput(String.join("\n", verb.placeholders()) + "\nnothing was changed");
        }
        leaf.commandLine().getOut().println(controller.operate(wanted));
      }
      return ExitCode.DONE;
    } catch (InvalidInput | NoController | ClusterClientException | RuntimeException e) {
      return printError(e, leaf.commandLine(), null);
    }
  }

  private static int printError(
      Exception problem, CommandLine line, @org.jspecify.annotations.Nullable ParseResult parsed) {
    line.getErr().println(problem.getMessage());
    return switch (problem) {
      case InvalidInput _ -> ExitCode.BAD_INPUT;
      case ClusterClientException failure ->
          switch (failure.kind()) {
            case INPUT -> ExitCode.BAD_INPUT;
            case REFUSED -> ExitCode.FAILED;
            case UNREACHABLE -> ExitCode.UNREACHABLE;
          };
      case NoController _, IOException _, UncheckedIOException _ -> ExitCode.UNREACHABLE;
      default -> printCrash(problem, line.getErr());
    };
  }

  private static int printCrash(Throwable problem, PrintWriter err) {
    err.println("Handoff crashed. Please report this bug with the following lines.");
    problem.printStackTrace(err);
    err.flush();
    return ExitCode.CRASHED;
  }

  /** The version that the build wrote into the jar. */
  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Handoff.class.getPackage().getImplementationVersion();
      return new String[] {"handoff " + (version == null ? "(not packaged)" : version)};
    }
  }
}
