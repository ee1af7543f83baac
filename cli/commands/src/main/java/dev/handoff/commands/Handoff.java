package dev.handoff.commands;

import dev.handoff.commands.apply.SpecCommand;
import dev.handoff.commands.change.VerbRun;
import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.commands.status.ReportCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.help.CommandIndex;
import dev.handoff.ui.help.HelpPage;
import dev.handoff.ui.help.HelpText;
import dev.handoff.ui.operator.OperatorVerb;
import dev.handoff.ui.run.Commands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/** The entry point of the {@code handoff} command, which dispatches to the subcommands. */
@Command(
    name = "handoff",
    description = {
      "Handoff moves a floating IP to a healthy node when its node or service fails.",
      "Run 'handoff COMMAND --help' for the details of a command."
    },
    versionProvider = Handoff.Version.class,
    footer = "handoff lab")
public final class Handoff implements CommandIndex {

  private static final HelpPage.Item HELP = new HelpPage.Item("-h, --help", "Show this help.");
  private static final HelpPage.Item VERSION =
      new HelpPage.Item("-V, --version", "Show the version.");

  private final Subcommands subcommands;

  private Handoff(Subcommands subcommands) {
    this.subcommands = subcommands;
  }

  /** Runs a command and exits with its exit code. */
  public static void main(String[] args) {
    runAndExit(new Subcommands(System.getenv()), args);
  }

  /** Runs the subcommand that the arguments select, and exits with its exit code. */
  public static void runAndExit(Subcommands subcommands, String[] args) {
    if (args.length == 1 && List.of("-h", "--help").contains(args[0])) {
      System.out.print(HelpText.of(new Handoff(subcommands).topLevelHelp()));
      Commands.exit(ExitCode.DONE);
    } else {
      String[] words = List.of(args).equals(List.of("version")) ? new String[] {"--version"} : args;
      Commands.runAndExit(() -> commandLineFor(subcommands, words), words);
    }
  }

  @Override
  public List<HelpPage.Section> commandGroups() {
    return subcommands.groups().stream().map(Handoff::toHelpSection).toList();
  }

  /**
   * Returns the top-level help page. No parser is built for this page, because building one is
   * slow.
   */
  HelpPage topLevelHelp() {
    Command command = Handoff.class.getAnnotation(Command.class);
    List<HelpPage.Section> sections = new ArrayList<>(commandGroups());
    sections.add(new HelpPage.Section("Options", List.of(HELP, VERSION)));
    sections.add(HelpPage.EXIT_CODES);
    return new HelpPage(
        "handoff COMMAND [OPTIONS]",
        List.of(command.description()),
        sections,
        List.of(command.footer()));
  }

  private static HelpPage.Section toHelpSection(Subcommands.Group group) {
    return new HelpPage.Section(
        group.heading(),
        group.entries().stream()
            .map(entry -> new HelpPage.Item(entry.name(), entry.summary()))
            .toList());
  }

  /** Builds the command tree with the given environment variables. */
  static CommandLine commandLine(Map<String, String> environment) {
    return commandLine(new Subcommands(environment));
  }

  /** Builds the command tree with all of the given subcommands. */
  public static CommandLine commandLine(Subcommands subcommands) {
    return buildCommandTree(subcommands, subcommands.all());
  }

  /**
   * Builds a command tree with only the subcommands that the arguments need. This is much faster
   * than building the whole tree.
   */
  public static CommandLine commandLineFor(Subcommands subcommands, String... args) {
    return buildCommandTree(subcommands, subcommands.neededFor(List.of(args)));
  }

  private static CommandLine buildCommandTree(
      Subcommands subcommands, List<Subcommands.Entry> entries) {
    Handoff root = new Handoff(subcommands);
    CommandLine line = new CommandLine(root);
    Commands.addHelp(line);
    line.getCommandSpec()
        .addOption(
            CommandLine.Model.OptionSpec.builder("-V", "--version")
                .versionHelp(true)
                .description(VERSION.text())
                .build());
    entries.forEach(entry -> line.addSubcommand(entry.factory().get()));
    return Commands.configure(line, root::executeSubcommand);
  }

  /** Sends operator commands to the controller. Runs all other commands locally. */
  private int executeSubcommand(ParseResult parsed) {
    CommandSpec subcommand = parsed.subcommand().commandSpec();
    for (CommandSpec mixin : subcommand.mixins().values()) {
      if (mixin.userObject() instanceof TargetOptions connection) {
        completeSuggestedCommands(parsed, connection);
      }
    }
    return subcommand.userObject() instanceof OperatorVerb verb
        ? sendToController(subcommand, verb)
        : new RunLast().execute(parsed);
  }

  /**
   * Filters the subcommand's messages. JSON, a spec and a report are data, and stay as they are.
   */
  private static void completeSuggestedCommands(ParseResult parsed, TargetOptions connection) {
    CommandLine root = parsed.commandSpec().commandLine();
    CommandLine subcommand = parsed.subcommand().commandSpec().commandLine();
    Object command = subcommand.getCommand();
    boolean printsData =
        parsed.subcommand().hasMatchedOption("--json")
            || command instanceof SpecCommand
            || command instanceof ReportCommand;
    subcommand.setOut(
        printsData ? root.getOut() : CompletingWriter.wrap(root.getOut(), connection));
    subcommand.setErr(CompletingWriter.wrap(root.getErr(), connection));
  }

  private int sendToController(CommandSpec subcommand, OperatorVerb verb) {
    CommandSpec mixin = subcommand.mixins().get(Subcommands.CONNECTION);
    if (mixin == null || !(mixin.userObject() instanceof TargetOptions connection)) {
      throw new IllegalStateException(subcommand.name() + " was added without a connection");
    }
    try {
      return new VerbRun(verb, connection, subcommand.commandLine(), subcommands.time()).run();
    } catch (InvalidInputException
        | NoControllerException
        | ClusterClientException
        | RuntimeException e) {
      return Commands.printError(e, subcommand.commandLine());
    }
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
