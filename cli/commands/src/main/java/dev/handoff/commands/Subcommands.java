package dev.handoff.commands;

import dev.handoff.commands.apply.ApplyCommand;
import dev.handoff.commands.apply.SpecCommand;
import dev.handoff.commands.completion.CompletionCommand;
import dev.handoff.commands.connection.Installations;
import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.UserAccounts;
import dev.handoff.commands.connection.UserInstallations;
import dev.handoff.commands.doctor.DoctorCommand;
import dev.handoff.commands.drill.DrillCommand;
import dev.handoff.commands.enroll.EnrollCommand;
import dev.handoff.commands.init.InitCommand;
import dev.handoff.commands.status.DashboardCommand;
import dev.handoff.commands.status.ExplainCommand;
import dev.handoff.commands.status.FailcountCommand;
import dev.handoff.commands.status.HistoryCommand;
import dev.handoff.commands.status.ReportCommand;
import dev.handoff.commands.status.StatusCommand;
import dev.handoff.commands.validate.ValidateCommand;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.importer.ImportCommand;
import dev.handoff.lab.command.LabCommand;
import dev.handoff.ui.TerminalOptions;
import dev.handoff.ui.help.ManCommand;
import dev.handoff.ui.help.ManualCommand;
import dev.handoff.ui.operator.OperatorVerb;
import dev.handoff.ui.operator.OperatorVerbs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * All subcommands, grouped by task. Each subcommand is built only on demand, because building it
 * uses reflection and loads its classes.
 */
public final class Subcommands {

  /** The name of the mixin that selects the controller for an operator command. */
  static final String CONNECTION = "connection";

  /** The commands under one heading of the help. */
  public record Group(String heading, List<Entry> entries) {}

  /** A command: its annotated class, and how to create it. */
  public record Entry(Class<?> type, Supplier<Object> factory) {
    String name() {
      return type.getAnnotation(Command.class).name();
    }

    String summary() {
      return type.getAnnotation(Command.class).description()[0];
    }

    /**
     * Returns whether this command inspects the other commands, so that all of them must be built.
     */
    boolean needsAllCommands() {
      return type == ManCommand.class || type == CompletionCommand.class;
    }
  }

  private final Map<String, String> environment;
  private final Time time;
  private final Installations installations;
  private final Supplier<Object> labFactory;
  private final List<Entry> extraCommands;

  /** Creates the standard subcommands of {@code handoff}. */
  public Subcommands(Map<String, String> environment) {
    this(environment, new SystemTime(), () -> new LabCommand(), List.of());
  }

  /**
   * Creates the standard subcommands with a custom clock and a custom {@link LabCommand}, and adds
   * extra commands. Tests and the test tools use this constructor.
   */
  public Subcommands(
      Map<String, String> environment,
      Time time,
      Supplier<Object> labFactory,
      List<Entry> extraCommands) {
    this(environment, time, new UserInstallations(environment, time), labFactory, extraCommands);
  }

  /** Creates subcommands that reach installations in the given way, for example in a simulation. */
  Subcommands(
      Map<String, String> environment,
      Time time,
      Installations installations,
      Supplier<Object> labFactory,
      List<Entry> extraCommands) {
    this.time = time;
    this.installations = installations;
    this.environment = environment;
    this.labFactory = labFactory;
    this.extraCommands = extraCommands;
  }

  Time time() {
    return time;
  }

  List<Group> groups() {
    return List.of(
        new Group("Get started", gettingStartedCommands()),
        new Group("Monitor and troubleshoot", monitoringCommands()),
        new Group("Move groups and maintain nodes", operatingCommands()),
        new Group("Change the configuration", configurationCommands()),
        new Group(
            "Other commands",
            Stream.concat(otherCommands().stream(), extraCommands.stream()).toList()));
  }

  /** Returns the subcommands that are needed to run a command line. */
  List<Entry> neededFor(List<String> args) {
    if (List.of("-h", "--help", "-V", "--version").containsAll(args)) {
      return List.of();
    }
    // If the command name is unknown, return all commands, so that the error message can suggest a
    // similar name.
    return all().stream()
        .filter(entry -> entry.name().equals(args.getFirst()) && !entry.needsAllCommands())
        .findFirst()
        .map(List::of)
        .orElseGet(this::all);
  }

  List<Entry> all() {
    return groups().stream().flatMap(group -> group.entries().stream()).toList();
  }

  private List<Entry> gettingStartedCommands() {
    return List.of(
        new Entry(LabCommand.class, labFactory),
        new Entry(InitCommand.class, () -> new InitCommand(new UserAccounts(environment))),
        new Entry(
            EnrollCommand.class,
            () -> new EnrollCommand(new UserAccounts(environment), installations, environment)),
        new Entry(ImportCommand.class, () -> new ImportCommand()));
  }

  private List<Entry> monitoringCommands() {
    return List.of(
        new Entry(
            StatusCommand.class, () -> new StatusCommand(newTargetOptions(), newTerminalOptions())),
        new Entry(
            HistoryCommand.class,
            () -> new HistoryCommand(newTargetOptions(), newTerminalOptions(), time)),
        new Entry(
            ExplainCommand.class,
            () -> new ExplainCommand(newTargetOptions(), newTerminalOptions())),
        new Entry(DoctorCommand.class, () -> new DoctorCommand(newTargetOptions())),
        new Entry(FailcountCommand.class, () -> new FailcountCommand(newTargetOptions())),
        new Entry(DashboardCommand.class, () -> new DashboardCommand(newTargetOptions())),
        new Entry(ReportCommand.class, () -> new ReportCommand(newTargetOptions(), time)));
  }

  private List<Entry> operatingCommands() {
    Stream<Entry> verbs =
        OperatorVerbs.all().stream()
            .filter(type -> type != OperatorVerbs.Apply.class)
            .filter(type -> type != OperatorVerbs.Destroy.class)
            .map(this::createOperatorEntry);
    Entry drill = new Entry(DrillCommand.class, () -> new DrillCommand(newTargetOptions(), time));
    return Stream.concat(verbs, Stream.of(drill)).toList();
  }

  private List<Entry> configurationCommands() {
    return List.of(
        new Entry(SpecCommand.class, () -> new SpecCommand(newTargetOptions())),
        new Entry(ValidateCommand.class, () -> new ValidateCommand()),
        new Entry(ApplyCommand.class, () -> new ApplyCommand(newTargetOptions(), time)),
        createOperatorEntry(OperatorVerbs.Destroy.class));
  }

  private Entry createOperatorEntry(Class<? extends OperatorVerb> type) {
    return new Entry(type, () -> new CommandLine(type).addMixin(CONNECTION, newTargetOptions()));
  }

  private List<Entry> otherCommands() {
    return List.of(
        new Entry(CompletionCommand.class, () -> new CompletionCommand(environment)),
        new Entry(
            ManualCommand.class,
            () -> new ManualCommand(Path.of(System.getProperty("handoff.home", "")))),
        new Entry(ManCommand.class, () -> new ManCommand()));
  }

  private TargetOptions newTargetOptions() {
    return new TargetOptions(environment, installations);
  }

  private TerminalOptions newTerminalOptions() {
    return new TerminalOptions(environment);
  }
}
