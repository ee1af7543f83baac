package dev.handoff.controller.explain;

import dev.handoff.controller.warning.OpenAlert;
import dev.handoff.events.spec.Score;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The explanation of a group's placement. The components are in display order.
 *
 * @param alerts the open critical alerts about the group or the whole cluster
 * @param owner the group's current owner, or null if it has none
 * @param target the node that placement would choose, or null if no node may run the whole group
 * @param why sentences that explain why the group is on its owner or is stopped, and that describe
 *     any action in progress and pending manual moves
 * @param whyNotElsewhere one line for each node other than the target, with the reason why the node
 *     was not chosen
 * @param moveTriggers the changes that would move the group, one per line
 * @param scores each node's placement score, with its terms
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
