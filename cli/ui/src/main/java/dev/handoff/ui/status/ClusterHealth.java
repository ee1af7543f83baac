package dev.handoff.ui.status;

import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Overall health of a cluster, and its problems, worst first. */
public record ClusterHealth(Level level, List<Problem> problems) {

  public ClusterHealth {
    problems = List.copyOf(problems);
  }

  /** The health levels of a cluster, ordered from best to worst. */
  public enum Level {
    /** There is no problem and no open alert. A group may still be stopped on purpose. */
    OK,
    /** No group has an unintended outage, but there is a problem or an open alert. */
    DEGRADED,
    /** A group is in transition and will be served without intervention. */
    MOVING,
    /** It is not known whether a group is served. */
    UNKNOWN,
    /** A group is not served and will not recover by itself. */
    DOWN
  }

  /**
   * The kinds of problems other than warnings. A problem that comes from a warning uses its {@link
   * WarningKind} instead.
   */
  public enum ProblemKind {
    HELD,
    MAINTENANCE,
    BEING_DESTROYED,
    GROUP_DOWN,
    GROUP_UNKNOWN,
    GROUP_MOVING,
    GROUP_STARTING,
    FALLBACK,
    SERVED_BY_NON_OWNER,
    SERVICE_WAITING,
    CANNOT_FAIL_OVER,
    STANDBY,
    NODE_OVERDUE,
    NODE_UNREACHABLE,
    NODE_SHUT_DOWN,
    NODE_NEVER_SEEN
  }

  /**
   * One problem that affects the cluster's health.
   *
   * @param kind the name of a {@link ProblemKind} or of a {@link WarningKind}
   * @param group the affected group, or null if the problem is not specific to a group
   * @param node the affected node, or null if the problem is not specific to a node
   * @param message a human-readable description
   */
  public record Problem(
      Level level, String kind, @Nullable String group, @Nullable String node, String message) {

    static Problem ofCluster(ProblemKind kind, String message) {
      return new Problem(Level.DEGRADED, Kebab.of(kind), null, null, message);
    }

    static Problem ofGroup(GroupView group, Level level, ProblemKind kind, String message) {
      return new Problem(level, Kebab.of(kind), group.name(), null, message);
    }

    static Problem ofWarning(Warning warning) {
      Level level = warning.kind() == WarningKind.GROUP_DOWN ? Level.DOWN : Level.DEGRADED;
      return new Problem(
          level, Kebab.of(warning.kind()), warning.group(), warning.node(), warning.describe());
    }
  }

  /** Computes a cluster's health level and problems from its status. */
  public static ClusterHealth of(ClusterView view) {
    List<Problem> problems = new ArrayList<>();
    if (view.hold() != null) {
      problems.add(Problem.ofCluster(ProblemKind.HELD, "on hold: " + view.hold().message()));
    }
    if (view.maintenance()) {
      problems.add(
          Problem.ofCluster(
              ProblemKind.MAINTENANCE,
              "maintenance is on: nothing fails over; it "
                  + TimeText.describeExpiry(
                      view.at(), view.maintenanceUntil(), "handoff maintenance off")));
    }
    if (view.deletionPolicy() != null) {
      problems.add(Problem.ofCluster(ProblemKind.BEING_DESTROYED, "being destroyed"));
    }
    view.warnings().forEach(warning -> problems.add(Problem.ofWarning(warning)));
    for (GroupView group : view.groups()) {
      findGroupProblem(group).ifPresent(problems::add);
      if (group.state() == GroupState.HELD) {
        String message = group.name() + " is on hold: " + group.detail();
        problems.add(Problem.ofGroup(group, Level.DEGRADED, ProblemKind.HELD, message));
      }
    }
    view.runtimeConstraints().stream()
        .filter(constraint -> constraint.kind() == RuntimeConstraint.Kind.PINNED)
        .map(constraint ->
            Warning.of(WarningKind.MOVE_FAILED, constraint.group(), null, constraint.node(), ""))
        .forEach(warning -> problems.add(Problem.ofWarning(warning)));
    for (NodeView node : view.nodes()) {
      findNodeProblem(node).ifPresent(problems::add);
    }
    problems.sort((one, other) -> other.level().compareTo(one.level()));
    // An open alert alone makes the cluster only DEGRADED, not DOWN, because the problem may be
    // over and the alert may just be waiting for its all-clear.
    Level levelWithoutProblems = view.alerts().isEmpty() ? Level.OK : Level.DEGRADED;
    Level worst = problems.isEmpty() ? levelWithoutProblems : problems.getFirst().level();
    return new ClusterHealth(worst, problems);
  }

  /** Returns a group's problem, or empty if it has none. An intended stop is not a problem. */
  private static Optional<Problem> findGroupProblem(GroupView group) {
    String name = group.name();
    String why = group.detail() == null ? "" : ": " + group.detail();
    ServiceStatus service = group.availability();
    Level level = healthLevelOf(service);
    if (level != Level.OK && level != Level.MOVING) {
      ProblemKind kind =
          switch (service.state()) {
            case FALLBACK -> ProblemKind.FALLBACK;
            case UNKNOWN -> ProblemKind.GROUP_UNKNOWN;
            default -> ProblemKind.GROUP_DOWN;
          };
      return Optional.of(Problem.ofGroup(group, level, kind, service.describeAsSentence(name)));
    }
    if (group.state() == GroupState.MOVING) {
      return Optional.of(
          Problem.ofGroup(group, Level.MOVING, ProblemKind.GROUP_MOVING, name + " moves" + why));
    }
    if (level == Level.MOVING) {
      return Optional.of(
          Problem.ofGroup(
              group,
              level,
              ProblemKind.GROUP_STARTING,
              group.epoch() == 0
                  ? name + " has not started yet" + why
                  : name + ": " + service.reason()));
    }
    return service.isServed() && !group.isServedDespiteStop()
        ? findProblemOfServedGroup(group)
        : Optional.empty();
  }

  /**
   * Returns the health level that follows from whether a group is served, ignoring all other
   * problems.
   */
  static Level healthLevelOf(ServiceStatus service) {
    return switch (service.outage()) {
      case null -> service.isServed() ? Level.OK : Level.DEGRADED;
      case INTENDED -> Level.OK;
      case TRANSIENT -> Level.MOVING;
      case LASTING -> service.isDown() ? Level.DOWN : Level.UNKNOWN;
    };
  }

  private static Optional<Problem> findProblemOfServedGroup(GroupView group) {
    if (group.managed() && !Objects.equals(group.owner(), group.availability().node())) {
      return Optional.of(
          Problem.ofGroup(
              group,
              Level.DEGRADED,
              ProblemKind.SERVED_BY_NON_OWNER,
              group.availability().describeAsSentence(group.name()) + ", which does not own it"));
    }
    if (group.state() != GroupState.PARTIAL && !group.reasons().isEmpty()) {
      String waitReason = group.reasons().getFirst();
      return Optional.of(
          Problem.ofGroup(
              group,
              Level.DEGRADED,
              ProblemKind.SERVICE_WAITING,
              group.name() + ": " + waitReason));
    }
    return group.lacksBackup()
        ? Optional.of(
            Problem.ofGroup(
                group,
                Level.DEGRADED,
                ProblemKind.CANNOT_FAIL_OVER,
                describeMissingBackup(group.name())))
        : Optional.empty();
  }

  /** Returns the message of a {@code cannot-fail-over} problem for one or more named groups. */
  public static String describeMissingBackup(String groups) {
    return groups + " cannot fail over: " + Takeover.NO_CANDIDATE;
  }

  private static Optional<Problem> findNodeProblem(NodeView node) {
    ClusterEvent.NodePoweredOff off = node.poweredOff();
    if (off != null) {
      String kind = Kebab.of(ProblemKind.NODE_UNREACHABLE);
      return Optional.of(new Problem(Level.DEGRADED, kind, null, node.name(), off.describe()));
    }
    return switch (node.presence()) {
      case ONLINE ->
          node.standby()
              ? createNodeProblem(
                  node,
                  ProblemKind.STANDBY,
                  "is on standby until 'handoff online " + node.name() + "'")
              : Optional.empty();
      case OVERDUE -> createNodeProblem(node, ProblemKind.NODE_OVERDUE, "has no recent heartbeat");
      case UNREACHABLE -> createNodeProblem(node, ProblemKind.NODE_UNREACHABLE, "is UNREACHABLE");
      case SHUT_DOWN -> createNodeProblem(node, ProblemKind.NODE_SHUT_DOWN, "is shut down");
      case NEVER_SEEN ->
          createNodeProblem(node, ProblemKind.NODE_NEVER_SEEN, "has never sent a heartbeat");
    };
  }

  private static Optional<Problem> createNodeProblem(
      NodeView node, ProblemKind kind, String state) {
    return Optional.of(
        new Problem(Level.DEGRADED, Kebab.of(kind), null, node.name(), node.name() + " " + state));
  }
}
