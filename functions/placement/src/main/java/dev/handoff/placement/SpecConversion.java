package dev.handoff.placement;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Resource;
import java.util.List;
import java.util.function.Function;

/** Converts the groups and constraints of a cluster spec into the input of placement. */
public final class SpecConversion {

  private SpecConversion() {}

  /** Returns the unit for a group, whose members {@code toMember} supplies. */
  public static Unit toUnit(GroupSpec group, Function<Resource, Member> toMember) {
    List<Member> members = group.resources().stream().map(toMember).toList();
    // If a group has the name of its only resource, place it by Pacemaker's rules for a standalone
    // resource (a primitive) instead of the rules for a group.
    boolean isPrimitive = members.size() == 1 && members.getFirst().name().equals(group.name());
    return new Unit(group.name(), group.meta().priority(), members, !isPrimitive);
  }

  /** Returns the placement constraint for one constraint of the spec. */
  public static PlacementConstraint toPlacementConstraint(
      ClusterSpec spec, String id, Constraint constraint) {
    return switch (constraint) {
      case Constraint.OnNode on ->
          PlacementConstraint.OnNode.configured(id, on.group(), on.node(), on.score());
      case Constraint.ByRule byRule ->
          new PlacementConstraint.ByRule(id, byRule.group(), byRule.rule(), byRule.score());
      case Constraint.Colocation colocation ->
          new PlacementConstraint.Colocation(
              id,
              colocation.group(),
              colocation.score().isInfinity() || colocation.score().isMinusInfinity()
                  ? withoutOptionalServices(spec, colocation.with())
                  : colocation.with(),
              colocation.score(),
              dependentInfluencesPrimary(spec, colocation));
      case Constraint.Order order ->
          new PlacementConstraint.Order(
              id,
              withoutOptionalServices(spec, order.first()),
              order.then(),
              order.mandatory(),
              order.isSymmetrical());
    };
  }

  /**
   * Returns whether the dependent resource of a colocation influences where its primary resource
   * runs. Unless the spec sets {@code influence}, only a critical resource does.
   */
  private static boolean dependentInfluencesPrimary(
      ClusterSpec spec, Constraint.Colocation colocation) {
    Boolean configured = colocation.influence();
    return configured != null
        ? configured
        : spec.groupOf(colocation.group())
            .filter(group -> !group.name().equals(colocation.group()))
            .map(group -> group.options(colocation.group()).critical())
            .orElse(true);
  }

  /**
   * Returns the name that placement gets for a group or resource on which another depends. A
   * dependency on a group needs the group's last resource, as in Pacemaker. If that resource is
   * optional, the result names the last resource that is not, so that a failed optional service
   * stops no other group.
   */
  private static String withoutOptionalServices(ClusterSpec spec, String groupOrResource) {
    return spec.group(groupOrResource)
        .filter(group -> group.isOptional(group.resources().getLast().name()))
        .map(group ->
            Unit.qualifiedName(group.name(), group.resourcesNeededByClients().getLast().name()))
        .orElse(groupOrResource);
  }
}
