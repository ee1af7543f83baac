package dev.handoff.controller.operation;

import dev.handoff.controller.change.SpecChanges;
import dev.handoff.controller.change.SpecEffects;
import dev.handoff.controller.change.WithheldStart;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The predicted result of applying a spec to the cluster in its current state. The preview runs the
 * same decision and placement code as the controller, but stores nothing.
 *
 * @param refusal why the spec would be refused, or null if it would be accepted
 * @param changes the differences from the current spec, one line each
 * @param effects the stops, starts and moves that the spec would cause, one line each
 * @param interrupts whether a running group or service would be stopped or moved, or an address
 *     would be taken from outside the cluster. It is also true if the preview cannot rule that out
 * @param endsProtection whether fencing or self-fencing would be turned off
 */
public record ApplyPreview(
    @Nullable String refusal,
    List<String> changes,
    List<String> effects,
    boolean interrupts,
    boolean endsProtection) {
  public static final ApplyPreview NO_CHANGES =
      new ApplyPreview(null, List.of(), List.of(), false, false);

  public ApplyPreview {
    changes = List.copyOf(changes);
    effects = List.copyOf(effects);
  }

  /** Returns the preview for a cluster that exists. */
  public static ApplyPreview of(Evidence evidence, ClusterSpec spec) {
    // The live spec is exempt from the limits for new specs, because a record that was restored
    // from a backup resumes only after an apply.
    Optional<String> objection =
        spec.withoutMembers().equals(evidence.record().appliedSpec().withoutMembers())
            ? Admission.refusalReason(OperatorCommand.Apply.ofSpec(spec), evidence.now())
            : Admission.refusalReason(spec, evidence.now());
    if (objection.isPresent()) {
      return ofRefusal(objection.get());
    }

    return switch (Operations.previewApply(evidence, spec)) {
      case OperationResult.Refused(String why) -> ofRefusal(why);
      case OperationResult.Unchanged _ -> NO_CHANGES;
      case OperationResult.Granted _ when evidence.record().isReplacedByApply() ->
          ofNewCluster(spec, List.of(), evidence.now());
      case OperationResult.Granted(ClusterRecord next, _) -> {
        SpecEffects effects = new SpecEffects(evidence, next);
        yield new ApplyPreview(
            null,
            Operations.describeChanges(evidence.record(), next.spec(), SpecChanges::details),
            effects.lines(),
            effects.interruptsService(),
            effects.endsProtection());
      }
    };
  }

  /**
   * Returns the effects of {@code move}, {@code standby} or {@code ban} that need the operator's
   * consent.
   */
  public static ApplyPreview ofCommand(Evidence evidence, OperatorCommand command) {
    if (!(Operations.decide(evidence, command.withConsent(), null)
        instanceof OperationResult.Granted granted)) {
      return NO_CHANGES;
    }
    List<String> risks = new LastServerGuard(evidence, granted.next()).describeOutageRisks(command);
    return new ApplyPreview(null, List.of(), risks, !risks.isEmpty(), false);
  }

  /**
   * Returns the preview for a spec that creates a cluster. The preview cannot show which services
   * already run, because nodes report services only once they have a plan.
   *
   * @param addressLocations where the spec's addresses point now
   */
  public static ApplyPreview ofNewCluster(
      ClusterSpec spec, List<Located> addressLocations, Instant now) {
    return Admission.refusalReason(spec, now)
        .map(ApplyPreview::ofRefusal)
        .orElseGet(() ->
            new ApplyPreview(
                null,
                List.of("cluster " + spec.cluster() + " created"),
                spec.groups().stream()
                    .filter(GroupSpec::isManaged)
                    .map(group ->
                        WithheldStart.describe(spec, group, now)
                            .orElseGet(() -> describeFirstStart(group, addressLocations)))
                    .toList(),
                false,
                false));
  }

  private static String describeFirstStart(GroupSpec group, List<Located> addressLocations) {
    String severalCopiesNote =
        !group.hasExclusiveProgram()
            ? ""
            : "; if several nodes run its programs, it waits until you agree to stop all copies but one";
    return addressLocations.stream()
            .filter(found -> group.addresses().contains(found.address()))
            .flatMap(found ->
                found.place() instanceof Place.AtNode(String node)
                    ? Stream.of(
                        "%2$s has %3$s; if it serves %1$s, it is adopted untouched"
                            .formatted(group.name(), node, found.name()))
                    : Stream.empty())
            .findFirst()
            .orElse(
                group.name()
                    + " starts on the best node; a node that already serves it is adopted untouched")
        + severalCopiesNote;
  }

  /**
   * Returns a copy that names each address that would be taken from outside the cluster.
   *
   * @param added where the {@link AddedAddresses} point now
   */
  public ApplyPreview withTakenAddresses(List<Located> added) {
    List<String> lines = new ArrayList<>(effects);
    boolean takes = false;
    for (Located found : added) {
      String name =
          found.address() instanceof Address.Route route
              ? found.name() + " in " + String.join(", ", route.tables())
              : found.name();
      if (found.place() instanceof Place.Elsewhere(_, String target) && target != null) {
        lines.add("%s is TAKEN from %s, which is outside the cluster".formatted(name, target));
        takes = true;
      } else if (found.place() instanceof Place.Unreadable(String detail)) {
        lines.add("it is not known whether %s is in use: %s".formatted(name, detail));
      }
    }
    return new ApplyPreview(refusal, changes, lines, interrupts || takes, endsProtection);
  }

  private static ApplyPreview ofRefusal(String reason) {
    return new ApplyPreview(reason, List.of(), List.of(), false, false);
  }

  /** Returns whether the operator must agree before the change is made. */
  public boolean needsConsent() {
    return interrupts || endsProtection;
  }

  /** Returns the preview as text for an operator. */
  public String describe() {
    if (refusal != null) {
      return "The spec would be refused: " + refusal;
    }
    if (changes.isEmpty()) {
      return "The spec is already applied.";
    }
    List<String> shown =
        effects.isEmpty() ? List.of("nothing is stopped, started or moved") : effects;
    return "Changes\n  "
        + String.join("\n  ", changes)
        + "\nEffects\n  "
        + String.join("\n  ", shown);
  }
}
