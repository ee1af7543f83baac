package dev.handoff.controller.serving;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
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

/** Judges whether one node runs the services of a group, by its newest beat. */
record NodeService(
    ClusterRecord record, GroupSpec group, Beat beat, PeerReports peers, Instant now) {

  ServiceStatus judge() {
    ServiceStatus reported =
        required()
            // Among equals the first is named, and a failure is why the others are stopped.
            .sorted(Comparator.comparing(service -> !hasFailed(service)))
            .map(this::service)
            .max(Comparator.comparing(ServiceStatus::state))
            .orElse(ServiceStatus.served(node()));
    if (beat.leaving()) {
      return reported.state() == ServiceStatus.State.NOT_SERVED
          ? ServiceStatus.notServed(node(), node() + " has shut down").withSince(beat.sent())
          : ServiceStatus.unknown(node(), "the beacon of " + node() + " has shut down")
              .withSince(beat.sent());
    }
    if (beat.saysCutOff() && selfFences() && has(Progress.BACKUP) && isOrderedToRun()) {
      return ServiceStatus.notServed(
          node(),
          node() + " gets no replies from the store in time, so self-fencing has stopped it");
    }
    String witness = isLinked() ? peers.failsafeWitness(node()).orElse(null) : null;
    if (witness != null && reported.isServed()) {
      // A peer learns of a failed group, but not of the state of each service.
      return ServiceStatus.unknown(
              node(),
              "%s cannot reach the store; %s hears it, and it reports no failed group"
                  .formatted(node(), witness))
          .withSince(beat.sent());
    }
    BeatAge age = BeatAge.of(beat, record.node(node()), record.timingOf(node()), now);
    Duration silence = age.reported().minus(beat.quietDelay(record.timingOf(node())));
    boolean mayBeSelfFenced =
        selfFences() && silence.compareTo(record.spec().selfFencing().after()) > 0;
    return age.overdue() || mayBeSelfFenced ? unheard(age, reported) : reported;
  }

  private boolean hasFailed(Service service) {
    return beat.resource(service.name())
        .filter(report -> report.state() == ResourceReport.State.FAILED)
        .isPresent();
  }

  private String node() {
    return beat.node();
  }

  /** Peers can postpone the self-fencing of such a node, so the age of its beat proves no stop. */
  private boolean isLinked() {
    return beat.link() != null
        && (record.spec().nodes().size() > 1 || !beat.link().peers().isEmpty());
  }

  private Assignment assignment() {
    return record.group(group.name());
  }

  /** A service that was just added to the spec does not count before it may start. */
  private Stream<Service> required() {
    GroupSpec wanted = group.with(RequiredResources.of(group));
    List<Service> planned = wanted.without(assignment().awaitingInspection()).services();
    return (planned.isEmpty() ? wanted.services() : planned).stream();
  }

  private boolean selfFences() {
    return record.spec().selfFencing().action() != SelfFencing.Action.IGNORE
        && !record.maintenance()
        && !has(Progress.STOP_FAILED)
        && !has(Progress.UNMANAGED)
        && required().anyMatch(group.controlledServices()::contains);
  }

  private ServiceStatus unheard(BeatAge age, ServiceStatus reported) {
    if (age.reported().isNegative()) {
      return ServiceStatus.unknown(
          node(),
          "the clock of %s is %s ahead, so the age of its heartbeat is not known"
              .formatted(node(), TimeText.age(age.reported().abs())));
    }
    if (reported.isDown() && !isOrderedToRun()) {
      return reported;
    }
    SelfFencing selfFencing = record.spec().selfFencing();
    Instant heard = now.minus(age.reported());
    String silence = "no heartbeat from " + node() + " for " + TimeText.age(age.reported());
    String rule = "; with self-fencing";
    Duration stopped = selfFencing.stoppedAfter(group.stopTime());
    if (selfFences()
        && (isLinked() ? peers.isReleased(node()) : age.certain().compareTo(stopped) >= 0)) {
      return ServiceStatus.notServed(node(), silence + rule + " it has stopped serving")
          .withSince(isLinked() ? null : heard.plus(stopped));
    }
    String stops =
        isLinked()
            ? " it serves only while all its peers confirm it over the link"
            : " it stops serving";
    String outlook = selfFences() ? rule + stops : "; it may still serve";
    boolean doubtful =
        age.reported().minus(age.certain()).compareTo(record.timingOf(node()).timeout()) >= 0
            && !record.node(node()).hasSeen(beat);
    return ServiceStatus.unknown(
            node(), silence + (doubtful ? ", or its clock is behind" : outlook))
        .withSince(heard);
  }

  private ServiceStatus service(Service service) {
    ResourceReport report = beat.resource(service.name()).orElse(null);
    if (report == null) {
      return unknown("has not been reported by", service);
    }
    return switch (report.state()) {
      case RUNNING -> ServiceStatus.served(node());
      case UNKNOWN -> judgeUnchecked(service, report);
      case STARTING -> unknown("is starting on", service).withOutage(Outage.TRANSIENT);
      case STOPPING -> unknown("is stopping on", service).withOutage(Outage.TRANSIENT);
      case STOPPED ->
          mayHaveStarted(service, report)
              ? unknown("is about to start on", service).withOutage(Outage.TRANSIENT)
              : ServiceStatus.notServed(node(), service.name() + " is stopped on " + node());
      case FAILED -> failed(service, report);
    };
  }

  private ServiceStatus judgeUnchecked(Service service, ResourceReport report) {
    if (report.neverPassed() != null) {
      return unknown("is unproven on", service);
    }
    // A group that stays in this state pages, so the reason includes what the node has said.
    String why =
        has(Progress.STARTING) && report.detail() != null ? " (" + report.detail() + ")" : "";
    return ServiceStatus.unknown(node(), service.name() + " cannot be checked on " + node() + why);
  }

  private ServiceStatus failed(Service service, ResourceReport report) {
    if (new Eligibility(record, group, beat).isUp(service)) {
      return unknown("fails a monitor with on-fail: ignore on", service);
    }
    if (has(Progress.STOP_FAILED)) {
      return unknown("could not be stopped on", service);
    }
    return mayHaveStarted(service, report)
        ? unknown("has failed and is being restarted on", service)
        : ServiceStatus.notServed(node(), service.name() + " has failed on " + node());
  }

  /**
   * Returns whether the node may have started a service since this beat. A service that is due to
   * start can answer before the next beat says so.
   */
  private boolean mayHaveStarted(Service service, ResourceReport report) {
    boolean finished =
        beat.group(group.name()).filter(g -> g.epoch() >= assignment().epoch()).isPresent()
            && (has(Progress.ACTIVE) || has(Progress.FAILED));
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

  private boolean has(Progress progress) {
    return beat.group(group.name()).filter(report -> report.progress() == progress).isPresent();
  }

  private ServiceStatus unknown(String state, Service service) {
    return ServiceStatus.unknown(node(), service.name() + " " + state + " " + node());
  }
}
