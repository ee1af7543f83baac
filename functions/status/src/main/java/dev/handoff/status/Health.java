package dev.handoff.status;

import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.events.text.TimeText;
import dev.handoff.status.ClusterView.GroupView;
import dev.handoff.status.ClusterView.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Whether a cluster is well, in one word and in as many lines as there are troubles; the worst
 * first.
 */
public record Health(Level level, List<Trouble> troubles) {

  public Health {
    troubles = List.copyOf(troubles);
  }

  /** From the best to the worst. */
  public enum Level {
    /** Everything is served, and every group has a node in reserve. */
    OK,
    /** Everything is served, but something is not as it should be. */
    DEGRADED,
    /** Something is on its way, and will be served by itself. */
    MOVING,
    /** It is not known whether something is served. */
    UNKNOWN,
    /** Something is not served, and that does not end by itself. */
    DOWN
  }

  /** One thing that is not as it should be. */
  public record Trouble(Level level, String words) {}

  /** Judges a view. */
  public static Health of(ClusterView view) {
    List<Trouble> troubles = new ArrayList<>();
    if (view.hold() != null) {
      troubles.add(new Trouble(Level.DEGRADED, "on hold: " + view.hold()));
    }
    if (view.maintenance()) {
      troubles.add(
          new Trouble(
              Level.DEGRADED,
              "maintenance is on: nothing fails over; it "
                  + TimeText.ends(view.at(), view.maintenanceUntil(), "handoff maintenance off")));
    }
    if (view.closing() != null) {
      troubles.add(new Trouble(Level.DEGRADED, "being destroyed"));
    }
    view.warnings()
        .forEach(warning -> troubles.add(new Trouble(Level.DEGRADED, warning.describe())));
    for (GroupView group : view.groups()) {
      of(group).ifPresent(troubles::add);
      if (group.state().equals("held")) {
        troubles.add(new Trouble(Level.DEGRADED, group.name() + " is on hold: " + group.detail()));
      }
    }
    for (NodeView node : view.nodes()) {
      of(node).ifPresent(troubles::add);
    }
    troubles.sort((one, other) -> other.level().compareTo(one.level()));
    Level worst = troubles.isEmpty() ? Level.OK : troubles.getFirst().level();
    return new Health(worst, troubles);
  }

  /** How well a group is; empty: it is served, and has a reserve. */
  private static Optional<Trouble> of(GroupView group) {
    String name = group.name();
    String why = group.detail() == null ? "" : ": " + group.detail();
    ServiceStatus service = group.service();
    Level level = level(service);
    if (level.compareTo(Level.MOVING) > 0) {
      return Optional.of(new Trouble(level, service.sentence(name)));
    }
    if (group.state().equals("moving")) {
      return Optional.of(new Trouble(Level.MOVING, name + " moves" + why));
    }
    if (level == Level.MOVING) {
      return Optional.of(
          new Trouble(
              level,
              group.epoch() == 0
                  ? name + " has not started yet" + why
                  : name + ": " + service.reason()));
    }
    return service.isServed() ? served(group) : Optional.empty();
  }

  /** Returns the level that a judgement of service means by itself. */
  static Level level(ServiceStatus service) {
    return switch (service.outage()) {
      case null -> Level.OK;
      case INTENDED -> Level.OK;
      case TRANSIENT -> Level.MOVING;
      case LASTING -> service.isDown() ? Level.DOWN : Level.UNKNOWN;
    };
  }

  private static Optional<Trouble> served(GroupView group) {
    if (group.managed() && !Objects.equals(group.owner(), group.service().node())) {
      return Optional.of(
          new Trouble(
              Level.DEGRADED, group.service().sentence(group.name()) + ", which does not own it"));
    }
    if (group.state().equals("partial")) {
      return Optional.empty(); // The spec stops the rest.
    }
    if (!group.reasons().isEmpty()) {
      String waits = group.reasons().getFirst();
      return Optional.of(new Trouble(Level.DEGRADED, group.name() + ": " + waits));
    }
    boolean alone = group.reserve().isEmpty() && group.managed() && !group.barred().isEmpty();
    return alone
        ? Optional.of(
            new Trouble(
                Level.DEGRADED, group.name() + " has no reserve: no other node could take it"))
        : Optional.empty();
  }

  private static Optional<Trouble> of(NodeView node) {
    return switch (node.presence()) {
      case "present" ->
          node.standby()
              ? Optional.of(
                  new Trouble(
                      Level.DEGRADED,
                      node.name() + " is on standby until 'handoff online " + node.name() + "'"))
              : Optional.empty();
      case "overdue" ->
          Optional.of(new Trouble(Level.DEGRADED, node.name() + " has no recent beat"));
      case "silent" -> Optional.of(new Trouble(Level.DEGRADED, node.name() + " is SILENT"));
      case "left" -> Optional.of(new Trouble(Level.DEGRADED, node.name() + " is shut down"));
      default -> Optional.of(new Trouble(Level.DEGRADED, node.name() + " was never heard of"));
    };
  }
}
