package dev.handoff.placement;

import dev.handoff.events.spec.Score;

/** Whether a candidate node was chosen, and why. */
public sealed interface Verdict {

  /** Describes the verdict. */
  default String describe() {
    return switch (this) {
      case Chosen v -> "chosen: " + v.why();
      case NotEligible v -> v.reason.describe();
      case LowerScore v -> "%s scores %s higher".formatted(v.winner, v.difference);
      case NotWhereItRuns v -> "equal score, but it runs on " + v.winner;
      case MoreLoaded v ->
          "equal score, but has %d resources and %s has %d"
              .formatted(v.resources, v.winner, v.winnerResources);
      case LaterByName v -> "equal score, but %s comes first by name".formatted(v.winner);
      case NotConsidered _ -> "not considered: the resource is not managed";
      case AllStopped _ -> "stop-all-resources is on";
    };
  }

  /** The node was chosen. */
  enum Chosen implements Verdict {
    HIGHEST_SCORE("highest score"),
    STAYS_PUT("equal score, and it already runs there"),
    LEAST_LOADED("equal score, and has the fewest resources"),
    FIRST_BY_NAME("equal score, and first by name"),
    ONLY_ONE_LEFT("no other node is eligible");

    private final String why;

    Chosen(String why) {
      this.why = why;
    }

    public String why() {
      return why;
    }
  }

  /**
   * The node is not eligible to run the resource.
   *
   * @param reason the score term that excludes the node, or the lowest term if several are negative
   */
  record NotEligible(Term reason) implements Verdict {}

  /**
   * Another node has a higher score.
   *
   * @param difference the difference, which a constraint for this node would have to exceed
   */
  record LowerScore(String winner, Score difference) implements Verdict {}

  /** The node ties with the winner, where the resource already runs. */
  record NotWhereItRuns(String winner) implements Verdict {}

  /** The node ties with the winner, but has more resources. */
  record MoreLoaded(String winner, int resources, int winnerResources) implements Verdict {}

  /** The node ties with the winner, whose name sorts first. */
  record LaterByName(String winner) implements Verdict {}

  /** Placement did not choose among the nodes, because the resource is unmanaged. */
  record NotConsidered() implements Verdict {}

  /** The node is eligible, but placement chose none, because all resources are to be stopped. */
  record AllStopped() implements Verdict {}
}
