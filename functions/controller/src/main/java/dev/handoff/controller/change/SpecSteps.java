package dev.handoff.controller.change;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.FormerPlans;
import dev.handoff.controller.record.LatestApply;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.PoolMember;
import dev.handoff.controller.record.RuntimeConstraint.Ending;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.FirstStep;
import dev.handoff.events.spec.NodeSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes an accepted spec into the cluster record. Most specs take one step. If {@link
 * DropBeforeAdd} requires two, the record stores the requested spec, and a later evaluation takes
 * the second step. The change therefore completes even if the command has exited.
 */
public final class SpecSteps {
  private final ClusterRecord record;
  private final Instant now;

  public SpecSteps(ClusterRecord record, Instant now) {
    this.record = record;
    this.now = now;
  }

  /**
   * Returns the record with the spec applied. If nodes must first stop a removed service, only the
   * first step is applied, which omits the added services, and the whole spec is stored for {@link
   * #applySecondStepIfReady}.
   *
   * @param caller the caller who applies the spec, or null if unknown
   */
  public ClusterRecord startApply(ClusterSpec spec, @Nullable String caller) {
    if (DropBeforeAdd.nodesThatMustConfirm(record, spec).isEmpty()) {
      return applyInOneStep(spec, caller);
    }
    ClusterRecord first = applyInOneStep(FirstStep.of(record.spec(), spec), caller);
    return first
        .withWanted(spec.withoutMembers())
        .withUnproven(
            first.unproven().withReplacing(NewDefinitions.groupsWithReplacedService(record, spec)));
  }

  /**
   * Returns the record after the second step of a two-step apply, which adds the new services. The
   * result is empty if no second step is pending, or if a node has yet to confirm that the removed
   * services have stopped.
   */
  public Optional<ClusterRecord> applySecondStepIfReady() {
    ClusterSpec spec = record.appliedSpec();
    if (record.wanted() == null || !DropBeforeAdd.nodesThatMustConfirm(record, spec).isEmpty()) {
      return Optional.empty();
    }
    LatestApply apply = record.alerting().latestApply();
    String caller = apply == null ? null : apply.by();
    List<String> changes = new ArrayList<>(SpecChanges.between(record.spec(), spec).summary());
    changes.add(ClusterEvent.SpecApplied.SECOND_STEP);
    return Optional.of(
        applyInOneStep(spec, caller)
            .withEvent(now, new ClusterEvent.SpecApplied(changes, caller, null)));
  }

  /**
   * Returns the record with the whole spec applied, without checking whether nodes must first stop
   * a removed service.
   */
  public ClusterRecord applyInOneStep(ClusterSpec spec, @Nullable String caller) {
    ClusterRecord next =
        record
            .withSpec(spec, record.specNumber() + 1)
            .withEntered(introducingSpecNumbers(spec))
            .withObservations(record.observations().withPermittedRoutes(List.of()))
            .withWanted(null)
            .withEachGroup(group -> PendingInspections.assignmentAfterApply(record, group))
            .withFirstStartSince(now)
            .withNodes(markRetainedNodesUnconfirmed(spec))
            .withMembers(retainedPoolMembers(spec))
            .withUnproven(NewDefinitions.unprovenAfterApply(record, spec, now, caller));
    next = RuntimeConstraints.removeEndedBy(next, Ending.NEW_SPEC, _ -> true);
    next =
        RuntimeConstraints.remove(
            next,
            constraint ->
                spec.group(constraint.group()).isEmpty() || spec.node(constraint.node()).isEmpty());
    return ChangedDefinitions.afterApply(record, DropBeforeAdd.withLostHolders(record, next), now);
  }

  /**
   * Returns, by service name, the number of the spec that added each service of the next spec.
   * Services that have existed since the cluster's first spec are omitted.
   */
  private Map<String, Long> introducingSpecNumbers(ClusterSpec next) {
    Map<String, Long> specNumbers = new TreeMap<>(record.entered());
    specNumbers.keySet().removeIf(service -> !next.hasResource(service));
    next.groups().stream()
        .flatMap(group -> group.services().stream())
        .filter(service -> !record.spec().hasResource(service.name()))
        .forEach(service -> specNumbers.put(service.name(), record.specNumber() + 1));
    return specNumbers;
  }

  private Map<String, PoolMember> retainedPoolMembers(ClusterSpec next) {
    Map<String, PoolMember> kept = new TreeMap<>(record.members());
    kept.entrySet()
        .removeIf(member ->
            member.getValue().stage() != PoolMember.Stage.GONE
                && next.node(member.getKey()).filter(NodeSpec::isPoolMember).isEmpty());
    return kept;
  }

  /**
   * Returns the records of the nodes that remain in the next spec, each marked as not having
   * confirmed that spec yet. The failures of removed services are discarded.
   */
  private Map<String, NodeRecord> markRetainedNodesUnconfirmed(ClusterSpec next) {
    Map<String, NodeRecord> kept = new TreeMap<>(record.nodes());
    kept.keySet().removeIf(name -> next.node(name).isEmpty());
    kept.replaceAll((name, node) -> {
      FormerPlans plans = DropBeforeAdd.previousPlansAfterApply(record, next, name);
      // If the node now has a different machine, mark the node's plan as unknown. The machine may
      // still have orders from an earlier cluster record. The controller must not mistake those
      // orders for a sign that its own record was restored from a backup.
      boolean sameMachine =
          record
              .spec()
              .node(name)
              .map(NodeSpec::instance)
              .equals(next.node(name).map(NodeSpec::instance));
      return node.withOnlyResourcesOf(next)
          .withFormerPlans(sameMachine ? plans : plans.withUnknownPlan());
    });
    return kept;
  }
}
