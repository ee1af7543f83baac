package dev.handoff.tools.simulate;

import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.PlacementResult;
import dev.handoff.placement.PlacementResult.MemberPlacement;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The result of reading a CIB. */
public sealed interface Reading {

  /**
   * The CIB can be placed.
   *
   * @param unknownProperties cluster properties that are not known and so have no effect
   */
  record Understood(PlacementProblem problem, List<String> unknownProperties) implements Reading {
    /**
     * Places the primitives. The instances of a clone are called {@code id:0}, {@code id:1} and so
     * on.
     */
    public List<MemberPlacement> place() {
      return members(Placement.place(problem));
    }

    List<MemberPlacement> members(PlacementResult result) {
      Set<String> clones =
          problem.constraints().stream()
              .filter(PlacementConstraint.Clone.class::isInstance)
              .map(PlacementConstraint::id)
              .collect(Collectors.toSet());
      return result.units().stream()
          .filter(unit -> !clones.contains(unit.unit()))
          .flatMap(unit -> unit.members().stream())
          .toList();
    }
  }

  /** The CIB uses a feature that the controller lacks. */
  record Unsupported(String why) implements Reading {}

  /** The input is not a valid CIB. */
  record Invalid(String why) implements Reading {}
}
