package dev.handoff.placement;

import dev.handoff.events.spec.Score;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a group or a single resource was placed on its node, or on no node.
 *
 * <p>If all resources of a group can run, the group's summary is the explanation of its first
 * resource, whose scores include those of the others. Otherwise the summary names the first
 * resource that cannot run. It then gives each node's total score for all resources, which shows
 * why the node cannot run the whole group.
 *
 * @param unit the name of the group or single resource
 * @param whole the summary for the whole group or single resource
 * @param members the explanation for each resource, in start order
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
