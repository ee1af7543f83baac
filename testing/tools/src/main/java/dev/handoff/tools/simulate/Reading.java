package dev.handoff.tools.simulate;

import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.PlacementResult.MemberPlacement;
import java.util.List;

/** The result of reading a CIB. */
public sealed interface Reading {

  /**
   * The CIB can be placed.
   *
   * @param unknownProperties cluster properties that are not known and so have no effect
   */
  record Understood(PlacementProblem problem, List<String> unknownProperties) implements Reading {
    /** Places the primitives. */
    public List<MemberPlacement> place() {
      return Placement.place(problem).units().stream()
          .flatMap(unit -> unit.members().stream())
          .toList();
    }
  }

  /** The CIB uses a feature that the controller lacks. */
  record Unsupported(String why) implements Reading {}

  /** The input is not a valid CIB. */
  record Invalid(String why) implements Reading {}
}
