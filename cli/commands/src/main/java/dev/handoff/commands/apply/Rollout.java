package dev.handoff.commands.apply;

import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Copies;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.ProgressReporter;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.ServiceView;
import dev.handoff.ui.status.GroupState;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Follows a spec that the controller has stored, until it is in effect: every reachable node has
 * confirmed it, and every managed group is served, or stopped because the spec says so, and its new
 * monitors pass. A node that has shut down or is unreachable is not waited for. It gets the spec
 * when it returns.
 */
final class Rollout {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final ClusterClient cluster;
  private final Time time;
  private final PrintWriter progress;

  /**
   * Prepares to follow a cluster.
   *
   * @param progress takes a line every few seconds that says what is still open
   */
  Rollout(ClusterClient cluster, Time time, PrintWriter progress) {
    this.cluster = cluster;
    this.time = time;
    this.progress = progress;
  }

  /**
   * Waits until the spec is in effect, the time is over, or waiting cannot help.
   *
   * @return what is still open, one line each; empty: the spec is in effect
   * @throws ClusterClientException if the cluster is gone, or cannot be read when the time is over
   */
  List<String> await(ClusterSpec applied, Duration timeout) throws ClusterClientException {
    long startNanos = time.nanos();
    ProgressReporter reporter = new ProgressReporter(progress, time::nanos);
    while (true) {
      boolean timedOut = time.nanos() - startNanos >= timeout.toNanos();
      try {
        ClusterRecord record = cluster.record();
        Optional<String> blockingReason = findBlockingReason(record, applied);
        if (blockingReason.isPresent()) {
          return List.of(blockingReason.get());
        }
        ClusterView view = cluster.status();
        List<String> pending = describePendingConfirmations(record);
        pending.addAll(describePendingGroups(record, view));
        pending.addAll(describeUnprovenServices(record, view));
        if (pending.isEmpty() || timedOut) {
          return pending;
        }
        reporter.report(() -> String.join("; ", pending));
      } catch (ClusterClientException e) {
        // One throttled read must not fail a pipeline whose change is going well.
        if (e.isRefused() || timedOut) {
          throw e;
        }
        reporter.report(() -> String.valueOf(e.getMessage()));
      }
      time.pause(POLL_INTERVAL);
    }
  }

  /** Returns why the spec will not take effect without a person. */
  private static Optional<String> findBlockingReason(ClusterRecord record, ClusterSpec applied) {
    // The client adds the installation's topic to a spec that names none.
    if (!record
        .appliedSpec()
        .withoutMembers()
        .withTopic(null)
        .equals(applied.withoutMembers().withTopic(null))) {
      return Optional.of("another spec was applied in the meantime; 'handoff spec' shows it");
    }
    return record.maintenance()
        ? Optional.of("maintenance is on, so nothing changes until 'handoff maintenance off'")
        : Optional.empty();
  }

  private static List<String> describePendingConfirmations(ClusterRecord record) {
    List<String> pending = new ArrayList<>();
    record.appliedSpec().groups().stream()
        .filter(group -> record.spec().group(group.name()).isEmpty())
        .forEach(group -> record.describeWaitForSecondStep(group.name()).ifPresent(pending::add));
    for (NodeSpec node : record.spec().nodes()) {
      NodeRecord nodeRecord = record.node(node.name());
      if (nodeRecord.presence() == NodeRecord.Presence.NEVER_SEEN) {
        pending.add(node.name() + " has never sent a heartbeat");
      } else if (nodeRecord.formerPlans() != null && !nodeRecord.isKnownToBeGone()) {
        pending.add(node.name() + " has not confirmed the spec");
      }
    }
    return pending;
  }

  /** A mistyped port must not give a green pipeline only because its check has not run yet. */
  private static List<String> describeUnprovenServices(ClusterRecord record, ClusterView view) {
    return view.groups().stream()
        .flatMap(group -> group.services().stream())
        .filter(each -> record.unproven().findEntry(each.name()).isPresent())
        .filter(each -> each.state() != ResourceReport.State.STOPPED)
        .filter(each -> !record.node(each.node()).isKnownToBeGone())
        .map(each ->
            "%s on %s: %s"
                .formatted(
                    each.name(),
                    each.node(),
                    Objects.requireNonNullElse(each.detail(), "it has yet to pass")))
        .toList();
  }

  private static List<String> describePendingGroups(ClusterRecord record, ClusterView view) {
    List<String> pending = new ArrayList<>();
    if (view.hold() != null) {
      pending.add("the cluster is on hold: " + view.hold().message());
    }
    for (GroupView group : view.groups()) {
      if (group.managed()) {
        findPendingReason(record, group).ifPresent(pending::add);
      }
    }
    return pending;
  }

  private static Optional<String> findPendingReason(ClusterRecord record, GroupView group) {
    Copies copies = record.group(group.name()).copies();
    if (copies != null) {
      return Optional.of(group.name() + " waits: " + copies.describe());
    }
    ServiceStatus availability = group.availability();
    if (!availability.isServed() && availability.outage() != ServiceStatus.Outage.INTENDED) {
      return Optional.of(availability.describeAsSentence(group.name()));
    }
    // After a migration, a node serves before Handoff has adopted the group. Nothing fails over
    // yet.
    if (availability.isServed() && record.group(group.name()).isNew()) {
      return Optional.of(group.name() + " is served, but has no owner yet");
    }
    if (group.state() == GroupState.MOVING || group.state() == GroupState.HELD) {
      return Optional.of("%s is %s: %s".formatted(group.name(), group.state(), group.detail()));
    }
    List<String> notStarted = record.group(group.name()).awaitingInspection();
    if (!notStarted.isEmpty() && group.state() != GroupState.STOPPED) {
      return Optional.of(String.join(", ", notStarted) + " has not been started yet");
    }
    return group.services().stream()
        .filter(Rollout::isStartingOrStopping)
        .findFirst()
        .map(each -> "%s is %s on %s".formatted(each.name(), Kebab.of(each.state()), each.node()));
  }

  private static boolean isStartingOrStopping(ServiceView service) {
    return service.state() == ResourceReport.State.STARTING
        || service.state() == ResourceReport.State.STOPPING;
  }
}
