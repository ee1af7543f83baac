package dev.handoff.placement;

import dev.handoff.events.spec.Score;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The explanation of where placement has put a unit (a group or a single resource).
 *
 * @param whole the explanation for the unit as a whole. If all members run, this is the first
 *     member's explanation, whose scores include those of the other members. Otherwise it names the
 *     first member that does not run, and sums each node's score over all members, to show what
 *     must change for the whole group to run there
 * @param members the explanation for each member, in start order
 */
public record Explanation(String unit, MemberExplanation whole, List<MemberExplanation> members) {

  public Explanation {
    members = List.copyOf(members);
  }

  /**
   * The explanation of where placement has put one resource.
   *
   * @param node the node on which the resource is to run, or null if it is to run nowhere
   * @param nodes the score of each node, in the order of {@link PlacementProblem#nodes}
   */
  public record MemberExplanation(
      String member, @Nullable String node, UnitPlacement outcome, List<NodeScore> nodes) {

    public MemberExplanation {
      nodes = List.copyOf(nodes);
    }
  }

  /**
   * The score of a node for a resource.
   *
   * @param total the total score. It is minus infinity if the node is unavailable, or if the
   *     cluster is opt-in and no location constraint allows the resource on the node
   * @param terms the parts of the total, in the order in which they were added
   */
  public record NodeScore(String node, Score total, List<Term> terms, Verdict verdict) {

    public NodeScore {
      terms = List.copyOf(terms);
    }
  }
}
