package dev.handoff.controller.selection;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.handover.Holders.ReportedState;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.controller.record.TakeoverReadiness;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Hold;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.PlacementResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code when-all-fail: retry}. Failures ban a node only if the group can go elsewhere.
 * Otherwise placement overlooks them, on the first of these that helps. The record keeps them.
 *
 * <ol>
 *   <li>The nodes on which the failed services pass now, unless the owner's are up too.
 *   <li>The owner, so that the group does not go back and forth.
 *   <li>All nodes.
 *   <li>All nodes, even a backup on which an {@linkplain GroupSpec#externalServicesAfterAddresses
 *       external service after the addresses} fails now.
 * </ol>
 *
 * <p>The target of a probe may fail too, and then a rule bans all nodes alike. So the owner keeps
 * its group against such {@link ProbeBans} if no other node may have it.
 */
final class LastResort {
  private LastResort() {}

  /** Returns the placement problem without the failures that would keep a group from running. */
  static PlacementProblem buildPlacementProblem(
      ClusterRecord record, ClusterLiveness liveness, Instant now) {
    if (!record.spec().keepsTrying()) {
      return PlacementInput.of(record, liveness, now);
    }
    ClusterRecord current = record;
    for (GroupSpec group : record.spec().groups()) {
      // The backends are back, and the last node serves again. The failures of the other node are
      // older, so they expire first. That is no reason to interrupt the group once more.
      if (hasOwnerRecovered(record, group, liveness, now)) {
        current =
            ignoreFailuresOnNodes(
                current, group, ownersOfGroupOrSharedService(record, group, liveness));
      } else if (isOwnerFinishingSlowStart(record, group, liveness)) {
        current = banNodesWithRecentFailedStart(current, group, now);
      }
    }
    for (Optional<ClusterRecord> relaxed = ignoreMoreFailuresIfHelpful(current, liveness, now);
        relaxed.isPresent();
        relaxed = ignoreMoreFailuresIfHelpful(current, liveness, now)) {
      current = relaxed.get();
    }
    return PlacementInput.of(current, liveness, now);
  }

  /**
   * Returns the owner, or the next one once a failover has sent the addresses ahead. A proxy is
   * restarted while they move. If that called the move off, clients would wait for the cloud twice.
   */
  private static @Nullable String ownerOrFailoverTarget(ClusterRecord record, GroupSpec group) {
    Assignment assignment = record.group(group.name());
    Phase.Handover handover = assignment.phase().handoverUnderWay();
    return handover != null && handover.due() == null
        ? assignment.destination()
        : assignment.owner();
  }

  private static boolean hasOwnerRecovered(
      ClusterRecord record, GroupSpec group, ClusterLiveness liveness, Instant now) {
    String owner = ownerOrFailoverTarget(record, group);
    return owner != null
        && liveness
            .heartbeatOf(owner)
            .filter(beat -> new ReportedState(beat, group).progress() == Progress.ACTIVE)
            .isPresent()
        && group.services().stream()
            .map(Service::name)
            .noneMatch(name ->
                record.node(owner).failures(name).isRecent(now)
                    || record.unproven().ranNowhere(name));
  }

  /**
   * Returns whether the services that have failed too often on the owner are units that are
   * starting there, or have just started.
   */
  private static boolean isOwnerFinishingSlowStart(
      ClusterRecord record, GroupSpec group, ClusterLiveness liveness) {
    String owner = ownerOrFailoverTarget(record, group);
    Beat beat = owner == null ? null : liveness.heartbeatOf(owner).orElse(null);
    if (beat == null) {
      return false;
    }
    List<Service> failed = servicesAtFailureThreshold(record, group, beat.node()).toList();
    return !failed.isEmpty()
        && failed.stream().allMatch(service -> service.kind() instanceof ServiceType.Systemd)
        && failed.stream()
            .flatMap(service -> beat.resource(service.name()).stream())
            .allMatch(
                report -> report.state() == State.STARTING || report.state() == State.RUNNING);
  }

  /**
   * Returns the record in which a recent failed start bars its node even if it has expired. If the
   * expiry moved the group, a start that outlasts {@code failure-timeout} would be aborted on each
   * node in turn.
   */
  private static ClusterRecord banNodesWithRecentFailedStart(
      ClusterRecord record, GroupSpec group, Instant now) {
    Duration banDuration =
        group.stopTime().plus(ServiceType.Systemd.MAX_START_TIME).plus(Failures.STABLE_AFTER);
    List<RuntimeConstraint> bans = new ArrayList<>();
    record
        .nodes()
        .forEach((name, node) -> {
          TakeoverReadiness.FailedTakeover failedTakeover =
              node.readiness(group.name()).failedTakeover();
          if (failedTakeover != null
              && now.isBefore(failedTakeover.at().plus(banDuration))
              && servicesAtFailureThreshold(record, group, name).findAny().isEmpty()) {
            bans.add(
                RuntimeConstraint.withoutRequester(
                    group.name(),
                    name,
                    RuntimeConstraint.Kind.START_FAILED,
                    failedTakeover.at().plus(banDuration)));
          }
        });
    return RuntimeConstraints.add(record, bans.stream());
  }

  /** Returns a record that overlooks the failures of one more group, if more can run then. */
  private static Optional<ClusterRecord> ignoreMoreFailuresIfHelpful(
      ClusterRecord record, ClusterLiveness liveness, Instant now) {
    List<GroupSpec> groups = record.spec().groups();
    // All groups look for a pass first, because groups that share a service share its failures.
    Stream<ClusterRecord> onRecoveredNodes =
        groups.stream()
            .filter(group -> mayMoveToRecoveredNode(record, group, liveness))
            .map(group -> ignoreFailuresOnRecoveredNodes(record, group, now));
    Stream<ClusterRecord> onFailingNodes =
        groups.stream()
            .flatMap(group -> {
              ClusterRecord ignoredOnOwners =
                  ignoreFailuresOnNodes(
                      record, group, ownersOfGroupOrSharedService(record, group, liveness));
              ClusterRecord ignoredEverywhere = ignoreFailuresOnNodes(record, group, _ -> true);
              return Stream.of(
                  ignoredOnOwners,
                  ignoredEverywhere,
                  exemptOwnerFromProbeBans(ignoredOnOwners, group, liveness),
                  ignoreExternalServicesOnBackups(ignoredEverywhere, group));
            });
    List<ClusterRecord> candidates =
        Stream.concat(onRecoveredNodes, onFailingNodes)
            .filter(other -> !other.equals(record))
            .toList();
    if (candidates.isEmpty()) {
      return Optional.empty();
    }
    long placedResources = countPlacedResources(record, liveness, now);
    return candidates.stream()
        .filter(other -> countPlacedResources(other, liveness, now) > placedResources)
        .findFirst();
  }

  /**
   * Returns the record in which the external services after a group's addresses count only on its
   * owner. A new group is left as it is, because its first start adopts the node that serves.
   */
  private static ClusterRecord ignoreExternalServicesOnBackups(
      ClusterRecord record, GroupSpec group) {
    List<Service> externalServices = group.externalServicesAfterAddresses();
    if (externalServices.isEmpty() || record.group(group.name()).isNew()) {
      return record;
    }
    GroupSpec changed =
        group.withResources(
            group.resources().stream()
                .map(resource ->
                    resource instanceof Service service && externalServices.contains(service)
                        ? service.withRuns(Service.Runs.ACTIVE)
                        : resource)
                .toList());
    return record.withSpec(
        record.spec().withEachGroup(each -> each.equals(group) ? changed : each));
  }

  private static ClusterRecord exemptOwnerFromProbeBans(
      ClusterRecord record, GroupSpec group, ClusterLiveness liveness) {
    ProbeBans bans = new ProbeBans(record.spec(), group);
    return liveness
        .heartbeatOf(ownerOrFailoverTarget(record, group))
        .filter(bans::mayExclude)
        .map(owner -> record.withSpec(bans.specExemptingNode(owner.node())))
        .orElse(record);
  }

  /**
   * Returns whether a group may leave its owner for a node that passes.
   *
   * <p>A proxy fails under load, and so passes on whichever node is idle. It gets one such move
   * while it fails everywhere. An external service may be a primary that is elected anew at any
   * time, so nothing holds it back.
   */
  private static boolean mayMoveToRecoveredNode(
      ClusterRecord record, GroupSpec group, ClusterLiveness liveness) {
    String owner = ownerOrFailoverTarget(record, group);
    if (owner == null || liveness.heartbeatOf(owner).isEmpty()) {
      return true;
    }
    // The owner's service has died, and the node can neither restart nor check it. Elsewhere a
    // check that cannot be made counts as up, but here the last known result is a failure.
    boolean hasPassedSince =
        servicesAtFailureThreshold(record, group, owner)
            .allMatch(s -> record.node(owner).failures(s.name()).passingSince() != null);
    if (hasPassedSince && areRequiredServicesUp(record, group, owner, liveness)) {
      return false;
    }
    return hasLastResortMoveLeft(record, group, owner);
  }

  /** Returns whether the services that have failed on a node may still cause one such move. */
  static boolean hasLastResortMoveLeft(ClusterRecord record, GroupSpec group, String node) {
    Assignment assignment = record.group(group.name());
    boolean hasAlreadyMoved =
        ActiveWarning.findRaised(record, WarningKind.FAILS_EVERYWHERE, group.name())
            .filter(warning -> assignment.moves().stream().anyMatch(warning.since()::isBefore))
            .isPresent();
    return (!hasAlreadyMoved && !(assignment.hold() instanceof Hold.MoveLimitReached))
        || servicesAtFailureThreshold(record, group, node)
            .allMatch(s -> s.kind() instanceof ServiceType.External);
  }

  /** Returns the record without a group's failures on the nodes where its services pass now. */
  static ClusterRecord ignoreFailuresOnRecoveredNodes(
      ClusterRecord record, GroupSpec group, Instant now) {
    return ignoreFailuresOnNodes(
        record, group, node -> haveFailedServicesRecovered(record, group, node, now));
  }

  /**
   * Returns whether all services that have failed too often on a node pass there now. A stopped
   * service passes nothing, whatever its {@code backup-check} says.
   */
  private static boolean haveFailedServicesRecovered(
      ClusterRecord record, GroupSpec group, String node, Instant now) {
    List<Service> failed = servicesAtFailureThreshold(record, group, node).toList();
    return !failed.isEmpty()
        && failed.stream().allMatch(s -> record.node(node).failures(s.name()).hasRecovered(s, now));
  }

  /**
   * Returns the group's owner, and those of the groups that share a service with it, if it is up
   * there. Both nodes of an active-active pair recover from one outage. If only one of them were
   * overlooked, it would get both addresses.
   */
  private static Predicate<String> ownersOfGroupOrSharedService(
      ClusterRecord record, GroupSpec group, ClusterLiveness liveness) {
    return node ->
        node.equals(ownerOrFailoverTarget(record, group))
            || servicesAtFailureThreshold(record, group, node)
                .flatMap(service -> record.spec().groupsOf(service.name()).stream())
                .anyMatch(other ->
                    node.equals(ownerOrFailoverTarget(record, other))
                        && areRequiredServicesUp(record, other, node, liveness));
  }

  /** Returns whether a node runs all that a group requires. */
  private static boolean areRequiredServicesUp(
      ClusterRecord record, GroupSpec group, String node, ClusterLiveness liveness) {
    return liveness
        .heartbeatOf(node)
        .map(beat -> new Eligibility(record, group, beat))
        .filter(eligibility ->
            group.services().stream()
                .filter(s -> group.requiresResource(s.name()))
                .allMatch(eligibility::isServiceUp))
        .isPresent();
  }

  /**
   * Returns the services whose failures on a node may be overlooked. With {@code critical: false}
   * or an {@code on-fail} action, the spec has asked for the stop.
   */
  private static Stream<Service> servicesAtFailureThreshold(
      ClusterRecord record, GroupSpec group, String node) {
    return group.services().stream()
        .filter(service -> {
          Failures failures = record.node(node).failures(service.name());
          return group.requiresResource(service.name())
              && failures.onFail() == null
              && group.options(service.name()).meta().isAtThreshold(failures.count());
        });
  }

  /** Returns how many resources placement lets run. */
  private static long countPlacedResources(
      ClusterRecord record, ClusterLiveness liveness, Instant now) {
    PlacementResult placed = Placement.place(PlacementInput.of(record, liveness, now));
    return record.spec().groups().stream()
        .flatMap(group -> placed.unit(group.name()).orElseThrow().members().stream())
        .filter(member -> member.node() != null)
        .count();
  }

  private static ClusterRecord ignoreFailuresOnNodes(
      ClusterRecord record, GroupSpec group, Predicate<String> nodeFilter) {
    Map<String, NodeRecord> nodes = new TreeMap<>(record.nodes());
    nodes.replaceAll((name, node) -> {
      Map<String, Failures> remaining = new TreeMap<>(node.failures());
      servicesAtFailureThreshold(record, group, name).map(Service::name).forEach(remaining::remove);
      return nodeFilter.test(name) ? node.withFailures(remaining) : node;
    });
    return RuntimeConstraints.remove(
        record.withNodes(nodes),
        ban ->
            ban.kind() == RuntimeConstraint.Kind.START_FAILED
                && ban.group().equals(group.name())
                && nodeFilter.test(ban.node()));
  }
}
