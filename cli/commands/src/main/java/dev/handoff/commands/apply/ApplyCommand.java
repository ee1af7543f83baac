package dev.handoff.commands.apply;

import dev.handoff.commands.change.CommandText;
import dev.handoff.commands.change.Confirmation;
import dev.handoff.commands.change.TrackedChange;
import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.commands.installation.InstallationClient;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.JsonBuilder;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.client.LabClient;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.CheckedApply;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.operator.OperatorVerbs;
import dev.handoff.ui.text.JsonLine;
import dev.handoff.ui.text.Timestamps;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows what a spec would change, applies it, and waits for its effect. */
@Command(
    name = "apply",
    description = {
      "Create or update a cluster from its spec.",
      "The controller stores the spec (cluster.yaml), and then starts, stops and moves"
          + " resources to match it.",
      "The command asks for confirmation if the change would interrupt a running group, or"
          + " take a newly added address or route from a target outside the cluster. It"
          + " also asks if adding a group would stop a copy of that group's service that is"
          + " already running. In a script, confirm with --yes.",
      "The command waits a few seconds for the nodes to accept a changed spec. If every"
          + " reachable node rejects the spec, the command restores the previous spec and exits"
          + " with 1. It also exits with 1 if a node lacks what a new service needs, such as an"
          + " entry in its allow list. That spec stays, and takes effect when the node is ready."
    },
    footer = {
      "handoff apply cluster.yaml --dry-run --exit-code",
      "handoff apply cluster.yaml --yes --wait"
    })
public final class ApplyCommand extends BaseCommand {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

  @Mixin private final OperatorVerbs.Apply verb = new OperatorVerbs.Apply();
  @Mixin private final TargetOptions connection;

  @Option(
      names = "--exit-code",
      description = "With --dry-run: exit with 4 if the spec differs from the live one.")
  private boolean exitCodeOnDifference;

  @Option(
      names = "--wait",
      description =
          "Wait until all reachable nodes use the new spec and its groups are in service."
              + " On a timeout, the command exits with 1, but the spec stays applied.")
  private boolean waitForRollout;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = OperatorVerbs.DurationWithUnit.class,
      description = "With --wait: how long to wait. Default: 5m.")
  private @Nullable Duration timeout;

  @Option(
      names = "--json",
      description = "Print one line of JSON per step, and never prompt for confirmation.")
  private boolean json;

  private final Time time;

  /** Creates the command, which waits by the given clock. */
  public ApplyCommand(TargetOptions connection, Time time) {
    this.connection = connection;
    this.time = time;
  }

  @Override
  public Integer call()
      throws InvalidInputException, NoControllerException, ClusterClientException {
    checkOptions();
    OperatorCommand.Apply apply = verb.command(Path.of(""));
    ClusterSpec spec = apply.spec();
    verb.warnings().forEach(err()::println);
    try (ClusterClient cluster = connection.openToApply(spec, verb.isDryRun())) {
      if (cluster instanceof InstallationClient installed && verb.placeholders().isEmpty()) {
        runPreflightChecks(installed, spec);
      }
      if (verb.isDryRun()) {
        ApplyPreview preview = previewOrThrow(cluster, spec);
        out().println(formatPreview(cluster, spec, preview));
        return exitCodeOnDifference && !preview.changes().isEmpty()
            ? ExitCode.DIFFERS
            : ExitCode.DONE;
      }
      if (!(cluster instanceof LabClient) && !verb.placeholders().isEmpty()) {
        throw new InvalidInputException(
            String.join("\n", verb.placeholders()) + "\nnothing was changed");
      }
      var advice = new ApplyAdvice(new CommandText(command.commandLine()), spec);
      return new TrackedChange(cluster, time, command.commandLine(), advice)
          .run(tracked -> {
            applyAndCheck(tracked, verb.isConfirmed() ? apply : confirm(tracked, apply));
            // The wait for the rollout retries failed reads by itself, until its own timeout.
            return waitForRollout ? awaitRollout(cluster, spec) : ExitCode.DONE;
          });
    }
  }

  private void applyAndCheck(ClusterClient cluster, OperatorCommand.Apply apply)
      throws ClusterClientException {
    ClusterSpec spec = apply.spec();
    Consumer<String> warnings = warning -> err().println("warning: " + warning);
    NewServices newServices = NewServices.find(cluster, spec);
    new CheckedApply(cluster, time, reply -> printReply(spec, reply), warnings).run(apply);
    newServices.verifyOnNodes(time, warnings);
    if (!verb.isConfirmed()) {
      new FirstStarts(
              cluster, time, json ? null : Confirmation.terminalReader(), json ? err() : out())
          .confirmStoppingCopies(apply)
          .ifPresent(reply -> printReply(spec, reply));
    }
  }

  private void printReply(ClusterSpec spec, String reply) {
    out().println(json ? newJsonLine("applied", spec).with("message", reply) : reply);
  }

  /**
   * Checks the spec against the cloud's network before the spec is applied. Throws if the spec is
   * certainly wrong, and prints a warning for each other finding.
   */
  private void runPreflightChecks(InstallationClient cluster, ClusterSpec spec)
      throws InvalidInputException {
    List<String> faults = new ArrayList<>();
    for (NetworkFinding finding : cluster.preflightFindings(spec)) {
      String culprit = finding.culprit();
      if (culprit == null) {
        err().println("warning: " + finding.problem() + "; " + finding.remedy());
      } else {
        faults.add(verb.problemAt(culprit, finding.problem(), finding.remedy()).toString());
      }
    }
    if (!faults.isEmpty()) {
      throw new InvalidInputException(String.join("\n", faults) + "\nnothing was changed");
    }
  }

  private void checkOptions() {
    if (exitCodeOnDifference && !verb.isDryRun()) {
      throw usageError("--exit-code needs --dry-run");
    }
    if (waitForRollout && verb.isDryRun()) {
      throw usageError("a dry run changes nothing, so there is nothing to --wait for");
    }
    if (timeout != null && !waitForRollout) {
      throw usageError("--timeout needs --wait");
    }
  }

  /** Returns a preview of applying the spec, or throws if the controller would refuse the spec. */
  private static ApplyPreview previewOrThrow(ClusterClient cluster, ClusterSpec spec)
      throws ClusterClientException {
    ApplyPreview preview = cluster.preview(OperatorCommand.Apply.ofSpec(spec));
    if (preview.refusal() != null) {
      throw ClusterClientException.ofRefusedSpec(spec, preview.refusal());
    }
    return preview;
  }

  /**
   * Asks for consent if the preview needs it. Returns a command that replaces only the spec with
   * which the preview compared it, so that a change that a colleague applies meanwhile is not
   * undone.
   */
  private OperatorCommand.Apply confirm(ClusterClient cluster, OperatorCommand.Apply apply)
      throws ClusterClientException, InvalidInputException {
    String fingerprint;
    ApplyPreview preview;
    try {
      // In this order, a change between the two reads leads to a refusal instead of going unseen.
      fingerprint = readSpecFingerprint(cluster);
      preview = previewOrThrow(cluster, apply.spec());
    } catch (ClusterClientException e) {
      if (e.kind() != ClusterClientException.Kind.UNREACHABLE) {
        throw e;
      }
      throw new ClusterClientException(
          ("it is not known whether this spec interrupts a group, because the cluster cannot be"
                  + " read (%s); --yes applies it without that check")
              .formatted(e.getMessage()),
          e.kind());
    }
    Confirmation.requireConsent(
        preview,
        cluster.describeTarget(),
        () -> formatPreview(cluster, apply.spec(), preview),
        json ? null : Confirmation.terminalReader(),
        out());
    return apply.withReplaces(fingerprint);
  }

  private static String readSpecFingerprint(ClusterClient cluster) throws ClusterClientException {
    try {
      return cluster.record().specFingerprint();
    } catch (ClusterClientException e) {
      if (e.isRefused()) {
        return OperatorCommand.Apply.NO_SPEC;
      }
      throw e;
    }
  }

  private String formatPreview(ClusterClient cluster, ClusterSpec spec, ApplyPreview preview) {
    Optional<LastApply> lastApply;
    try {
      lastApply = LastApply.find(cluster);
    } catch (ClusterClientException e) {
      err().println("It is not known who applied the live spec: " + e.getMessage());
      lastApply = Optional.empty();
    }
    if (!json) {
      return lastApply.map(apply -> apply.describe() + "\n").orElse("") + preview.describe();
    }
    return newJsonLine("preview", spec)
        .with("differs", !preview.changes().isEmpty())
        .with("interrupts", preview.needsConsent())
        .with("changes", preview.changes())
        .with("effects", preview.effects())
        .withOptional("appliedBy", lastApply.map(LastApply::appliedBy).orElse(null))
        .withOptional(
            "appliedAt", lastApply.map(apply -> Timestamps.iso(apply.appliedAt())).orElse(null))
        .toString();
  }

  private int awaitRollout(ClusterClient cluster, ClusterSpec spec) throws ClusterClientException {
    List<String> pending =
        new Rollout(cluster, time, err())
            .await(spec, Objects.requireNonNullElse(timeout, DEFAULT_TIMEOUT));
    if (json) {
      out()
          .println(
              newJsonLine("waited", spec)
                  .with("inEffect", pending.isEmpty())
                  .with("open", pending));
    } else if (pending.isEmpty()) {
      out().println("the spec is in effect");
    } else {
      err().println("the spec is stored, but not in effect:\n  " + String.join("\n  ", pending));
      err()
          .println("it stays stored, and takes effect when that is resolved; see 'handoff status'");
    }
    return pending.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
  }

  private static JsonBuilder newJsonLine(String event, ClusterSpec spec) {
    return JsonLine.now(event).with("cluster", spec.cluster());
  }
}
