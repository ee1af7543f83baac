package dev.handoff.placement;

import dev.handoff.events.spec.Score;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why the resources of a unit are where they are.
 *
 * @param whole the unit as a whole. If the whole group runs, this is its first member, which
 *     includes the others' scores. Otherwise it names the member that does not run, and each node's
 *     score is that of all members: it shows what must change to run the whole group there
 * @param members in start order
 */
public record Explanation(String unit, MemberExplanation whole, List<MemberExplanation> members) {

  public Explanation {
    members = List.copyOf(members);
  }

  /**
   * Why a resource is where it is.
   *
   * @param node null: nowhere
   * @param nodes in the order of the problem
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
   * @param total minus infinity for a node that is unavailable or unknown to the resource
   * @param terms the parts of the total, in the order in which they were added
   */
  public record NodeScore(String node, Score total, List<Term> terms, Verdict verdict) {

    public NodeScore {
      terms = List.copyOf(terms);
    }
  }
}
