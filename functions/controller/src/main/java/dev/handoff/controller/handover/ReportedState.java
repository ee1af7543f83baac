package dev.handoff.controller.handover;

import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Service;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The state of one group, as one beat reports it. */
public record ReportedState(Beat beat, GroupSpec group) {

  /** Returns the epoch of the newest order that the node has applied; zero: none. */
  public long epoch() {
    return beat.group(group.name()).map(GroupReport::epoch).orElse(0L);
  }

  /** Returns the node's progress with that order. A node without the group stands by. */
  public Progress progress() {
    return beat.group(group.name()).map(GroupReport::progress).orElse(Progress.STANDBY);
  }

  /** Whether the beat shows that a service runs, or may run although it has failed. */
  public boolean isUp(ResourceReport service) {
    boolean blocked = service.onFail(0) == OnFail.BLOCK;
    return switch (service.state()) {
      case RUNNING, STARTING, STOPPING -> true;
      case FAILED -> progress() == Progress.FAILED ? blocked : progress() != Progress.STANDBY;
      case UNKNOWN -> blocked || progress() == Progress.UNMANAGED;
      case STOPPED -> false;
    };
  }

  /** Whether the beat shows that the node runs something which only the owner may run. */
  public boolean runsGroup() {
    boolean active = progress() == Progress.ACTIVE || progress() == Progress.UNMANAGED;
    return (active && !group.exclusiveServices().isEmpty())
        || reports(group.controlledServices()).anyMatch(this::isUp);
  }

  /** Whether the node has stopped all that it can stop. It cannot stop an unmanaged service. */
  boolean hasStopped() {
    boolean onlyUnmanaged =
        reports(group.controlledServices()).allMatch(s -> s.state() == State.STOPPED)
            && reports(group.exclusiveServices()).anyMatch(this::isUp);
    return (progress() == Progress.STANDBY || onlyUnmanaged) && !runsGroup();
  }

  /** Whether the node has given the group up, and stays so with these failures forgiven. */
  boolean hasGivenUp(Map<String, Long> forgiven) {
    return progress() == Progress.FAILED
        && !runsGroup()
        && reports(group.services())
            .anyMatch(service -> {
              long upTo = forgiven.getOrDefault(service.resource(), 0L);
              ResourceOptions options = group.options(service.resource());
              return service.onFail(upTo) != null
                  || (options.managed() && options.meta().isAtThreshold(service.failures() - upTo));
            });
  }

  /** Whether {@code on-fail: block} keeps the node from acting, with these failures forgiven. */
  boolean isBlocked(Map<String, Long> forgiven) {
    return reports(group.services())
        .anyMatch(s -> s.onFail(forgiven.getOrDefault(s.resource(), 0L)) == OnFail.BLOCK);
  }

  Stream<ResourceReport> reports(List<Service> services) {
    return services.stream().flatMap(service -> beat.resource(service.name()).stream());
  }
}
