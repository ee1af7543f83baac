package dev.handoff.controller.warning;

import static java.util.stream.Collectors.joining;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.OutsideResult;
import dev.handoff.controller.record.Page;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.record.TakeoverReadiness;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Hold;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The one rule for paging: <em>a group that should be served, and has not been for 50 s, raises
 * {@code group-down}</em>. It asks neither what else was sent nor what the controller is doing
 * about the outage. So the other alerts only explain, and a mistake in them silences nothing.
 */
record Outages(ClusterRecord record, Serving serving, ClusterLiveness liveness) {

  /** Limits how long a rarely run check delays an all-clear. */
  private static final Duration MAX_CHECK_TIME = Duration.ofMinutes(1);

  /** Two runs of the schedule, which tell a dead node from one whose clock is behind. */
  private static final Duration TWO_SCHEDULED_RUNS = Duration.ofSeconds(130);

  /** Returns a condition for each group that is down now. */
  List<Warning> findConditions() {
    return record.appliedSpec().groups().stream()
        .filter(this::shouldBeServed)
        .flatMap(group ->
            findOutageReason(group).stream()
                .map(why ->
                    Warning.of(WarningKind.GROUP_DOWN, group.name(), null, null, why)
                        .withMild(record.awaitsBeacons(group.name()))))
        .toList();
  }

  /** Returns how an operator has removed or stopped a group; empty if it should run. */
  static Optional<String> intentionalStopReason(ClusterRecord record, String groupName) {
    GroupSpec group = record.appliedSpec().group(groupName).orElse(null);
    if (group == null) {
      return Optional.of("the group was removed from the spec");
    }
    if (RequiredResources.isStoppedBySpec(group)
        || (record.spec().stopsAll() && group.isManaged())) {
      return Optional.of("the spec stops the group");
    }
    return isExcludedFromAllNodes(record, group)
        ? Optional.of("operators keep the group off all nodes")
        : Optional.empty();
  }

  /**
   * Returns whether a group is served, and nothing casts doubt on that. Unlike {@link
   * #findConditions}, this also applies in maintenance, and counts a failing outside check before
   * it is confirmed.
   */
  boolean isKnownToBeServed(String groupName) {
    GroupSpec group = record.spec().group(groupName).orElse(null);
    if (group == null
        || record.hold() instanceof Hold.AllUnreachable
        || findOutageReason(group).isPresent()) {
      return false;
    }
    String node = serving.statusIgnoringFallbackRoutes(group).node();
    return node != null && !failsOutsideCheck(group, node);
  }

  /** Returns whether only a disputed outside check keeps a group's page open. */
  boolean isServedButDisputed(String groupName) {
    return hasDisputedCheckAndOpenPage(groupName)
        && record
            .spec()
            .group(groupName)
            .filter(group -> findOutageReason(group).isEmpty())
            .isPresent();
  }

  /**
   * Returns whether the owner has a disputed finding, and a page is open. The finding then no
   * longer counts as an outage. Otherwise one crash would send the group back to the sick node.
   */
  private boolean hasDisputedCheckAndOpenPage(String group) {
    return OutsideResult.disputingNode(record, group).isPresent()
        && Page.find(record, WarningKind.GROUP_DOWN, group).isPresent();
  }

  private boolean failsOutsideCheck(GroupSpec group, String node) {
    TakeoverReadiness readiness = record.node(node).readiness(group.name());
    return readiness.failingSince().isPresent() || readiness.outsideCheckFinding().isPresent();
  }

  /** Returns whether a service that a group requires has failed on its owner in a period. */
  boolean hasFailedBetween(String groupName, Instant after, Instant until) {
    String owner = record.group(groupName).owner();
    return owner != null
        && requiredServices(groupName)
            .flatMap(
                service -> Stream.ofNullable(record.node(owner).failures(service.name()).last()))
            .anyMatch(failed -> failed.isAfter(after) && !failed.isAfter(until));
  }

  /**
   * Returns for how long a new fault of a group can go unnoticed. A group that looks served now is
   * only known to have been served until that long ago.
   */
  Duration failureDetectionTime(String groupName) {
    String owner = record.group(groupName).owner();
    if (owner != null && serving.isHeartbeatOverdue(owner)) {
      return TWO_SCHEDULED_RUNS;
    }
    BeatSpec beat = record.spec().beat();
    Stream<Duration> monitors =
        requiredServices(groupName)
            .flatMap(s -> s.monitors().stream())
            .map(Monitor::maxDetectionTime);
    Stream<Duration> outside =
        record
            .spec()
            .group(groupName)
            .map(GroupSpec::outside)
            .map(OutsideCheck::maxDetectionTime)
            .stream();
    return Stream.concat(monitors, outside)
        .map(time -> beat.timeToReport(Collections.min(List.of(time, MAX_CHECK_TIME))))
        .reduce(timeToDetectLossOfAllNodes(), BinaryOperator.maxBy(Duration::compareTo));
  }

  /** Returns for how long the loss of all nodes can go unnoticed. */
  Duration timeToDetectLossOfAllNodes() {
    boolean hasRecentBeat =
        liveness.byNode().entrySet().stream()
            .anyMatch(node ->
                node.getValue().heartbeatIfReachable().isPresent()
                    && !serving.isHeartbeatOverdue(node.getKey()));
    BeatSpec beat = record.spec().beat();
    return hasRecentBeat ? beat.timeout().plus(beat.quietDelay()) : TWO_SCHEDULED_RUNS;
  }

  private Stream<Service> requiredServices(String groupName) {
    return record.spec().group(groupName).stream()
        .flatMap(group -> group.services().stream().filter(s -> group.requiresResource(s.name())));
  }

  private boolean shouldBeServed(GroupSpec group) {
    return group.isManaged() && !record.maintenance() && !isExcludedFromAllNodes(record, group);
  }

  /**
   * Returns whether operators keep a group off all nodes. A pool that has lost all its members has
   * no node, and no operator has asked for that.
   */
  private static boolean isExcludedFromAllNodes(ClusterRecord record, GroupSpec group) {
    List<NodeSpec> nodes = record.spec().nodes();
    return !nodes.isEmpty()
        && nodes.stream()
            .allMatch(node -> Eligibility.isExcludedBySpecOrOperator(record, group, node.name()));
  }

  private Optional<String> findOutageReason(GroupSpec group) {
    Optional<String> unfinished = record.describeWaitForSecondStep(group.name());
    return unfinished.isPresent() && !RequiredResources.isStoppedBySpec(group)
        ? unfinished
        : record.spec().group(group.name()).flatMap(this::findNotServedReason);
  }

  private Optional<String> findNotServedReason(GroupSpec group) {
    ServiceStatus status = serving.statusIgnoringFallbackRoutes(group);
    Assignment assignment = record.group(group.name());
    if (status.outage() == ServiceStatus.Outage.INTENDED) {
      return Optional.empty();
    }
    // The status overlooks a new service, whose start usually follows within seconds.
    if (status.isServed() || isServedAccordingToOwner(group, status)) {
      return assignment.awaitingInspection().stream()
          .map(service -> service + " has not started, because it may still run on another node")
          .findFirst();
    }
    Stream<String> statusReason = Stream.of(Objects.requireNonNull(status.reason()));
    return Optional.of(
        Stream.concat(statusReason, describeWaitReasons(assignment).stream())
            .collect(joining("; ")));
  }

  /** Says what the group waits for, because the person on call may get no other alert. */
  private static List<String> describeWaitReasons(Assignment assignment) {
    List<String> holders = assignment.otherHolders();
    return switch (assignment.phase()) {
      case Phase.Stopped stopped -> stopped.reasons();
      case Phase.PartiallyActive partial -> partial.reasons();
      case Phase.Waiting waiting -> List.of("it starts after " + waiting.first());
      case Phase.Releasing _, Phase.Moving _ when !holders.isEmpty() ->
          List.of("it waits until " + String.join(", ", holders) + " has stopped it");
      case Phase.Moving _ ->
          List.of("the cloud has not confirmed the move to " + assignment.destination());
      case Phase.Releasing _, Phase.Starting _, Phase.Settled _ -> List.of();
    };
  }

  /**
   * Returns whether a group counts as served although its state is not known. What is not known
   * counts as down, unless a live owner at rest says that it serves. Its clock may be wrong, a
   * check may be unavailable, or only its peers may hear it. Each has its own warning.
   */
  private boolean isServedAccordingToOwner(GroupSpec group, ServiceStatus status) {
    Assignment assignment = record.group(group.name());
    String owner = assignment.owner();
    return status.state() == ServiceStatus.State.UNKNOWN
        && owner != null
        && owner.equals(status.node())
        && (record.node(owner).readiness(group.name()).outsideCheckFinding().isEmpty()
            || hasDisputedCheckAndOpenPage(group.name()))
        && assignment.phase().handoverUnderWay() == null
        && liveness.verdictOf(owner) instanceof LivenessVerdict.Alive alive
        && !record.node(owner).isInDoubt(alive.beat())
        && new Eligibility(record, group, alive.beat()).isServing()
        && alive
            .beat()
            .group(group.name())
            .filter(g -> g.progress() == Progress.ACTIVE)
            .isPresent();
  }
}
