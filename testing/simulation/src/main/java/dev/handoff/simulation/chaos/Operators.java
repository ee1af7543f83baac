package dev.handoff.simulation.chaos;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Generates operators' commands, including mistaken ones. */
final class Operators {

  private Operators() {}

  /** Any command but those that replace the spec or the cluster. */
  static OperatorCommand command(ClusterSpec spec, SeededRandom random) {
    GroupSpec group = random.pick(spec.groups());
    String node = random.pick(spec.nodes()).name();
    String target = random.chance(0.5) ? group.name() : random.pick(group.resources()).name();
    Lifetime lifetime =
        switch (random.below(4)) {
          case 0 -> null;
          case 1 -> Lifetime.FOREVER;
          default -> Lifetime.of(Duration.ofSeconds(random.between(5, 600)));
        };
    boolean agrees = lifetime != null; // Three of four operators add --yes.
    return switch (random.below(9)) {
      case 0 -> new OperatorCommand.Move(target, node, lifetime, null, agrees);
      case 1 -> new OperatorCommand.Move(target, null, lifetime, null, agrees);
      case 2 -> new OperatorCommand.Ban(target, orNull(node, random), lifetime, agrees);
      case 3 -> new OperatorCommand.Clear(target, orNull(node, random));
      case 4 -> new OperatorCommand.Cleanup(target, orNull(node, random));
      case 5 -> new OperatorCommand.Standby(node, agrees);
      case 6 -> new OperatorCommand.Online(node);
      case 7 -> new OperatorCommand.Maintenance(random.chance(0.5), lifetime);
      default -> new OperatorCommand.Cleanup(group.name(), null);
    };
  }

  /** Returns a command that has no lifetime, and the command that undoes it. */
  static List<OperatorCommand> endless(ClusterSpec spec, SeededRandom random) {
    String group = random.pick(spec.groups()).name();
    String node = random.pick(spec.nodes()).name();
    return switch (random.below(3)) {
      case 0 ->
          List.of(
              new OperatorCommand.Maintenance(true, Lifetime.FOREVER),
              OperatorCommand.Maintenance.ofDefaultLifetime(false));
      case 1 -> List.of(new OperatorCommand.Standby(node, true), new OperatorCommand.Online(node));
      default ->
          List.of(
              new OperatorCommand.Ban(group, node, Lifetime.FOREVER, true),
              new OperatorCommand.Clear(group, node));
    };
  }

  /** Returns a destroy command with a random deletion policy. */
  static OperatorCommand destroy(SeededRandom random) {
    return new OperatorCommand.Destroy(
        switch (random.below(4)) {
          case 0, 1 -> new DeletionPolicy.Release();
          case 2 -> new DeletionPolicy.Keep();
          default -> null;
        });
  }

  /** Returns what an operator reads. */
  static String describe(Operator.Reply reply) {
    return switch (reply) {
      case Operator.Reply.Done done -> done.message();
      case Operator.Reply.Refused refused -> "refused: " + refused.why();
      case Operator.Reply.Unavailable unavailable -> unavailable.why();
    };
  }

  private static @Nullable String orNull(String node, SeededRandom random) {
    return random.chance(0.5) ? node : null;
  }

  /** Returns the commands that repair a cluster after all faults have ended. */
  static List<OperatorCommand> repairs(ClusterSpec spec, boolean thoroughly) {
    List<OperatorCommand> commands = new ArrayList<>();
    commands.add(OperatorCommand.Apply.ofSpec(spec).withAllAgreed());
    commands.add(OperatorCommand.Maintenance.ofDefaultLifetime(false));
    if (thoroughly) {
      spec.nodes().forEach(node -> commands.add(new OperatorCommand.Online(node.name())));
      for (GroupSpec group : spec.groups()) {
        commands.add(new OperatorCommand.Clear(group.name(), null));
        commands.add(new OperatorCommand.Cleanup(group.name(), null));
      }
    }
    return commands;
  }

  /** A spec that a person might apply by mistake. */
  static ClusterSpec wrong(ClusterSpec spec, SeededRandom random) {
    if (spec.beat().link() != null && random.chance(0.2)) {
      return spec.withLink(null);
    }
    GroupSpec group = random.pick(spec.groups());
    return switch (random.below(8)) {
      case 0 ->
          withNodes(spec, node -> NodeSpec.declared(node.name(), null, null, node.attributes()));
      case 1 -> withGroups(spec, g -> with(g, Operators::withMissingTarget));
      case 2 ->
          withGroups(
              spec,
              g ->
                  new GroupSpec(
                      g.name(),
                      g.resources(),
                      g.meta(),
                      GroupSpec.TargetRole.STOPPED,
                      true,
                      g.overlap(),
                      Map.of(),
                      null));
      case 3 ->
          withGroups(
              spec,
              g ->
                  new GroupSpec(
                      g.name(),
                      g.resources(),
                      g.meta(),
                      g.targetRole(),
                      false,
                      g.overlap(),
                      Map.of(),
                      null));
      case 4 -> BanSpelling.draw(random.fork("ban")).forbid(spec, group, spec.nodes());
      case 5 ->
          spec.groups().size() > 1
              ? withGroups(spec, g -> g.equals(group) ? null : g)
              : BanSpelling.draw(random.fork("ban")).forbid(spec, group, spec.nodes());
      case 6 -> withGroups(spec, g -> with(g, Operators::withMistypedMonitors));
      default ->
          withGroups(
              spec,
              g -> with(g, resource -> resource.equals(g.resources().getLast()) ? null : resource));
    };
  }

  /** Monitors that ask a port on which nothing listens. */
  private static Resource withMistypedMonitors(Resource resource) {
    if (!(resource instanceof Service s)) {
      return resource;
    }
    Monitor.Check typo = Monitor.Check.Tcp.connectOnly("127.0.0.1", Machine.CLOSED_PORT);
    List<Monitor> monitors = s.monitors().stream().map(monitor -> monitor.withCheck(typo)).toList();
    return new Service(
        s.name(),
        s.kind(),
        monitors,
        s.startTimeout(),
        s.stopTimeout(),
        s.runs(),
        s.port(),
        List.of());
  }

  /** Allocations and tables that do not exist. */
  private static Resource withMissingTarget(Resource resource) {
    return switch (resource) {
      case Address.ElasticIp eip ->
          new Address.ElasticIp(
              eip.name(), eip.allocation() + "-gone", eip.privateIp(), eip.privateIps());
      case Address.Route route ->
          new Address.Route(route.name(), route.destination(), List.of("rtb-gone"), false, null);
      default -> resource;
    };
  }

  private static GroupSpec with(GroupSpec group, Function<Resource, @Nullable Resource> change) {
    List<Resource> resources = new ArrayList<>();
    for (Resource resource : group.resources()) {
      Resource next = change.apply(resource);
      if (next != null) {
        resources.add(next);
      }
    }
    return resources.isEmpty()
        ? group
        : new GroupSpec(
            group.name(),
            resources,
            group.meta(),
            group.targetRole(),
            group.managed(),
            group.overlap(),
            Map.of(),
            null);
  }

  private static ClusterSpec withGroups(
      ClusterSpec spec, Function<GroupSpec, @Nullable GroupSpec> change) {
    List<GroupSpec> groups = new ArrayList<>();
    for (GroupSpec group : spec.groups()) {
      GroupSpec next = change.apply(group);
      if (next != null) {
        groups.add(next);
      }
    }
    List<Constraint> constraints =
        groups.size() == spec.groups().size() ? spec.constraints() : List.of();
    return copy(spec, spec.nodes(), groups, constraints);
  }

  private static ClusterSpec withNodes(ClusterSpec spec, UnaryOperator<NodeSpec> change) {
    return copy(
        spec,
        spec.withoutMembers().nodes().stream().map(change).toList(),
        spec.groups(),
        spec.constraints());
  }

  private static ClusterSpec copy(
      ClusterSpec spec,
      List<NodeSpec> nodes,
      List<GroupSpec> groups,
      List<Constraint> constraints) {
    return BanSpelling.withoutOrphanedBans(
        spec.withNodesAndGroups(nodes, groups).withConstraints(constraints));
  }
}
