package dev.handoff.controller.serving;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.serving.ServiceStatus.Outage;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Determines from a node's latest heartbeat whether the node is running the services of a group.
 */
record NodeService(
    ClusterRecord record, GroupSpec group, Beat beat, PeerReports peers, Instant now) {

  ServiceStatus determineStatus() {
    ServiceStatus reportedStatus =
        requiredServices()
            // Sort failed services first, because max() returns the first of equally bad statuses.
            // The status then names the failed service, not a service that was stopped as a result.
            .sorted(Comparator.comparing(service -> !hasFailed(service)))
            .map(this::statusOfService)
            .max(Comparator.comparing(ServiceStatus::state))
            .orElse(ServiceStatus.served(node()));
    if (beat.leaving()) {
      return reportedStatus.state() == ServiceStatus.State.NOT_SERVED
          ? ServiceStatus.notServed(node(), node() + " has shut down").withSince(beat.sent())
          : ServiceStatus.unknown(node(), "the beacon of " + node() + " has shut down")
              .withSince(beat.sent());
    }
    if (beat.reportsCutOff()
        && isSubjectToSelfFencing()
        && reportsGroupProgress(Progress.BACKUP)
        && isOrderedToRun()) {
      return ServiceStatus.notServed(
          node(),
          node() + " gets no replies from the store in time, so self-fencing has stopped it");
    }
    String witness = usesPeerLink() ? peers.findFailsafeWitness(node()).orElse(null) : null;
    if (witness != null && reportedStatus.isServed()) {
      // Report "unknown" instead of "served" if the node can reach a peer but not the store. The
      // peer knows that no group has failed on the node, but does not know the state of each
      // service.
      return ServiceStatus.unknown(
              node(),
              "%s cannot reach the store; %s hears it, and it reports no failed group"
                  .formatted(node(), witness))
          .withSince(beat.sent());
    }
    BeatAge age = BeatAge.of(beat, record.node(node()), record.beatTimingOf(node()), now);
    Duration silence = age.reported().minus(beat.quietDelay(record.beatTimingOf(node())));
    boolean mayBeSelfFenced =
        isSubjectToSelfFencing() && silence.compareTo(record.spec().selfFencing().after()) > 0;
    return age.overdue() || mayBeSelfFenced
        ? statusForStaleHeartbeat(age, reportedStatus)
        : reportedStatus;
  }

  private boolean hasFailed(Service service) {
    return beat.resource(service.name())
        .filter(report -> report.state() == ResourceReport.State.FAILED)
        .isPresent();
  }

  private String node() {
    return beat.node();
  }

  /**
   * Returns whether the node uses the peer link and has peers. Peers can postpone the node's
   * self-fencing, so an old heartbeat does not prove that the node has stopped its services.
   */
  private boolean usesPeerLink() {
    return beat.link() != null
        && (record.spec().nodes().size() > 1 || !beat.link().peers().isEmpty());
  }

  private Assignment assignment() {
    return record.group(group.name());
  }

  /**
   * Returns the services that must run for the group to be served. Omits a newly added service that
   * may not start yet, unless no service would remain.
   */
  private Stream<Service> requiredServices() {
    GroupSpec requiredPart = group.withResources(RequiredResources.of(group));
    List<Service> startable =
        requiredPart.withoutResources(assignment().awaitingInspection()).services();
    return (startable.isEmpty() ? requiredPart.services() : startable).stream();
  }

  private boolean isSubjectToSelfFencing() {
    return record.spec().selfFencing().action() != SelfFencing.Action.IGNORE
        && record.spec().needsFencing(group)
        && !record.maintenance()
        && !reportsGroupProgress(Progress.STOP_FAILED)
        && !reportsGroupProgress(Progress.UNMANAGED)
        && requiredServices().anyMatch(group.controlledServices()::contains);
  }

  private ServiceStatus statusForStaleHeartbeat(BeatAge age, ServiceStatus reportedStatus) {
    if (age.reported().isNegative()) {
      return ServiceStatus.unknown(
          node(),
          "the clock of %s is %s ahead, so the age of its heartbeat is not known"
              .formatted(node(), TimeText.formatAge(age.reported().abs())));
    }
    if (reportedStatus.isDown() && !isOrderedToRun()) {
      return reportedStatus;
    }
    SelfFencing selfFencing = record.spec().selfFencing();
    Instant lastHeardAt = now.minus(age.reported());
    String silence = "no heartbeat from " + node() + " for " + TimeText.formatAge(age.reported());
    String rule = "; with self-fencing";
    Duration timeUntilStopped = selfFencing.maxTimeUntilStopped(group.stopTime());
    if (isSubjectToSelfFencing()
        && (usesPeerLink()
            ? peers.isUnreachableWithoutLease(node())
            : age.lowerBound().compareTo(timeUntilStopped) >= 0)) {
      return ServiceStatus.notServed(node(), silence + rule + " it has stopped serving")
          .withSince(usesPeerLink() ? null : lastHeardAt.plus(timeUntilStopped));
    }
    String stops =
        usesPeerLink()
            ? " it serves only while all its peers confirm it over the link"
            : " it stops serving";
    String outlook = isSubjectToSelfFencing() ? rule + stops : "; it may still serve";
    boolean clockMayBeBehind =
        age.reported().minus(age.lowerBound()).compareTo(record.beatTimingOf(node()).timeout()) >= 0
            && !record.node(node()).hasSeen(beat);
    return ServiceStatus.unknown(
            node(), silence + (clockMayBeBehind ? ", or its clock is behind" : outlook))
        .withSince(lastHeardAt)
        .withProbablyDown(!clockMayBeBehind && isProbablyLost());
  }

  /**
   * Returns whether the node is unreachable, or no node is left that could report it. In the second
   * case, the controller notices nothing until its next scheduled run.
   */
  private boolean isProbablyLost() {
    return record.node(node()).presence() == NodeRecord.Presence.UNREACHABLE
        || !peers.hasAnyRecentHeartbeat();
  }

  private ServiceStatus statusOfService(Service service) {
    ResourceReport report = beat.resource(service.name()).orElse(null);
    if (report == null) {
      return buildUnknownStatus("has not been reported by", service);
    }
    return switch (report.state()) {
      case RUNNING -> ServiceStatus.served(node());
      case UNKNOWN -> statusOfUncheckedService(service, report);
      case STARTING -> buildUnknownStatus("is starting on", service).withOutage(Outage.TRANSIENT);
      case STOPPING -> buildUnknownStatus("is stopping on", service).withOutage(Outage.TRANSIENT);
      case STOPPED ->
          mayHaveStarted(service, report)
              ? buildUnknownStatus("is about to start on", service).withOutage(Outage.TRANSIENT)
              : ServiceStatus.notServed(node(), service.name() + " is stopped on " + node());
      case FAILED -> statusOfFailedService(service, report);
    };
  }

  private ServiceStatus statusOfUncheckedService(Service service, ResourceReport report) {
    if (report.neverPassed() != null) {
      return buildUnknownStatus("is unproven on", service);
    }
    // Add the node's own explanation while the group is starting. If the start stays stuck, this
    // reason appears in the alert that pages the operator.
    String why =
        reportsGroupProgress(Progress.STARTING) && report.detail() != null
            ? " (" + report.detail() + ")"
            : "";
    return ServiceStatus.unknown(node(), service.name() + " cannot be checked on " + node() + why);
  }

  private ServiceStatus statusOfFailedService(Service service, ResourceReport report) {
    if (new Eligibility(record, group, beat).isServiceUp(service)) {
      return buildUnknownStatus("fails a monitor with on-fail: ignore on", service);
    }
    if (reportsGroupProgress(Progress.STOP_FAILED)) {
      return buildUnknownStatus("could not be stopped on", service);
    }
    return mayHaveStarted(service, report)
        ? buildUnknownStatus("has failed and is being restarted on", service)
        : ServiceStatus.notServed(node(), service.name() + " has failed on " + node());
  }

  /**
   * Returns whether the node may have started a service since it sent this heartbeat. A service
   * that is due to start can serve clients before the next heartbeat reports it as running.
   */
  private boolean mayHaveStarted(Service service, ResourceReport report) {
    boolean finished =
        beat.group(group.name()).filter(g -> g.epoch() >= assignment().epoch()).isPresent()
            && (reportsGroupProgress(Progress.ACTIVE) || reportsGroupProgress(Progress.FAILED));
    return isOrderedToRun()
        && !finished
        && !record.maintenance()
        && report.onFailAction() == null
        && group.controlledServices().contains(service);
  }

  private boolean isOrderedToRun() {
    return node().equals(assignment().owner())
        && assignment().phase().ordersStart()
        && RequiredResources.servesWithout(group, assignment().inactive());
  }

  private boolean reportsGroupProgress(Progress progress) {
    return beat.group(group.name()).filter(report -> report.progress() == progress).isPresent();
  }

  private ServiceStatus buildUnknownStatus(String statePhrase, Service service) {
    return ServiceStatus.unknown(node(), service.name() + " " + statePhrase + " " + node());
  }
}
