package dev.handoff.console;

import dev.handoff.cli.ExitCode;
import dev.handoff.cli.InvalidInput;
import dev.handoff.cli.TerminalOptions;
import dev.handoff.cli.operator.OperatorVerb;
import dev.handoff.cli.operator.OperatorVerbs;
import dev.handoff.console.acceptance.command.AcceptanceCommand;
import dev.handoff.console.chaos.ChaosCommand;
import dev.handoff.console.completion.CompletionCommand;
import dev.handoff.console.connection.TargetOptions;
import dev.handoff.console.connection.TargetOptions.NoController;
import dev.handoff.console.cost.CostCommand;
import dev.handoff.console.doctor.DoctorCommand;
import dev.handoff.console.drill.DrillCommand;
import dev.handoff.console.lab.aws.AwsApiServer;
import dev.handoff.console.man.ManCommand;
import dev.handoff.console.replay.ReplayCommand;
import dev.handoff.console.status.DashboardCommand;
import dev.handoff.console.status.ExplainCommand;
import dev.handoff.console.status.FailcountCommand;
import dev.handoff.console.status.HistoryCommand;
import dev.handoff.console.status.ReportCommand;
import dev.handoff.console.status.StatusCommand;
import dev.handoff.console.validate.ValidateCommand;
import dev.handoff.events.OperatorCommand;
import dev.handoff.lab.client.LabClient;
import dev.handoff.lab.command.LabCommand;
import dev.handoff.pacemaker.importer.ImportCommand;
import dev.handoff.pacemaker.simulate.SimulateCommand;
import dev.handoff.status.client.ClusterClient;
import dev.handoff.status.client.ClusterClientException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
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
    description = "Keeps an address alive: when its holder fails, the address moves.",
    mixinStandardHelpOptions = true,
    versionProvider = Handoff.Version.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Start here: handoff lab",
      "Exit codes: 0 done, 1 it did not come about, 2 bad input, 3 refused or out of reach."
    })
public final class Handoff {

  private static final String CONNECTION = "connection";

  private Handoff() {}

  /** Runs a command and exits with its exit code. */
  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  /** Builds the command tree with this process's environment. */
  static CommandLine commandLine() {
    return commandLine(System.getenv());
  }

  /** Builds the command tree with the given environment variables. */
  static CommandLine commandLine(Map<String, String> environment) {
    CommandLine line = new CommandLine(new Handoff());
    line.addSubcommand(new LabCommand((url, spec) -> AwsApiServer.of(url, spec, System.getenv())));
    line.addSubcommand(new ValidateCommand());
    line.addSubcommand(new ImportCommand());
    line.addSubcommand(
        new StatusCommand(new TargetOptions(environment), new TerminalOptions(environment)));
    line.addSubcommand(
        new HistoryCommand(new TargetOptions(environment), new TerminalOptions(environment)));
    line.addSubcommand(
        new ExplainCommand(new TargetOptions(environment), new TerminalOptions(environment)));
    line.addSubcommand(new FailcountCommand(new TargetOptions(environment)));
    line.addSubcommand(new DashboardCommand(new TargetOptions(environment)));
    line.addSubcommand(new ReportCommand(new TargetOptions(environment)));
    line.addSubcommand(new DrillCommand(new TargetOptions(environment)));
    for (Class<? extends OperatorVerb> verb : OperatorVerbs.all()) {
      CommandLine subcommand = new CommandLine(verb);
      subcommand.addMixin(CONNECTION, new TargetOptions(environment));
      line.addSubcommand(subcommand);
    }
    line.addSubcommand(new DoctorCommand(new TargetOptions(environment)));
    line.addSubcommand(new CostCommand());
    line.addSubcommand(new AcceptanceCommand(environment));
    line.addSubcommand(new SimulateCommand());
    line.addSubcommand(new ReplayCommand(new TerminalOptions(environment)));
    line.addSubcommand(new ChaosCommand());
    line.addSubcommand(new BeaconCommand());
    line.addSubcommand(new CompletionCommand(environment));
    line.addSubcommand(new ManCommand());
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
                .description("show this help")
                .build());
  }

  /** Sends operator commands to the controller. Runs all other commands locally. */
  private static int execute(ParseResult parsed) {
    if (!parsed.unmatched().isEmpty()) {
      // Picocli does not report an unknown command when help is requested.
      throw new UnmatchedArgumentException(parsed.commandSpec().commandLine(), parsed.unmatched());
    }
    Integer helpExitCode = CommandLine.executeHelpRequest(parsed);
    if (helpExitCode != null) {
      return helpExitCode;
    }
    if (!parsed.hasSubcommand()) {
      parsed.commandSpec().commandLine().usage(parsed.commandSpec().commandLine().getErr());
      return ExitCode.BAD_INPUT;
    }
    CommandSpec leaf = parsed.subcommand().commandSpec();
    return leaf.userObject() instanceof OperatorVerb verb
        ? send(leaf, verb)
        : new RunLast().execute(parsed);
  }

  private static int send(CommandSpec leaf, OperatorVerb verb) {
    CommandSpec mixin = leaf.mixins().get(CONNECTION);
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
    } catch (InvalidInput | NoController | ClusterClientException e) {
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
      default -> {
        // This is a bug. A bug report needs the stack trace.
        problem.printStackTrace(line.getErr());
        yield ExitCode.UNREACHABLE;
      }
    };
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
