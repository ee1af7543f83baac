package dev.handoff.commands.apply;

import dev.handoff.controller.adoption.FirstStart;
import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.warning.ProbeConditions;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.ClusterView.ServiceView;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A snapshot of the reachable nodes' reports on {@link NewServices} and probes, as messages for the
 * operator: errors, warnings and pending reports.
 */
final class ServiceFindings {

  private final ClusterRecord record;
  private final ClusterView view;
  private final Set<String> errors = new LinkedHashSet<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> pendingReports = new LinkedHashSet<>();

  /**
   * Classifies the nodes' reports on the new services and on the probes as errors, warnings or
   * still pending.
   *
   * @param services the names of the new services
   * @param probes the probes that are new or changed
   */
  ServiceFindings(
      ClusterRecord record, ClusterView view, Set<String> services, List<Probe> probes) {
    this.record = record;
    this.view = view;
    List<String> nodes = record.reachableNodes();
    for (GroupView groupView : view.groups()) {
      record
          .spec()
          .group(groupView.name())
          .ifPresent(group -> {
            List<ServiceView> reports =
                groupView.services().stream()
                    .filter(
                        report -> services.contains(report.name()) && nodes.contains(report.node()))
                    .toList();
            for (Service service : group.services()) {
              classifyServiceReports(
                  group,
                  service,
                  reports.stream().filter(r -> r.name().equals(service.name())).toList());
            }
          });
    }
    for (NodeView node : view.nodes()) {
      if (nodes.contains(node.name())) {
        probes.forEach(probe -> classifyProbe(probe, node));
      }
    }
  }

  /** Returns the problems that block a group's first start or an added service. */
  Set<String> errors() {
    return errors;
  }

  /**
   * Returns the problems that do not block the spec, such as a backup that cannot start a service.
   */
  Set<String> warnings() {
    return warnings;
  }

  /** Returns one message for each report that a node has yet to send. */
  Set<String> pendingReports() {
    return pendingReports;
  }

  private void classifyProbe(Probe probe, NodeView node) {
    if (!ProbeConditions.expectsProbeValue(record, probe, node.name())) {
      return;
    }
    Optional<Warning> warning =
        findWarning(WarningKind.PLAN_REFUSED, probe.title(), node.name())
            .or(() -> findWarning(WarningKind.CHECK_UNAVAILABLE, probe.title(), node.name()));
    // A node that still follows an earlier plan reports the value of the probe's old definition.
    boolean hasValue =
        node.attributes().containsKey(probe.name())
            && record.node(node.name()).formerPlans() == null;
    if (warning.isPresent()) {
      warnings.add(warning.get().describe());
    } else if (!hasValue) {
      pendingReports.add("%s has not reported on %s yet".formatted(node.name(), probe.title()));
    }
  }

  private void classifyServiceReports(GroupSpec group, Service service, List<ServiceView> reports) {
    boolean failsEverywhere =
        reports.stream()
            .allMatch(report ->
                isGroupForbiddenOnNode(group, report)
                    || findStartFailureReason(report).isPresent());
    for (ServiceView report : reports) {
      Optional<Warning> refusal = findWarning(WarningKind.PLAN_REFUSED, report);
      if (refusal.isPresent()) {
        errors.add(refusal.get().describe());
      } else if (report.state() == State.UNKNOWN
          || record.node(report.node()).formerPlans() != null) {
        classifyUnknownState(group, service, report);
      } else if (!isGroupForbiddenOnNode(group, report)) {
        findStartFailureReason(report)
            .filter(_ -> isStartedByHandoff(group, service))
            .ifPresentOrElse(
                reason -> addFailedStart(group, service, report.node(), reason, failsEverywhere),
                () -> recordPendingStart(group, service, report));
      }
    }
  }

  private void classifyUnknownState(GroupSpec group, Service service, ServiceView report) {
    if (report.detail() == null || record.node(report.node()).formerPlans() != null) {
      pendingReports.add("%s has not reported on %s yet".formatted(report.node(), service.name()));
      return;
    }
    // Use the CHECK_UNAVAILABLE warning to tell a check that could not run from a check that
    // failed. If the warning is absent, the node ran the check, and the service's new definition
    // failed it.
    boolean cannotCheck = findWarning(WarningKind.CHECK_UNAVAILABLE, report).isPresent();
    boolean isAdded = record.unproven().isAdded(service.name());
    boolean cannotWork =
        isStartedByHandoff(group, service) ? cannotCheck || isAdded : cannotCheck && isAdded;
    boolean blocks =
        cannotWork
            && (service.runs() == Service.Runs.ACTIVE || !isGroupForbiddenOnNode(group, report));
    String verb = cannotCheck ? "cannot be checked" : "has not passed";
    (blocks ? errors : warnings)
        .add("%s %s on %s: %s".formatted(service.name(), verb, report.node(), report.detail()));
  }

  private void addFailedStart(
      GroupSpec group, Service service, String node, String reason, boolean failsEverywhere) {
    String problem =
        "%s cannot start on %s: %s%s"
            .formatted(service.name(), node, reason, bindFailureAdvice(group, service));
    if (blocksFirstStart(group, service, node)) {
      errors.add(
          "%s\n  %s waits: %s"
              .formatted(problem, group.name(), FirstStart.adviceForWaitingOn(node)));
    } else if (failsEverywhere || record.unproven().isAdded(service.name())) {
      errors.add(problem);
    } else if (group.isOptional(service.name())) {
      warnings.add(problem);
    } else {
      warnings.add("%s cannot fail over to %s, because %s".formatted(group.name(), node, problem));
    }
  }

  private boolean blocksFirstStart(GroupSpec group, Service service, String node) {
    boolean hasAddress =
        view.addresses().stream()
            .anyMatch(address ->
                node.equals(address.node()) && group.resource(address.name()).isPresent());
    return FirstStart.awaitedServices(group).contains(service)
        && FirstStart.waitsForServicesOn(record, group, node, hasAddress);
  }

  /**
   * Returns advice for a service that runs on all nodes and may be trying to bind to the floating
   * IP, which only the owner has. Returns an empty string if the advice does not apply.
   */
  private static String bindFailureAdvice(GroupSpec group, Service service) {
    return group
        .sharedAddress()
        .filter(_ -> service.runs() == Service.Runs.EVERYWHERE)
        .map(address ->
            """

              If %1$s binds to %2$s, it cannot start on a node that lacks this address. Do one of these:
              - Let it listen on all addresses, or bind to an absent one (in HAProxy, add 'transparent' to 'bind'). Then run 'handoff cleanup %3$s'.
              - Run it only on the owner: list it after the address, remove 'runs' and 'migration-threshold', allow a 'stop-timeout' of at least 2s, and apply again.\
            """
                .formatted(service.name(), address, group.name()))
        .orElse("");
  }

  /**
   * Adds a pending report if the service is starting, or is due to start, on the reporting node.
   * The first start of a whole group is not tracked here; only {@code --wait} waits for that start.
   */
  private void recordPendingStart(GroupSpec group, Service service, ServiceView report) {
    boolean startsOnNode =
        service.runs() == Service.Runs.EVERYWHERE
            || (record.unproven().isAdded(service.name())
                && report.node().equals(record.group(group.name()).owner()));
    boolean isDue =
        report.state() == State.STOPPED
            && group.requiresResource(service.name())
            && !record.maintenance();
    if (startsOnNode && (isDue || report.state() == State.STARTING)) {
      String detail = report.detail() == null ? "" : " (" + report.detail() + ")";
      pendingReports.add(
          "%s is not up on %s yet%s".formatted(service.name(), report.node(), detail));
    }
  }

  private Optional<String> findStartFailureReason(ServiceView report) {
    boolean hasFailed = report.state() != State.RUNNING && report.failCount() > 0;
    return findWarning(WarningKind.CANNOT_START, report)
        .map(Warning::detail)
        .or(() ->
            hasFailed
                ? Optional.of(Objects.requireNonNullElse(report.lastDetail(), "no reason given"))
                : Optional.empty());
  }

  /** Returns the warning of this kind about a report's service, or about its whole node. */
  private Optional<Warning> findWarning(WarningKind kind, ServiceView report) {
    return findWarning(kind, report.name(), report.node());
  }

  private Optional<Warning> findWarning(WarningKind kind, String resource, String node) {
    return view.warnings().stream()
        .filter(warning -> warning.kind() == kind && node.equals(warning.node()))
        .filter(warning -> warning.resource() == null || resource.equals(warning.resource()))
        .findFirst();
  }

  private boolean isGroupForbiddenOnNode(GroupSpec group, ServiceView report) {
    return Eligibility.isForbiddenBySpec(record, group, report.node());
  }

  private static boolean isStartedByHandoff(GroupSpec group, Service service) {
    return !(service.kind() instanceof ServiceType.External)
        && group.options(service.name()).managed();
  }
}
