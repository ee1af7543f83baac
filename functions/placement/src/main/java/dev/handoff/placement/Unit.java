package dev.handoff.placement;

import java.util.List;

/**
 * The unit of placement: either a group, or a single resource that belongs to no group.
 *
 * @param priority the unit's priority. Units with a higher priority are placed first
 * @param members the unit's resources in start order, at least one
 * @param isGroup true for a group, or false for a single resource, whose only member has the unit's
 *     name
 */
public record Unit(String name, int priority, List<Member> members, boolean isGroup) {

  /**
   * Creates a unit.
   *
   * @throws IllegalArgumentException if there are no members
   */
  public Unit {
    members = List.copyOf(members);
    if (members.isEmpty()) {
      throw new IllegalArgumentException("unit %s has no members".formatted(name));
    }
  }

  /**
   * Returns the name by which a constraint refers to one member of one group. The member's own name
   * is ambiguous if the group has the same name, or if several groups share the member.
   */
  public static String qualifiedName(String group, String member) {
    return group + "/" + member;
  }
}
