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
import dev.handoff.controller.serving.HandoverStep;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.Beat;
import dev.handoff.events.Hold;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Schedule;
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
 * Finds the groups that are down, for the paging rule: <em>a group that should be served, and has
 * not been served for 50 s, raises {@code group-down}</em>. The rule does not depend on other
 * alerts, or on the controller's attempts to end the outage. A bug in another alert therefore
 * cannot prevent the page.
 */
public record Outages(ClusterRecord record, Serving serving, ClusterLiveness liveness) {

  /**
   * The maximum time that an all-clear waits for a health check to detect a new failure. Without
   * this limit, a check with a long interval would delay the all-clear too much.
   */
  private static final Duration MAX_CHECK_TIME = Duration.ofMinutes(1);

  /**
   * Returns a {@code group-down} condition for each group that should be served and is down now.
   */
  List<Warning> findConditions() {
    return record.appliedSpec().groups().stream()
        .filter(group -> shouldBeServed(group) && !awaitsOnlyUnprovenMonitors(group.name()))
        .flatMap(group ->
            findOutageReason(group).stream()
                .map(why ->
                    Warning.of(WarningKind.GROUP_DOWN, group.name(), null, null, why)
                        .withMild(record.awaitsBeacons(group.name()))))
        .toList();
  }

  /**
   * Returns the reason if an operator has removed the group, stopped it or excluded it from all
   * nodes. Returns empty if the group should run.
   */
  public static Optional<String> intentionalStopReason(ClusterRecord record, String groupName) {
    GroupSpec group = record.appliedSpec().group(groupName).orElse(null);
    if (group == null) {
      return Optional.of("the group was removed from the spec");
    }
    if (record.spec().stops(group)) {
      return Optional.of("the spec stops the group");
    }
    return isExcludedFromAllNodes(record, group)
        ? Optional.of("operators keep the group off all nodes")
        : Optional.empty();
  }

  /**
   * Returns whether a group is served with enough certainty for an all-clear. This is stricter than
   * {@link #findConditions}: it also checks a group during maintenance, and returns false for a
   * failing outside check even before the failure is confirmed.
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

  /**
   * Returns whether a group with an open {@code group-down} page appears to be served, apart from a
   * disputed failure of its outside check. A failure is disputed if the only node that reports it
   * has failed the check itself.
   */
  boolean isServedButDisputed(String groupName) {
    return hasDisputedCheckAndOpenPage(groupName)
        && record
            .spec()
            .group(groupName)
            .filter(group -> findOutageReason(group).isEmpty())
            .isPresent();
  }

  /**
   * Returns whether the group has an open {@code group-down} page, and its owner's failure of the
   * outside check is disputed, meaning that only a faulty previous owner reports it.
   *
   * <p>The disputed failure is then no longer treated as an outage. Otherwise {@code group-down}
   * would stay active, and a single service crash would move the group back to the faulty node.
   */
  private boolean hasDisputedCheckAndOpenPage(String group) {
    return OutsideResult.disputingNode(record, group).isPresent()
        && Page.find(record, WarningKind.GROUP_DOWN, group).isPresent();
  }

  private boolean failsOutsideCheck(GroupSpec group, String node) {
    TakeoverReadiness readiness = record.node(node).readiness(group.name());
    return readiness.failingSince().isPresent() || readiness.outsideCheckFinding().isPresent();
  }

  /**
   * Returns whether the latest failure of any required service on the group's owner is later than
   * {@code after} and no later than {@code until}.
   */
  boolean hasFailedBetween(String groupName, Instant after, Instant until) {
    String owner = record.group(groupName).owner();
    return owner != null
        && requiredServices(groupName)
            .flatMap(
                service -> Stream.ofNullable(record.node(owner).failures(service.name()).last()))
            .anyMatch(failed -> failed.isAfter(after) && !failed.isAfter(until));
  }

  /**
   * Returns how long a new failure of a group can go undetected. An all-clear must wait this much
   * longer, because a group that appears to be served may already have failed again.
   */
  Duration failureDetectionTime(String groupName) {
    String owner = record.group(groupName).owner();
    if (owner != null && serving.isHeartbeatOverdue(owner)) {
      return Schedule.TWO_RUNS;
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

  /**
   * Returns how long the controller can take to detect that all nodes are unreachable. It takes two
   * runs to distinguish a dead node from a node whose clock is behind.
   */
  Duration timeToDetectLossOfAllNodes() {
    boolean hasRecentBeat =
        liveness.byNode().entrySet().stream()
            .anyMatch(node ->
                node.getValue().heartbeatIfReachable().isPresent()
                    && !serving.isHeartbeatOverdue(node.getKey()));
    BeatSpec beat = record.spec().beat();
    return hasRecentBeat ? beat.timeout().plus(beat.quietDelay()) : Schedule.TWO_RUNS;
  }

  private Stream<Service> requiredServices(String groupName) {
    return record.spec().group(groupName).stream()
        .flatMap(group -> group.services().stream().filter(s -> group.requiresResource(s.name())));
  }

  private boolean shouldBeServed(GroupSpec group) {
    return group.isManaged() && !record.maintenance() && !isExcludedFromAllNodes(record, group);
  }

  /**
   * Returns whether the owner has the addresses, and its start waits only for monitors that have
   * never passed. If a monitor is mistyped, that wait takes the whole start timeout although
   * clients are served. Returns false if a later service has to wait too, because clients need it.
   */
  private boolean awaitsOnlyUnprovenMonitors(String groupName) {
    GroupSpec group = record.spec().group(groupName).orElse(null);
    Assignment assignment = record.group(groupName);
    if (group == null
        || record.hold() != null
        || !(liveness.verdictOf(assignment.owner()) instanceof LivenessVerdict.Alive(Beat beat, _))
        || !assignment.ordersStart(beat.node(), beat.boot())
        || !assignment.haveAddressesArrived()
        || failsOutsideCheck(group, beat.node())) {
      return false;
    }
    var eligibility = new Eligibility(record, group, beat);
    List<Service> notUp =
        group.withResources(RequiredResources.of(group)).services().stream()
            .filter(service -> !eligibility.isServiceUp(service))
            .toList();
    return !notUp.isEmpty()
        && notUp.stream().allMatch(service -> isWaitingForUnprovenMonitor(service, beat));
  }

  private boolean isWaitingForUnprovenMonitor(Service service, Beat beat) {
    return record.unproven().hasUnprovenMonitor(service.name())
        && beat.resource(service.name())
            .filter(report -> report.state() == ResourceReport.State.STARTING && report.proving())
            .isPresent();
  }

  /**
   * Returns whether every node is excluded from running the group by the spec, a standby or a ban.
   * Returns false if there are no nodes, because a pool that has lost all of its members is a real
   * outage. Also returns false for a new group that the spec allows nowhere, because no other alert
   * reports that mistake.
   */
  private static boolean isExcludedFromAllNodes(ClusterRecord record, GroupSpec group) {
    List<NodeSpec> nodes = record.spec().nodes();
    boolean isNew = record.group(group.name()).epoch() == 0;
    return !nodes.isEmpty()
        && !(isNew
            && nodes.stream().allMatch(n -> Eligibility.isForbiddenBySpec(record, group, n.name())))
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
    // Treat the group as down while a newly added service is not allowed to start, so that the
    // operator is paged if the wait lasts. The group's status does not show this wait, because it
    // usually ends within seconds.
    if (status.isServed() || isServedAccordingToOwner(group, status)) {
      return assignment.awaitingInspection().stream()
          .filter(service -> !group.isOptional(service))
          .map(service -> service + " has not started, because it may still run on another node")
          .findFirst();
    }
    Stream<String> statusReason = Stream.of(Objects.requireNonNull(status.reason()));
    return Optional.of(
        Stream.concat(statusReason, describeWaitReasons(assignment).stream())
            .collect(joining("; ")));
  }

  /**
   * Describes the step or obstacle that the group is waiting for. The {@code group-down} alert
   * includes this text, because the person on call may receive no other alert.
   */
  private static List<String> describeWaitReasons(Assignment assignment) {
    return switch (assignment.phase()) {
      case Phase.Stopped stopped -> stopped.reasons();
      case Phase.PartiallyActive partial -> partial.reasons();
      // The group's status already names the service that has yet to start.
      case Phase.Starting _ -> List.of();
      case Phase _ -> HandoverStep.describe(assignment).stream().toList();
    };
  }

  /**
   * Returns whether a group with an unknown status is treated as served, because its owner is alive
   * and reports that it serves, and no handover is in progress. Any other unknown status is treated
   * as down.
   *
   * <p>For example, the status is unknown if the owner's clock is wrong, if a monitor cannot run,
   * or if only its peers can hear the owner. The last two problems have their own warnings.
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
        && RequiredResources.areReportedStarted(group, alive.beat());
  }
}
