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
import dev.handoff.ui.client.Polling;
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
import org.jspecify.annotations.Nullable;

/**
 * Waits until a spec that the controller has stored is in effect.
 *
 * <p>A spec is in effect when every reachable node has confirmed it, every managed group is serving
 * or intentionally stopped, and the new monitors pass. Nodes that have shut down or are unreachable
 * are not waited for. They get the spec when they return.
 */
final class Rollout {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** The unmet conditions at one poll, and whether further waiting is pointless. */
  private record State(
      List<String> pending, boolean isFinal, @Nullable ClusterClientException readFailure) {}

  private final ClusterClient cluster;
  private final Time time;
  private final PrintWriter progress;

  /**
   * Creates a waiter for the rollout of a spec on one cluster.
   *
   * @param progress receives a line every few seconds that lists the unmet conditions
   */
  Rollout(ClusterClient cluster, Time time, PrintWriter progress) {
    this.cluster = cluster;
    this.time = time;
    this.progress = progress;
  }

  /**
   * Waits until the spec is in effect, the timeout expires, or the rollout cannot finish without an
   * operator.
   *
   * @return one line for each unmet condition, or an empty list if the spec is in effect
   * @throws ClusterClientException if the cluster no longer exists, or cannot be read when the
   *     timeout expires
   */
  List<String> await(ClusterSpec applied, Duration timeout) throws ClusterClientException {
    ProgressReporter reporter = new ProgressReporter(progress, time::nanos);
    State last =
        new Polling(time, POLL_INTERVAL, timeout)
            .until(
                () -> readState(applied),
                state -> {
                  if (!state.isFinal()) {
                    reporter.report(() -> String.join("; ", state.pending()));
                  }
                  return state.isFinal();
                });
    if (last.readFailure() != null) {
      throw last.readFailure();
    }
    return last.pending();
  }

  private State readState(ClusterSpec applied) {
    try {
      ClusterRecord record = cluster.record();
      Optional<String> blockingReason = findBlockingReason(record, applied);
      if (blockingReason.isPresent()) {
        return new State(List.of(blockingReason.get()), true, null);
      }
      ClusterView view = cluster.status();
      List<String> pending = describePendingConfirmations(record);
      pending.addAll(describePendingGroups(record, view));
      pending.addAll(describeUnprovenServices(record, view));
      return new State(pending, pending.isEmpty(), null);
    } catch (ClusterClientException e) {
      // Retry a failed read until the timeout, unless the read was refused. Otherwise one
      // throttled read would fail a deployment pipeline whose change is going well.
      return new State(List.of(String.valueOf(e.getMessage())), e.isRefused(), e);
    }
  }

  /** Returns why the spec cannot take effect without an operator, or empty if nothing blocks it. */
  private static Optional<String> findBlockingReason(ClusterRecord record, ClusterSpec applied) {
    // Ignore the alert topic when comparing the specs, because the client adds the installation's
    // topic to a spec that has none.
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

  /**
   * Returns one line for each node on which a new service or monitor has yet to pass its check.
   * Without waiting for these checks, a pipeline could succeed although the spec has a mistyped
   * port, for example.
   */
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
    // Keep waiting if the group serves clients but has never had an owner, because it cannot fail
    // over yet. This happens after a migration, until Handoff has adopted the running group.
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
