package dev.handoff.placement;

import java.util.List;

/**
 * A group, or a resource of its own.
 *
 * @param priority of the unit: higher ones are placed first
 * @param members at least one, in the order in which they start
 * @param isGroup false: a lone resource, whose member has the unit's name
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

  public static Unit ofSingleResource(Member member) {
    return new Unit(member.name(), member.settings().meta().priority(), List.of(member), false);
  }
}
