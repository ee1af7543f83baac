package dev.handoff.placement;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of placement: the node on which each resource is to run.
 *
 * @param units the placement of each unit, in the order of {@link PlacementProblem#units}
 */
public record PlacementResult(List<UnitPlacement> units) {

  public PlacementResult {
    units = List.copyOf(units);
  }

  /**
   * The placement of one unit (a group or a single resource).
   *
   * @param members the placement of each member, in start order
   */
  public record UnitPlacement(String unit, List<MemberPlacement> members) {

    public UnitPlacement {
      members = List.copyOf(members);
    }

    /**
     * Returns the node of the first member that is to run, or empty if no member is. Other members
     * of the group may still be stopped.
     */
    public Optional<String> node() {
      return members.stream().flatMap(m -> Optional.ofNullable(m.node()).stream()).findFirst();
    }

    /** Returns the names of the members that are to run nowhere, in start order. */
    public List<String> unplacedMembers() {
      return members.stream().filter(m -> m.node() == null).map(MemberPlacement::member).toList();
    }

    /** Returns whether every member has a node to run on. */
    public boolean isFullyPlaced() {
      return members.stream().allMatch(member -> member.node() != null);
    }
  }

  /**
   * The placement of one resource.
   *
   * @param node the node on which the resource is to run, or null if it is to be stopped
   */
  public record MemberPlacement(String member, @Nullable String node) {}

  public Optional<UnitPlacement> unit(String name) {
    return units.stream().filter(unit -> unit.unit().equals(name)).findFirst();
  }

  /** Returns the node on which a member is to run, or empty if the member is stopped or unknown. */
  public Optional<String> node(String member) {
    return units.stream()
        .flatMap(unit -> unit.members().stream())
        .filter(m -> m.member().equals(member))
        .flatMap(m -> Optional.ofNullable(m.node()).stream())
        .findFirst();
  }
}
