package dev.handoff.controller.warning;

import static java.util.stream.Collectors.joining;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The one rule for paging: <em>a group that should be served, and has not been for 50 s, raises
 * {@code group-down}</em>. It asks neither what else was sent nor what the controller is doing
 * about the outage. So the other alerts only explain, and a mistake in them silences nothing.
 */
record Outages(ClusterRecord record, Serving serving, Map<String, LivenessVerdict> verdicts) {

  /** Returns a condition for each group that is down now. */
  List<Warning> conditions() {
    return record.appliedSpec().groups().stream()
        .filter(this::shouldBeServed)
        .flatMap(group ->
            whyDown(group).stream()
                .map(why ->
                    new Warning(WarningKind.GROUP_DOWN, group.name(), null, null, why)
                        .withMild(record.awaitsBeacons(group.name()))))
        .toList();
  }

  private boolean shouldBeServed(GroupSpec group) {
    return group.isManaged() && !record.maintenance() && !isBarredEverywhere(group);
  }

  /**
   * Returns whether operators keep a group off all nodes. A pool that has lost all its members has
   * no node, and no operator has asked for that.
   */
  private boolean isBarredEverywhere(GroupSpec group) {
    List<NodeSpec> nodes = record.spec().nodes();
    return !nodes.isEmpty()
        && nodes.stream().allMatch(node -> Eligibility.isBarred(record, group, node.name()));
  }

  private Optional<String> whyDown(GroupSpec group) {
    Optional<String> unfinished = record.awaitsSecondStep(group.name());
    return unfinished.isPresent() && !RequiredResources.isStoppedBySpec(group)
        ? unfinished
        : record.spec().group(group.name()).flatMap(this::whyNotServed);
  }

  private Optional<String> whyNotServed(GroupSpec group) {
    ServiceStatus status = serving.withoutFallback(group);
    Assignment assignment = record.group(group.name());
    if (status.outage() == ServiceStatus.Outage.INTENDED) {
      return Optional.empty();
    }
    // The status overlooks a new service, whose start usually follows within seconds.
    if (status.isServed() || isVouchedFor(group, status)) {
      return assignment.awaitingInspection().stream()
          .map(service -> service + " has not started, because it may still run on another node")
          .findFirst();
    }
    Stream<String> seen = Stream.of(Objects.requireNonNull(status.reason()));
    return Optional.of(Stream.concat(seen, awaited(assignment).stream()).collect(joining("; ")));
  }

  /** Says what the group waits for, because the person on call may get no other alert. */
  private static List<String> awaited(Assignment group) {
    List<String> holders = group.otherHolders();
    return switch (group.phase()) {
      case Phase.Stopped stopped -> stopped.reasons();
      case Phase.PartiallyActive partial -> partial.reasons();
      case Phase.Waiting waiting -> List.of("it starts after " + waiting.first());
      case Phase.Releasing _, Phase.Moving _ when !holders.isEmpty() ->
          List.of("it waits until " + String.join(", ", holders) + " has stopped it");
      case Phase.Moving _ ->
          List.of("the cloud has not confirmed the move to " + group.destination());
      case Phase.Releasing _, Phase.Starting _, Phase.Settled _ -> List.of();
    };
  }

  /**
   * Returns whether a group counts as served although its state is not known. What is not known
   * counts as down, unless a live owner at rest says that it serves. Its clock may be wrong, a
   * check may be unavailable, or only its peers may hear it. Each has its own warning.
   */
  private boolean isVouchedFor(GroupSpec group, ServiceStatus status) {
    Assignment assignment = record.group(group.name());
    String owner = assignment.owner();
    return status.state() == ServiceStatus.State.UNKNOWN
        && owner != null
        && owner.equals(status.node())
        && assignment.phase().handoverUnderWay() == null
        && verdicts.get(owner) instanceof LivenessVerdict.Alive alive
        && !record.node(owner).isInDoubt(alive.beat())
        && new Eligibility(record, group, alive.beat()).serves()
        && alive
            .beat()
            .group(group.name())
            .filter(g -> g.progress() == Progress.ACTIVE)
            .isPresent();
  }
}
