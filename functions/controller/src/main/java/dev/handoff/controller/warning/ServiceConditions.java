package dev.handoff.controller.warning;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Hold;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Kebab;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;

/** Finds the services that fail, or that a node cannot start, stop or check. */
record ServiceConditions(
    ClusterRecord record, ClusterLiveness liveness, Instant now, Findings findings) {

  /** Checks whether a group is left with an owner that has failed. */
  void checkOwner(GroupSpec group) {
    warnIfStuckOnFailedOwner(group);
    findings.addNotKnown(active ->
        active.warning().kind() == WarningKind.FAILS_EVERYWHERE
            && group.name().equals(active.warning().group())
            && isYetToProveStable(group, Objects.requireNonNull(active.warning().resource())));
  }

  /**
   * Adds the warnings for a group that stays on a bad owner because no other node can take over.
   * Adds {@code owner-unreachable} if the owner is unreachable, and {@code fails-everywhere} if a
   * service has failed there too often. {@code fails-everywhere} lasts until the service is stable,
   * so that a service that crashes after each start is reported only once.
   */
  private void warnIfStuckOnFailedOwner(GroupSpec group) {
    Assignment assignment = record.group(group.name());
    if (assignment.ownerWait() != null) {
      // Another node can take over, and does so when the wait is over.
      return;
    }
    // If the addresses are moving, check their destination. A group is not stuck on a node that
    // it is already leaving.
    String owner = assignment.destination();
    LivenessVerdict verdict = liveness.verdictOf(owner);
    if (owner == null || verdict == null) {
      return;
    }
    // Warn only if every node is known to be either available or offline. If a node's state is
    // still uncertain, the failover may only be waiting for that node's next heartbeat.
    if (verdict instanceof LivenessVerdict.Unreachable
        && group.isManaged()
        && liveness.verdicts().stream()
            .allMatch(other -> other.canTakeGroups() || other.isOffline())) {
      findings.addPresent(Warning.of(WarningKind.OWNER_UNREACHABLE, group.name(), null, owner, ""));
    }
    for (Service service : group.services()) {
      String name = service.name();
      NodeRecord.Failures failures = record.node(owner).failures(name);
      boolean isRunning =
          verdict
              .heartbeatIfReachable()
              .flatMap(b -> b.resource(name))
              .filter(r -> r.state() == State.RUNNING)
              .isPresent();
      if (record.spec().keepsTrying()
          && group.requiresResource(name)
          && !assignment.inactive().contains(name)
          && failures.onFail() == null
          && group.options(name).meta().isAtThreshold(failures.count())
          && (!isRunning || (failures.isRecent(now) && !failures.hasRecovered(service, now)))) {
        String detail =
            "on " + owner + ": " + Objects.requireNonNullElse(failures.detail(), "no reason given");
        findings.addPresent(
            Warning.of(WarningKind.FAILS_EVERYWHERE, group.name(), name, null, detail));
      }
    }
  }

  /**
   * Returns whether a service that has failed everywhere has yet to prove stable. For example, if a
   * fail-count expires and the group moves to another node, the service must first run there for a
   * while.
   */
  private boolean isYetToProveStable(GroupSpec group, String service) {
    if (!group.requiresResource(service)
        || Outages.intentionalStopReason(record, group.name()).isPresent()) {
      return false;
    }
    Assignment assignment = record.group(group.name());
    String owner = assignment.owner();
    boolean recovered =
        owner != null
            && liveness
                .heartbeatOf(owner)
                .flatMap(beat -> beat.resource(service))
                .filter(report -> report.state() == State.RUNNING)
                .isPresent()
            && isServiceStable(group, service, record.node(owner).failures(service), now)
            && assignment.moves().stream()
                .allMatch(move -> now.isAfter(move.plus(NodeRecord.Failures.STABLE_AFTER)));
    return !recovered;
  }

  /**
   * Returns whether a service has run for a minute since its last failure. The age of the failure
   * alone does not show this. For example, if a proxy always fails after 45 s and its restart delay
   * keeps growing, its last failure can be over a minute old although it has never run for a
   * minute.
   */
  private static boolean isServiceStable(
      GroupSpec group, String serviceName, NodeRecord.Failures failures, Instant now) {
    return !failures.isRecent(now)
        && (failures.count() == 0
            || group.services().stream()
                .filter(service -> service.name().equals(serviceName))
                .allMatch(service -> failures.hasRecovered(service, now)));
  }

  /**
   * Returns whether a warning is {@code never-passed}, and its service or monitor has neither
   * passed nor been changed in the spec since. No node reports the failure while the service is
   * starting on the next node.
   */
  boolean isStillUnproven(ActiveWarning active) {
    return active.warning().kind() == WarningKind.NEVER_PASSED
        && record
            .unproven()
            .findEntry(Objects.requireNonNull(active.warning().resource()))
            .filter(entry -> !entry.since().isAfter(active.since()))
            .isPresent();
  }

  void checkHeartbeat(Beat beat) {
    String refusal = beat.beacon().planRefusal();
    if (refusal != null) {
      findings.addPresent(Warning.of(WarningKind.PLAN_REFUSED, null, null, beat.node(), refusal));
    }
    record.spec().groups().forEach(group -> warnIfBackupCannotStop(group, beat));
    for (ResourceReport report : beat.resources()) {
      // If several groups share the service, check it for only one of them, to avoid duplicate
      // warnings. Prefer a group that this node owns.
      record.spec().groupsWithResource(report.resource()).stream()
          .filter(g -> !isOfNoUseOn(g, report.resource(), beat.node()))
          .min(Comparator.comparing(g -> !beat.node().equals(record.group(g.name()).owner())))
          .ifPresent(g -> addServiceWarning(g, beat, report));
    }
  }

  /**
   * Returns whether a group can never need a service on a node. An exclusive service matters even
   * on a forbidden node, because it must not run there.
   */
  private boolean isOfNoUseOn(GroupSpec group, String service, String node) {
    return group.exclusiveServices().stream().noneMatch(each -> each.name().equals(service))
        && !node.equals(record.group(group.name()).owner())
        && Eligibility.isForbiddenBySpec(record, group, node);
  }

  /**
   * Adds {@code cannot-stop} for each service that a node other than the owner has failed to stop.
   * Without fencing and self-fencing, the group has moved all the same. If the failure holds the
   * group instead, that hold has its own alert.
   */
  private void warnIfBackupCannotStop(GroupSpec group, Beat beat) {
    Assignment assignment = record.group(group.name());
    if (beat.node().equals(assignment.owner())
        || new Hold.StopFailed(beat.node()).equals(assignment.hold())) {
      return;
    }
    Progress progress = beat.group(group.name()).map(GroupReport::progress).orElse(Progress.BACKUP);
    for (Service service : group.controlledServices()) {
      ResourceReport report = beat.resource(service.name()).orElse(null);
      if (report == null || report.state() == State.STOPPED) {
        continue;
      }
      String why = Objects.requireNonNullElse(report.detail(), "no reason given");
      var warning =
          Warning.of(WarningKind.CANNOT_STOP, group.name(), service.name(), beat.node(), why);
      if (progress == Progress.STOP_FAILED
          && (report.state() == State.FAILED || report.state() == State.STOPPING)) {
        findings.addPresent(warning);
      } else if (progress == Progress.STOPPING) {
        // Keep the warning open while a restarted beacon tries the stop for the first time.
        findings.addNotKnown(warning);
      }
    }
  }

  private void addServiceWarning(GroupSpec group, Beat beat, ResourceReport report) {
    String node = beat.node();
    String service = report.resource();
    Assignment assignment = record.group(group.name());
    String detail = Objects.requireNonNullElse(report.detail(), Kebab.of(report.state()));
    boolean down = report.state() == State.FAILED || report.state() == State.STOPPED;
    String failure = beat.neverPassedError(service).orElse(null);
    if (failure != null && record.unproven().findEntry(service).isPresent()) {
      // Put the node's name only in the warning's text, so that all nodes share one warning. A typo
      // in the spec then causes one alert instead of one per node.
      findings.addPresent(
          Warning.of(
              WarningKind.NEVER_PASSED,
              group.name(),
              service,
              null,
              "on " + node + ": " + failure));
    } else if (report.state() == State.UNKNOWN) {
      findings.addPresent(
          Warning.of(WarningKind.CHECK_UNAVAILABLE, group.name(), service, node, detail));
    } else if (report.state() == State.RUNNING && report.obstacle() != null) {
      findings.addPresent(
          Warning.of(WarningKind.CANNOT_RESTART, group.name(), service, node, report.obstacle()));
    } else if (report.unchecked() != null
        && report.obstacle() == null
        && !node.equals(assignment.owner())) {
      String why = "its backup-check is skipped: " + report.unchecked();
      findings.addPresent(
          Warning.of(WarningKind.CHECK_UNAVAILABLE, group.name(), service, node, why));
    } else if (!node.equals(assignment.owner())) {
      if (report.obstacle() != null
          && group.requiresResource(service)
          && !Eligibility.isForbiddenBySpec(record, group, node)) {
        findings.addPresent(
            Warning.of(WarningKind.CANNOT_START, group.name(), service, node, report.obstacle()));
      }
    } else if (down
        && assignment.phase().handoverUnderWay() == null
        && !assignment.inactive().contains(service)) {
      whyFailureIsNotHandled(group, report)
          .map(why ->
              Warning.of(
                  WarningKind.FAILURE_NOT_HANDLED,
                  group.name(),
                  service,
                  node,
                  detail + "; " + why))
          .ifPresent(findings::addPresent);
    }
  }

  private Optional<String> whyFailureIsNotHandled(GroupSpec group, ResourceReport report) {
    if (record.maintenance()) {
      return Optional.of("maintenance is on");
    }
    if (!group.options(report.resource()).managed()) {
      return Optional.of("it has managed: false");
    }
    boolean ignored =
        report.state() == State.FAILED
            && group.resource(report.resource()).orElse(null) instanceof Service service
            && !service.monitors().isEmpty()
            && service.monitors().stream().allMatch(m -> m.onFail() == OnFail.IGNORE);
    return ignored ? Optional.of("it has on-fail: ignore") : Optional.empty();
  }
}
