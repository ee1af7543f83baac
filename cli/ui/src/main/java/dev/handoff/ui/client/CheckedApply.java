package dev.handoff.ui.client;

import dev.handoff.controller.operation.SizeLimits;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Digest;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.FirstStep;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.ui.client.ClusterClientException.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a spec, waits briefly for the reachable nodes to accept it, and restores the previous
 * spec if they all refuse it. If the spec renames a service, one refusal is enough.
 *
 * <p>For example, a spec may give a server an argument that the nodes' allow lists do not permit.
 * Without the restore, the server would keep running, but no node would start it again after a
 * reboot.
 *
 * @param replies receives the controller's reply to the apply command
 * @param warnings receives warnings, such as a line for each node that has refused or not yet
 *     accepted a spec that stays in effect
 */
public record CheckedApply(
    ClusterClient cluster, Time time, Consumer<String> replies, Consumer<String> warnings) {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private static final String NOT_RESTORED_MESSAGE =
      "The former spec was NOT restored: %s. Services do not fail over to a node that refuses the spec, so apply one that all nodes accept.";

  /**
   * The cluster's record and spec text before the apply, from which the previous spec can be
   * restored.
   */
  private record PreviousState(ClusterRecord record, @Nullable String text) {}

  /**
   * Applies the spec, and waits for the nodes to accept or refuse it. Does not wait if there is no
   * previous spec to restore, or if the command has no spec text.
   *
   * @throws ClusterClientException if the spec is too large, if the controller rejects it, if all
   *     reachable nodes refuse it, or if any reachable node refuses a spec that renames a service
   */
  public void run(OperatorCommand.Apply apply) throws ClusterClientException {
    requireAcceptableSize(apply);
    Optional<PreviousState> previous = readPreviousState();
    replies.accept(send(apply, previous));
    String text = apply.text();
    if (previous.isEmpty() || text == null) {
      return;
    }
    List<String> renamedServices =
        findRenamedServices(previous.get().record().spec(), apply.spec());
    ClusterRecord record;
    try {
      record = awaitNodeResponses(previous.get().record(), renamedServices);
    } catch (ClusterClientException e) {
      // Only warn, because the spec has already been applied. Throwing would make a failed read
      // look like a failed apply.
      warnings.accept("it is not known whether the nodes accept the spec: " + e.getMessage());
      return;
    }
    List<Warning> refusals = specRefusalWarnings(record);
    // Restore the previous spec if all reachable nodes refuse the new spec. If a service was
    // renamed, one refusal is enough: the service is already stopped, and starts only after every
    // node has checked whether it runs there. The owner is not even asked until the backups have
    // accepted.
    if (!refusals.isEmpty()
        && (refusals.size() == record.reachableNodes().size() || !renamedServices.isEmpty())) {
      String reasons = refusals.stream().map(Warning::describe).collect(Collectors.joining("\n"));
      throw new ClusterClientException(
          reasons + "\n" + restorePreviousSpec(previous.get(), record, text), Kind.REFUSED);
    }
    refusals.forEach(refusal -> warnings.accept(refusal.describe()));
    for (String node : nodesYetToRespond(record, List.of())) {
      warnings.accept(node + " has not accepted the spec yet; see 'handoff status'");
    }
  }

  /**
   * Throws if the spec exceeds the {@link SizeLimits}, which the controller does not check. The
   * preview decides, because it exempts the live spec.
   */
  private void requireAcceptableSize(OperatorCommand.Apply apply) throws ClusterClientException {
    if (SizeLimits.describeExceededLimit(apply.spec()).isPresent()) {
      String refusal = cluster.preview(apply).refusal();
      if (refusal != null) {
        throw ClusterClientException.ofRefusedSpec(apply.spec(), refusal);
      }
    }
  }

  /**
   * Sends the spec, and returns the reply. If the reply is lost but the record shows the spec, the
   * apply goes on. A second run could not restore the previous spec, which only this run has read.
   */
  private String send(OperatorCommand.Apply apply, Optional<PreviousState> previous)
      throws ClusterClientException {
    try {
      return cluster.operate(apply);
    } catch (ClusterClientException e) {
      String text = apply.text();
      if (e.kind() == Kind.OUTCOME_UNKNOWN
          && text != null
          && previous.filter(state -> !state.record().isAppliedFrom(text)).isPresent()
          && cluster.record().isAppliedFrom(text)) {
        warnings.accept("the controller's reply was lost: " + e.getMessage());
        return "applied: the cluster has this spec";
      }
      throw e;
    }
  }

  /**
   * Returns the cluster's state before the apply, or empty if there is no spec to restore, for
   * example because the cluster is new, is being destroyed or cannot be read.
   */
  private Optional<PreviousState> readPreviousState() {
    try {
      ClusterRecord record = cluster.record();
      return record.isReplacedByApply() || record.deletion() != null
          ? Optional.empty()
          : Optional.of(
              new PreviousState(
                  record, cluster.specText().filter(record::isAppliedFrom).orElse(null)));
    } catch (ClusterClientException e) {
      if (!e.isRefused()) {
        warnings.accept(
            "the live spec cannot be read, so it is not restored if the nodes refuse the new one");
      }
      return Optional.empty();
    }
  }

  /**
   * Returns the exclusive services that may have been renamed: those that the new spec adds,
   * provided that it also removes an exclusive service.
   */
  private static List<String> findRenamedServices(ClusterSpec before, ClusterSpec after) {
    return FirstStep.addedServices(after, before).isEmpty()
        ? List.of()
        : FirstStep.addedServices(before, after);
  }

  private ClusterRecord awaitNodeResponses(ClusterRecord previous, List<String> renamedServices)
      throws ClusterClientException {
    BeatSpec beat = previous.spec().beat();
    Duration limit = beat.timeout().plus(beat.quietDelay());
    if (!renamedServices.isEmpty()) {
      // Extend the wait, including the groups' stop times, because the nodes receive a renamed
      // service only after they have stopped it under its old name.
      limit =
          previous.spec().groups().stream()
              .map(GroupSpec::stopTime)
              .reduce(limit.multipliedBy(2), Duration::plus);
    }
    return new Polling(time, POLL_INTERVAL, limit)
        .until(
            cluster::record,
            record ->
                record.specNumber() == previous.specNumber()
                    || (nodesYetToRespond(record, nodesRefusingSpec(previous)).isEmpty()
                        && !isServiceReportPending(renamedServices, record)));
  }

  /**
   * Returns whether a reachable node has not yet reported the state of one of the services, and so
   * may still refuse the spec. Returns false once any node has refused.
   */
  private boolean isServiceReportPending(List<String> services, ClusterRecord record)
      throws ClusterClientException {
    return !services.isEmpty()
        && specRefusalWarnings(record).isEmpty()
        && cluster.status().groups().stream()
            .flatMap(group -> group.services().stream())
            .filter(each ->
                services.contains(each.name()) && record.reachableNodes().contains(each.node()))
            .anyMatch(each -> each.state() == ResourceReport.State.UNKNOWN);
  }

  /**
   * Tries to apply the previous spec again, and returns a message for the user with the result and
   * the next step.
   */
  private String restorePreviousSpec(
      PreviousState previous, ClusterRecord refusedRecord, String refusedText) {
    if (previous.record().isAppliedFrom(refusedText)) {
      return NOT_RESTORED_MESSAGE.formatted(
          "this spec was already stored before this command ran, and Handoff keeps no earlier one");
    }
    if (nodesRefusingSpec(previous.record()).containsAll(nodesRefusingSpec(refusedRecord))) {
      return NOT_RESTORED_MESSAGE.formatted("the nodes refused it too");
    }
    ClusterSpec spec = previous.record().appliedSpec().withoutMembers();
    try {
      cluster.operate(
          new OperatorCommand.Apply(
              spec, previous.text(), previous.record().agreed(), Digest.of(refusedText)));
    } catch (ClusterClientException e) {
      return e.kind() == Kind.OUTCOME_UNKNOWN
          ? "It is not known whether the former spec was restored: %s. 'handoff spec' shows the live spec; if it is the refused one, apply one that all nodes accept."
              .formatted(e.getMessage())
          : NOT_RESTORED_MESSAGE.formatted(e.getMessage());
    }
    try {
      // Wait until the nodes have accepted the restored spec. Otherwise, if a pipeline applies
      // another spec immediately, the old refusals would be mistaken for refusals of that spec.
      awaitNodeResponses(refusedRecord, findRenamedServices(refusedRecord.spec(), spec));
    } catch (ClusterClientException e) {
      warnings.accept(
          "it is not known whether the nodes follow the former spec: " + e.getMessage());
    }
    if (spec.nodes().stream().anyMatch(node -> refusedRecord.spec().node(node.name()).isEmpty())
        || spec.groups().stream()
            .anyMatch(group -> refusedRecord.spec().group(group.name()).isEmpty())) {
      warnings.accept(
          "the nodes and groups that the refused spec had removed are back without any standby, move or ban; set those again if you need them");
    }
    return "This spec cannot take effect, so the former spec was restored. Correct the spec, or change the nodes first with 'handoff enroll'.";
  }

  /**
   * Returns the reachable nodes that have neither confirmed the whole spec nor refused it.
   *
   * @param previouslyRefusingNodes the nodes whose refusal is ignored, because it may still refer
   *     to the previous spec
   */
  private static List<String> nodesYetToRespond(
      ClusterRecord record, List<String> previouslyRefusingNodes) {
    return record.reachableNodes().stream()
        .filter(node -> record.wanted() != null || record.node(node).formerPlans() != null)
        .filter(node ->
            previouslyRefusingNodes.contains(node) || !nodesRefusingSpec(record).contains(node))
        .toList();
  }

  private static List<String> nodesRefusingSpec(ClusterRecord record) {
    return specRefusalWarnings(record).stream()
        .flatMap(refusal -> Stream.ofNullable(refusal.node()))
        .toList();
  }

  private static List<Warning> specRefusalWarnings(ClusterRecord record) {
    return record.warnings().stream()
        .map(ActiveWarning::warning)
        .filter(warning ->
            warning.kind() == WarningKind.PLAN_REFUSED
                && record.reachableNodes().contains(warning.node()))
        .toList();
  }
}
