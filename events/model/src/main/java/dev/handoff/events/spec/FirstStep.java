package dev.handoff.events.spec;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Builds the intermediate spec for a change that is applied in two steps, such as the rename of a
 * service. The first step removes the old services, and only the second step adds the new ones.
 */
public final class FirstStep {
  private FirstStep() {}

  /**
   * Returns the spec for the first step of a two-step change. It is the next spec without its newly
   * added exclusive services, and without references to them.
   *
   * <p>The exclusive services that start after an added service are left out too. For example, a
   * database must not run while its renamed mount is missing.
   */
  public static ClusterSpec of(ClusterSpec current, ClusterSpec next) {
    List<String> newServices = addedServices(current, next);
    List<String> deferredServices =
        next.groups().stream()
            .flatMap(group ->
                group.controlledServices().stream()
                    .map(Service::name)
                    .dropWhile(name -> !newServices.contains(name)))
            .toList();
    List<GroupSpec> groups =
        next.groups().stream()
            .map(group -> group.withoutResources(deferredServices))
            .filter(group -> !group.resources().isEmpty())
            .toList();
    ClusterSpec step = next.withNodesAndGroups(next.nodes(), groups);
    return step.withConstraints(
        next.constraints().stream()
            .map(c -> retargetLocationToGroup(c, next, deferredServices))
            .filter(c -> namesReferencedBy(c).allMatch(name -> step.groupOf(name).isPresent()))
            .toList());
  }

  /**
   * Returns the names of the exclusive services that the next spec adds to any group. External and
   * unmanaged services are not included.
   */
  public static List<String> addedServices(ClusterSpec current, ClusterSpec next) {
    return next.groups().stream().flatMap(group -> servicesMissingFrom(current, group)).toList();
  }

  /**
   * Returns the names of the group's exclusive services that the other spec does not have in that
   * group. External and unmanaged services are not included.
   */
  public static Stream<String> servicesMissingFrom(ClusterSpec other, GroupSpec group) {
    return group.controlledServices().stream()
        .map(Service::name)
        .filter(name -> other.group(group.name()).flatMap(g -> g.resource(name)).isEmpty());
  }

  /**
   * Moves a location constraint from a service to its group, if the service is deferred to the
   * second step of the spec change. If the constraint were dropped with the service, the rest of
   * the group could move away. Returns any other constraint unchanged.
   */
  private static Constraint retargetLocationToGroup(
      Constraint constraint, ClusterSpec next, List<String> deferredServices) {
    UnaryOperator<String> groupOfService = service -> next.groupOf(service).orElseThrow().name();
    return switch (constraint) {
      case Constraint.OnNode(String name, String node, Score score)
          when deferredServices.contains(name) ->
          new Constraint.OnNode(groupOfService.apply(name), node, score);
      case Constraint.ByRule(String name, Rule rule, Score score)
          when deferredServices.contains(name) ->
          new Constraint.ByRule(groupOfService.apply(name), rule, score);
      default -> constraint;
    };
  }

  private static Stream<String> namesReferencedBy(Constraint constraint) {
    return switch (constraint) {
      case Constraint.OnNode on -> Stream.of(on.group());
      case Constraint.ByRule by -> Stream.of(by.group());
      case Constraint.Colocation with -> Stream.of(with.group(), with.with());
      case Constraint.Order order -> Stream.of(order.first(), order.then());
    };
  }
}
