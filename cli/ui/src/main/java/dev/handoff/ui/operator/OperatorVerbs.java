package dev.handoff.ui.operator;

import dev.handoff.config.SpecProblem;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.text.Durations;
import dev.handoff.ui.InvalidInputException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The operator commands, one class each. */
public final class OperatorVerbs {

  private OperatorVerbs() {}

  /** Returns the classes of all operator commands, in the order in which the help lists them. */
  public static List<Class<? extends OperatorVerb>> all() {
    return List.of(
        Apply.class,
        Move.class,
        Ban.class,
        Clear.class,
        Cleanup.class,
        Standby.class,
        Online.class,
        Maintenance.class,
        Destroy.class);
  }

  /** The options and parsing of {@code apply} that the lab's prompt and the command line share. */
  @Command(name = "apply", description = "Create or update a cluster from its spec.")
  public static final class Apply implements OperatorVerb {
    @Parameters(paramLabel = "FILE", description = "The cluster spec.")
    private Path file = Path.of("");

    @Option(
        names = "--dry-run",
        description =
            "Show what would change, and what would be stopped, started or moved. Change nothing.")
    private boolean dryRun;

    @Option(
        names = "--yes",
        description =
            "Do not ask for confirmation. This allows the change to interrupt running"
                + " groups, to take addresses from outside the cluster,"
                + " and to stop a new group's service on all nodes but one.")
    private boolean yes;

    private String text = "";
    private List<String> warnings = List.of();
    private List<String> placeholders = List.of();

    @Override
    public OperatorCommand.Apply command(Path directory) throws InvalidInputException {
      Path path = directory.resolve(file);
      return switch (SpecAcceptance.checkFile(SpecReader.read(path))) {
        case SpecResult.Valid valid when !valid.openChoices().isEmpty() ->
            throw new InvalidInputException(valid.describeOpenChoices());
        case SpecResult.Valid valid -> {
          warnings = valid.warnings();
          placeholders = Placeholders.findIn(path, valid);
          text = Objects.requireNonNullElse(valid.text(), "");
          var apply = OperatorCommand.Apply.ofFile(valid.spec(), valid.text());
          yield yes ? apply.withAllAgreed() : apply;
        }
        case SpecResult.Invalid invalid -> throw new InvalidInputException(invalid.toString());
      };
    }

    @Override
    public boolean isDryRun() {
      return dryRun;
    }

    /** Returns whether the operator passed {@code --yes} to skip the confirmation. */
    public boolean isConfirmed() {
      return yes;
    }

    /** Returns a warning for each likely mistake in the file that {@link #command} has read. */
    public List<String> warnings() {
      return warnings;
    }

    /**
     * Creates a problem report that points to the line and column of a word, such as an ID or an
     * address, in the spec file that {@link #command} has read.
     */
    public SpecProblem problemAt(String word, String description, String remedy) {
      return Placeholders.problemAt(file, text.lines().toList(), word, description, remedy);
    }

    /** Returns a message for each placeholder in the file that {@link #command} has read. */
    public List<String> placeholders() {
      return placeholders;
    }
  }

  @Command(
      name = "move",
      description = {
        "Move a group to another node.",
        "A group is a set of addresses and services that move together. After the move,"
            + " the group prefers the target node until the move expires or you run 'handoff"
            + " clear'. The group can still fail over during that time. If the move would stop"
            + " another group, such as a colocated one that cannot follow, the command asks for"
            + " confirmation.",
        "The command waits until the target node has served the group for 10 seconds and"
            + " has passed the outside-check, if the spec defines one. If the group fails on the"
            + " target node before then, the move is rolled back and the command fails."
      },
      footer = "handoff move web node-b --lifetime 30m")
  static final class Move extends Expiring {
    @Parameters(
        index = "0",
        paramLabel = "GROUP",
        description = "A group, or one of its resources.")
    private String group = "";

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NODE",
        description = "The target node. Default: the best other node.")
    private @Nullable String node;

    @Option(
        names = "--yes",
        description = "Do not ask for confirmation, even if the move stops another group.")
    private boolean yes;

    @Override
    public OperatorCommand command(Path directory) {
      return new OperatorCommand.Move(group, node, lifetime, null, yes);
    }
  }

  @Command(
      name = "ban",
      description = {
        "Keep a group off a node.",
        "The ban lasts until it expires or you run 'handoff clear'. If no other node can"
            + " run the group, the command asks for confirmation.",
        "If the group has to move, the command waits for the result, as 'handoff move'"
            + " does. If the group fails on its new node, the command fails too. There is no"
            + " rollback, because a group does not return to a banned node."
      },
      footer = "handoff ban web node-a --lifetime 2h")
  static final class Ban extends Expiring {
    @Parameters(
        index = "0",
        paramLabel = "GROUP",
        description = "A group, or one of its resources.")
    private String group = "";

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NODE",
        description = "The node to ban. Default: the node that runs the group.")
    private @Nullable String node;

    @Option(
        names = "--yes",
        description =
            "Do not ask for confirmation, even if a group will stop because no other node can"
                + " run it.")
    private boolean yes;

    @Override
    public OperatorCommand command(Path directory) {
      return new OperatorCommand.Ban(group, node, lifetime, yes);
    }
  }

  @Command(
      name = "clear",
      description = "Remove the moves and bans of a group.",
      footer = "handoff clear web")
  static final class Clear implements OperatorVerb {
    @Parameters(
        index = "0",
        paramLabel = "GROUP",
        description = "A group, or one of its resources.")
    private String group = "";

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NODE",
        description = "Remove only the moves and bans that name this node.")
    private @Nullable String node;

    @Override
    public OperatorCommand command(Path directory) {
      return new OperatorCommand.Clear(group, node);
    }
  }

  @Command(
      name = "cleanup",
      description = "Reset failure counts so that a node can serve again.",
      footer = "handoff cleanup web node-a")
  static final class Cleanup implements OperatorVerb {
    @Parameters(index = "0", paramLabel = "GROUP", description = "A group, or a single resource.")
    private String target = "";

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NODE",
        description = "Reset only the counts on this node.")
    private @Nullable String node;

    @Override
    public OperatorCommand command(Path directory) {
      return new OperatorCommand.Cleanup(target, node);
    }
  }

  @Command(
      name = "standby",
      description = {
        "Drain a node: move all groups off it and keep them off.",
        "Put a node on standby before you patch or reboot it, and run 'handoff online'"
            + " afterwards. If no other node can take over a running group, the command asks for"
            + " confirmation.",
        "The command succeeds when each group has run on its new node for 10 seconds and"
            + " has passed the outside-check, if the spec defines one. A group that fails before"
            + " then moves to another node, or returns to the original node. If a group returns,"
            + " the standby is cancelled and the command fails.",
        "Groups do not move while the cluster is in maintenance mode. In that mode, if the"
            + " node runs a group, the command asks for confirmation and then fails because the"
            + " node is not drained. The standby is still recorded, and takes effect when"
            + " maintenance ends."
      },
      footer = "handoff standby node-a")
  static final class Standby implements OperatorVerb {
    @Parameters(paramLabel = "NODE", description = "The node to drain.")
    private String node = "";

    @Option(
        names = "--yes",
        description =
            "Do not ask for confirmation, even if a group will stop because no other node can"
                + " run it.")
    private boolean yes;

    @Override
    public OperatorCommand command(Path directory) {
      return new OperatorCommand.Standby(node, yes);
    }
  }

  @Command(
      name = "online",
      description = {
        "Return a node to service after a standby.",
        "With --wait, the command returns once the node has been ready for at least 10"
            + " seconds. A node is ready when it can take over every group that is allowed to run"
            + " on it. On a timeout, the command fails and prints the reason, but the node stays"
            + " online."
      },
      footer = "handoff online node-a --wait")
  static final class Online implements OperatorVerb {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

    @Parameters(paramLabel = "NODE", description = "The node that is on standby.")
    private String node = "";

    @Option(names = "--wait", description = "Wait until the node is ready to take over.")
    private boolean waits;

    @Option(
        names = "--timeout",
        paramLabel = "DURATION",
        converter = DurationWithUnit.class,
        description = "With --wait: how long to wait. Default: 5m.")
    private @Nullable Duration timeout;

    @Override
    public Optional<Duration> readinessTimeout() {
      return waits
          ? Optional.of(Objects.requireNonNullElse(timeout, DEFAULT_TIMEOUT))
          : Optional.empty();
    }

    @Override
    public OperatorCommand command(Path directory) throws InvalidInputException {
      if (timeout != null && !waits) {
        throw new InvalidInputException("--timeout needs --wait");
      }
      return new OperatorCommand.Online(node);
    }
  }

  @Command(
      name = "maintenance",
      description = {
        "Pause or resume all automatic actions.",
        "In maintenance mode, the controller still reports failures, but does not start,"
            + " stop or move anything. Maintenance mode ends when you turn it off, or"
            + " automatically after the time set by --lifetime."
      },
      footer = "handoff maintenance on --lifetime 4h")
  static final class Maintenance extends Expiring {
    @Parameters(paramLabel = "on|off", description = "Turn maintenance mode on or off.")
    private Switch requestedState = Switch.on;

    @Override
    public OperatorCommand command(Path directory) {
      return new OperatorCommand.Maintenance(requestedState == Switch.on, lifetime);
    }
  }

  /** A command whose effect expires. */
  abstract static class Expiring implements OperatorVerb {
    @Option(
        names = "--lifetime",
        paramLabel = "DURATION",
        converter = LifetimeWithUnit.class,
        description =
            "How long the command stays in effect: a duration such as 30m, or 'forever'."
                + " Default: 1h.")
    @Nullable Lifetime lifetime;
  }

  /** The argument of {@code maintenance}. The constants are in lower case, as users type them. */
  enum Switch {
    on,
    off
  }

  /** Removes a cluster from the controller. */
  @Command(
      name = "destroy",
      description = {
        "Remove a cluster from the controller.",
        "Until the removal has finished, 'handoff apply' cancels it."
      },
      footer = "handoff destroy --addresses keep --yes")
  public static final class Destroy implements OperatorVerb {
    @Option(
        names = "--addresses",
        paramLabel = "keep|release",
        description =
            "With keep, the services keep running and the addresses stay assigned. With release, the"
                + " groups are stopped and their addresses are detached. Default: keep.")
    private String addresses = "keep";

    @Option(
        names = "--yes",
        description = "Confirm the removal. Without this option nothing is removed.")
    private boolean yes;

    @Override
    public OperatorCommand command(Path directory) throws InvalidInputException {
      if (!yes) {
        throw requestConfirmation("the cluster");
      }
      return new OperatorCommand.Destroy(parsePolicy());
    }

    /** Returns whether the operator passed {@code --yes}. */
    public boolean isConfirmed() {
      return yes;
    }

    /**
     * Returns the error that asks for {@code --yes}.
     *
     * @param target the cluster that would be destroyed
     * @throws InvalidInputException if {@code --addresses} is invalid
     */
    public InvalidInputException requestConfirmation(String target) throws InvalidInputException {
      return new InvalidInputException(
          "destroy deletes %s: %s; add --yes to do it".formatted(target, parsePolicy().describe()));
    }

    private DeletionPolicy parsePolicy() throws InvalidInputException {
      return switch (addresses) {
        case "keep" -> new DeletionPolicy.Keep();
        case "release" -> new DeletionPolicy.Release();
        default ->
            throw new InvalidInputException(
                ("--addresses must be keep or release, not '%s'; to leave the addresses on a"
                        + " particular node, first run 'handoff move GROUP NODE' for each group")
                    .formatted(addresses));
      };
    }
  }

  /** Parses a duration with a unit, as in the spec. */
  public static final class DurationWithUnit implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      Duration duration = Durations.parse(text);
      if (duration == null || duration.isZero()) {
        throw new TypeConversionException("'" + text + "' is not " + Durations.ALLOWED);
      }
      return duration;
    }
  }

  /** Parses a duration with a unit, or {@code forever}. */
  public static final class LifetimeWithUnit implements ITypeConverter<Lifetime> {
    @Override
    public Lifetime convert(String text) {
      if (text.equals(Lifetime.FOREVER.toString())) {
        return Lifetime.FOREVER;
      }
      Duration duration = Durations.parse(text);
      if (duration == null) {
        throw new TypeConversionException(
            "'" + text + "' is not " + Durations.ALLOWED + ", nor forever");
      }
      try {
        return Lifetime.of(duration);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(String.valueOf(e.getMessage()));
      }
    }
  }
}
