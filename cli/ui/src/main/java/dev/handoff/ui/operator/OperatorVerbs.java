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

  /** Returns all verbs in help order. */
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

  /** What the lab's prompt and the command line share of {@code apply}. */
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
            "Agree that a served group may be interrupted, and that a new group's program is stopped on all nodes but one.")
    private boolean yes;

    private String text = "";
    private List<String> warnings = List.of();
    private List<String> placeholders = List.of();

    @Override
    public OperatorCommand.Apply command(Path directory) throws InvalidInputException {
      return switch (SpecReader.read(directory.resolve(file))) {
        case SpecResult.Valid valid -> {
          warnings = valid.warnings();
          placeholders = Placeholders.in(directory.resolve(file), valid.spec());
          text = Objects.requireNonNullElse(valid.text(), "");
          var apply = new OperatorCommand.Apply(valid.spec(), valid.text());
          yield yes ? apply.withAllAgreed() : apply;
        }
        case SpecResult.Invalid invalid -> throw new InvalidInputException(invalid.toString());
      };
    }

    @Override
    public boolean isDryRun() {
      return dryRun;
    }

    /** Whether the operator has said that no question is to be asked. */
    public boolean isConfirmed() {
      return yes;
    }

    /** Returns a warning for each likely mistake in the file that {@link #command} has read. */
    public List<String> warnings() {
      return warnings;
    }

    /**
     * Returns a problem at the place of an ID or an address in the file that {@link #command} has
     * read.
     */
    public SpecProblem problemAt(String word, String what, String remedy) {
      return Placeholders.at(file, text.lines().toList(), word, what, remedy);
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
        "The group prefers that node until the move expires or you run 'handoff clear'."
            + " It can still fail over. The command waits until the new owner has served for 10 s and has passed the outside-check. If the new owner fails before that, the move is rolled back, and the command fails."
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

    @Override
    public OperatorCommand command(Path directory) {
      return new OperatorCommand.Move(group, node, lifetime);
    }
  }

  @Command(
      name = "ban",
      description = {
        "Keep a group off a node.",
        "If no other node can run the group, the command asks first. The ban lasts until it"
            + " expires or you run 'handoff clear'. The command waits like 'handoff move', and fails if the new owner does, but the group does not return to a banned node."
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

    @Option(names = "--yes", description = "Agree that a served group may be left nowhere to run.")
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
        description = "Remove only those for this node.")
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
        "Move everything off a node and keep it empty.",
        "Use this before you patch or reboot the node. 'handoff online' ends the standby. If a served group would have nowhere to run, the command asks first. It succeeds only when each new owner has served for 10 s and has passed the outside-check. If one fails before that, the group goes to another node or comes back. If it comes back, the command fails, and the standby is withdrawn. During maintenance nothing moves: for a node that has a group the command asks first and then fails, and the standby takes effect when the maintenance ends."
      },
      footer = "handoff standby node-a")
  static final class Standby implements OperatorVerb {
    @Parameters(paramLabel = "NODE", description = "The node to empty.")
    private String node = "";

    @Option(names = "--yes", description = "Agree that a served group may be left nowhere to run.")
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
        "With --wait, the command ends when the node could take over each group that it may have, and has stayed so for at least 10 s. After the timeout it fails and says why, and the node stays online."
      },
      footer = "handoff online node-a --wait")
  static final class Online implements OperatorVerb {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

    @Parameters(paramLabel = "NODE", description = "The node that is on standby.")
    private String node = "";

    @Option(names = "--wait", description = "Wait until the node could take over.")
    private boolean waits;

    @Option(
        names = "--timeout",
        paramLabel = "DURATION",
        converter = DurationWithUnit.class,
        description = "With --wait: how long to wait. Default: 5m.")
    private @Nullable Duration timeout;

    @Override
    public Optional<Duration> readyWithin() {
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
        "During maintenance the controller reports failures, but does not start, stop or"
            + " move anything. Maintenance ends when its lifetime expires."
      },
      footer = "handoff maintenance on --lifetime 4h")
  static final class Maintenance extends Expiring {
    @Parameters(paramLabel = "on|off", description = "Start or end the maintenance.")
    private Switch wanted = Switch.on;

    @Override
    public OperatorCommand command(Path directory) {
      return new OperatorCommand.Maintenance(wanted == Switch.on, lifetime);
    }
  }

  /** A command whose effect expires. */
  abstract static class Expiring implements OperatorVerb {
    @Option(
        names = "--lifetime",
        paramLabel = "DURATION",
        converter = LifetimeWithUnit.class,
        description = "How long it lasts: a duration such as 30m, or forever. Default: 1h.")
    @Nullable Lifetime lifetime;
  }

  /** Lower case, as typed. */
  enum Switch {
    on,
    off
  }

  @Command(
      name = "destroy",
      description = {
        "Remove a cluster from the controller.",
        "Until the removal has finished, 'handoff apply' cancels it."
      },
      footer = "handoff destroy --addresses keep --yes")
  static final class Destroy implements OperatorVerb {
    @Option(
        names = "--addresses",
        paramLabel = "keep|release|NODE",
        description =
            "With keep, services and addresses stay as they are. With release, the groups"
                + " stop and their addresses are detached. With the name of a node, all groups move"
                + " there first. Default: keep.")
    private String addresses = "keep";

    @Option(
        names = "--yes",
        description = "Confirm the removal. Without this option nothing is removed.")
    private boolean yes;

    @Override
    public OperatorCommand command(Path directory) throws InvalidInputException {
      DeletionPolicy policy =
          switch (addresses) {
            case "keep" -> new DeletionPolicy.Keep();
            case "release" -> new DeletionPolicy.Release();
            default -> new DeletionPolicy.MoveTo(addresses);
          };
      if (!yes) {
        throw new InvalidInputException(
            "destroy deletes the cluster (%s); add --yes to do it".formatted(policy.describe()));
      }
      return new OperatorCommand.Destroy(policy);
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
