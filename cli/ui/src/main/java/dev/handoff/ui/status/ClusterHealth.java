package dev.handoff.ui.status;

import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Overall health of a cluster, and its problems, worst first. */
public record ClusterHealth(Level level, List<Problem> problems) {

  public ClusterHealth {
    problems = List.copyOf(problems);
  }

  /** Ordered from best to worst. */
  public enum Level {
    /** Every group is served and can fail over. */
    OK,
    /** Everything is served, but there is a problem. */
    DEGRADED,
    /** A group is in transition and will be served without intervention. */
    MOVING,
    /** It is not known whether something is served. */
    UNKNOWN,
    /** A group is not served and will not recover by itself. */
    DOWN
  }

  /** One problem. */
  public record Problem(Level level, String message) {}

  /** Computes the health. */
  public static ClusterHealth of(ClusterView view) {
    List<Problem> problems = new ArrayList<>();
    if (view.hold() != null) {
      problems.add(new Problem(Level.DEGRADED, "on hold: " + view.hold()));
    }
    if (view.maintenance()) {
      problems.add(
          new Problem(
              Level.DEGRADED,
              "maintenance is on: nothing fails over; it "
                  + TimeText.ends(view.at(), view.maintenanceUntil(), "handoff maintenance off")));
    }
    if (view.deletionPolicy() != null) {
      problems.add(new Problem(Level.DEGRADED, "being destroyed"));
    }
    for (Warning warning : view.warnings()) {
      Level level = warning.kind() == WarningKind.GROUP_DOWN ? Level.DOWN : Level.DEGRADED;
      problems.add(new Problem(level, warning.describe()));
    }
    for (GroupView group : view.groups()) {
      of(group).ifPresent(problems::add);
      if (group.state() == GroupState.HELD) {
        problems.add(new Problem(Level.DEGRADED, group.name() + " is on hold: " + group.detail()));
      }
    }
    view.runtimeConstraints().stream()
        .filter(mark -> mark.kind() == RuntimeConstraint.Kind.PINNED)
        .map(mark -> new Warning(WarningKind.MOVE_FAILED, mark.group(), null, mark.node(), ""))
        .forEach(warning -> problems.add(new Problem(Level.DEGRADED, warning.title())));
    for (NodeView node : view.nodes()) {
      of(node).ifPresent(problems::add);
    }
    problems.sort((one, other) -> other.level().compareTo(one.level()));
    // An open alert may be waiting for its all-clear, so by itself it does not mean DOWN.
    Level best = view.alerts().isEmpty() ? Level.OK : Level.DEGRADED;
    Level worst = problems.isEmpty() ? best : problems.getFirst().level();
    return new ClusterHealth(worst, problems);
  }

  /** Returns a group's problem, or empty if it is served and can fail over. */
  private static Optional<Problem> of(GroupView group) {
    String name = group.name();
    String why = group.detail() == null ? "" : ": " + group.detail();
    ServiceStatus service = group.service();
    Level level = level(service);
    if (level != Level.OK && level != Level.MOVING) {
      return Optional.of(new Problem(level, service.sentence(name)));
    }
    if (group.state() == GroupState.MOVING) {
      return Optional.of(new Problem(Level.MOVING, name + " moves" + why));
    }
    if (level == Level.MOVING) {
      return Optional.of(
          new Problem(
              level,
              group.epoch() == 0
                  ? name + " has not started yet" + why
                  : name + ": " + service.reason()));
    }
    return service.isServed() ? served(group) : Optional.empty();
  }

  /** Returns the level that a service status alone implies. */
  static Level level(ServiceStatus service) {
    return switch (service.outage()) {
      case null -> service.isServed() ? Level.OK : Level.DEGRADED;
      case INTENDED -> Level.OK;
      case TRANSIENT -> Level.MOVING;
      case LASTING -> service.isDown() ? Level.DOWN : Level.UNKNOWN;
    };
  }

  private static Optional<Problem> served(GroupView group) {
    if (group.managed() && !Objects.equals(group.owner(), group.service().node())) {
      return Optional.of(
          new Problem(
              Level.DEGRADED, group.service().sentence(group.name()) + ", which does not own it"));
    }
    if (group.state() != GroupState.PARTIAL && !group.reasons().isEmpty()) {
      String waits = group.reasons().getFirst();
      return Optional.of(new Problem(Level.DEGRADED, group.name() + ": " + waits));
    }
    boolean alone = group.backups().isEmpty() && group.managed() && !group.ineligible().isEmpty();
    return alone
        ? Optional.of(
            new Problem(
                Level.DEGRADED, group.name() + " cannot fail over: " + Takeover.NO_CANDIDATE))
        : Optional.empty();
  }

  private static Optional<Problem> of(NodeView node) {
    return switch (node.presence()) {
      case ONLINE ->
          node.standby()
              ? Optional.of(
                  new Problem(
                      Level.DEGRADED,
                      node.name() + " is on standby until 'handoff online " + node.name() + "'"))
              : Optional.empty();
      case OVERDUE ->
          Optional.of(new Problem(Level.DEGRADED, node.name() + " has no recent heartbeat"));
      case UNREACHABLE -> Optional.of(new Problem(Level.DEGRADED, node.name() + " is UNREACHABLE"));
      case SHUT_DOWN -> Optional.of(new Problem(Level.DEGRADED, node.name() + " is shut down"));
      case NEVER_SEEN ->
          Optional.of(new Problem(Level.DEGRADED, node.name() + " has never sent a heartbeat"));
    };
  }
}
