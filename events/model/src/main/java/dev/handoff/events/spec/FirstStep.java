package dev.handoff.events.spec;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The spec that is in force between the two steps of a rename: it drops services, and adds none.
 */
public final class FirstStep {
  private FirstStep() {}

  /**
   * Returns the spec without the services that it adds, and without what refers to them. The
   * services after them are left out too: a database must not run while its renamed mount is gone.
   */
  public static ClusterSpec of(ClusterSpec present, ClusterSpec next) {
    List<String> missing = added(present, next);
    List<String> added =
        next.groups().stream()
            .flatMap(group ->
                group.controlledServices().stream()
                    .map(Service::name)
                    .dropWhile(name -> !missing.contains(name)))
            .toList();
    List<GroupSpec> groups =
        next.groups().stream()
            .map(group -> group.without(added))
            .filter(group -> !group.resources().isEmpty())
            .toList();
    ClusterSpec step = next.with(next.nodes(), groups);
    return step.withConstraints(
        next.constraints().stream()
            .map(c -> forTheGroup(c, next, added))
            .filter(c -> namesIn(c).allMatch(name -> step.groupOf(name).isPresent()))
            .toList());
  }

  /** Returns the exclusive services that a spec gives a group which does not have them. */
  public static List<String> added(ClusterSpec present, ClusterSpec next) {
    return next.groups().stream().flatMap(group -> missingFrom(present, group)).toList();
  }

  /** Returns the exclusive services of a group that the same group of another spec lacks. */
  public static Stream<String> missingFrom(ClusterSpec other, GroupSpec group) {
    return group.controlledServices().stream()
        .map(Service::name)
        .filter(name -> other.group(group.name()).flatMap(g -> g.resource(name)).isEmpty());
  }

  /** A location names the renamed service. Without it, the rest of its group could move away. */
  private static Constraint forTheGroup(
      Constraint constraint, ClusterSpec next, List<String> added) {
    UnaryOperator<String> group = service -> next.groupOf(service).orElseThrow().name();
    return switch (constraint) {
      case Constraint.OnNode(String name, String node, Score score) when added.contains(name) ->
          new Constraint.OnNode(group.apply(name), node, score);
      case Constraint.ByRule(String name, Rule rule, Score score) when added.contains(name) ->
          new Constraint.ByRule(group.apply(name), rule, score);
      default -> constraint;
    };
  }

  private static Stream<String> namesIn(Constraint constraint) {
    return switch (constraint) {
      case Constraint.OnNode on -> Stream.of(on.group());
      case Constraint.ByRule by -> Stream.of(by.group());
      case Constraint.Colocation with -> Stream.of(with.group(), with.with());
      case Constraint.Order order -> Stream.of(order.first(), order.then());
    };
  }
}
