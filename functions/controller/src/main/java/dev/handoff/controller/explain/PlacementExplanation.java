package dev.handoff.controller.explain;

import dev.handoff.controller.warning.OpenAlert;
import dev.handoff.events.spec.Score;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The explanation of a group's placement, in display order.
 *
 * @param alerts what is open in the pager about the group or the whole cluster
 * @param owner where the group is; null: nowhere
 * @param target where placement would put the whole group; null: nowhere
 * @param why why it is there or stopped, the action in progress, and pending manual moves
 * @param whyNotElsewhere why it is not on each other node, a line each
 * @param moveTriggers what would move it, a line each
 * @param scores each node's score, with its terms
 */
public record PlacementExplanation(
    String group,
    List<OpenAlert> alerts,
    @Nullable String owner,
    @Nullable String target,
    List<String> why,
    List<String> whyNotElsewhere,
    List<String> moveTriggers,
    List<NodeLine> scores) {

  public PlacementExplanation {
    alerts = List.copyOf(alerts);
    why = List.copyOf(why);
    whyNotElsewhere = List.copyOf(whyNotElsewhere);
    moveTriggers = List.copyOf(moveTriggers);
    scores = List.copyOf(scores);
  }

  /**
   * The score of a node.
   *
   * @param terms the parts of the score, as text
   * @param verdict why the node was chosen or not, as text
   */
  public record NodeLine(String node, Score score, List<String> terms, String verdict) {
    public NodeLine {
      terms = List.copyOf(terms);
    }
  }
}
