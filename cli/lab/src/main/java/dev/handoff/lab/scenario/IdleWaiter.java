package dev.handoff.lab.scenario;

import dev.handoff.controller.port.Time;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.ServiceView;
import dev.handoff.ui.status.GroupState;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Waits until the cluster is idle: no group or service is in transition, and nothing has changed
 * for one and a half heartbeat intervals. This makes a scenario's output independent of the
 * machine's speed.
 */
final class IdleWaiter {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Set<State> TRANSITIONAL = Set.of(State.STARTING, State.STOPPING);

  private final ScenarioTarget target;
  private final Time time;
  private final long quietNanos;
  private boolean becameIdle;

  /**
   * Creates a waiter.
   *
   * @param interval the cluster's heartbeat interval
   */
  IdleWaiter(ScenarioTarget target, Time time, Duration interval) {
    this.target = target;
    this.time = time;
    this.quietNanos = interval.multipliedBy(3).dividedBy(2).toNanos();
  }

  /**
   * Waits until the cluster is idle or the timeout expires. Returns the cluster's state, or empty
   * if the cluster is missing or unreadable.
   */
  Optional<ClusterView> await() {
    long deadlineNanos = time.nanos() + TIMEOUT.toNanos();
    Optional<ClusterView> previous = readViewWithoutTimes();
    long idleSinceNanos = time.nanos();
    while (time.nanos() - deadlineNanos < 0) {
      Optional<ClusterView> current = readViewWithoutTimes();
      if (!current.equals(previous) || !isIdle(current)) {
        previous = current;
        idleSinceNanos = time.nanos();
      } else if (time.nanos() - idleSinceNanos >= quietNanos) {
        becameIdle = true;
        return target.view();
      }
      time.pause(POLL_INTERVAL);
    }
    return target.view();
  }

  private Optional<ClusterView> readViewWithoutTimes() {
    return target.view().map(ClusterView::withoutTimes);
  }

  /** Returns whether the cluster became idle. */
  boolean becameIdle() {
    return becameIdle;
  }

  private static boolean isIdle(Optional<ClusterView> view) {
    return view.stream()
        .flatMap(v -> v.groups().stream())
        .noneMatch(group ->
            group.state() == GroupState.MOVING
                || group.services().stream().anyMatch(service -> isInTransition(group, service)));
  }

  /**
   * Returns whether a service is starting or stopping. A failed service that is restarting on a
   * backup is excluded, because it is retried indefinitely.
   */
  private static boolean isInTransition(GroupView group, ServiceView service) {
    boolean isRetrying =
        service.state() == State.STARTING
            && service.failCount() > 0
            && !service.node().equals(group.owner());
    return TRANSITIONAL.contains(service.state()) && !isRetrying;
  }
}
