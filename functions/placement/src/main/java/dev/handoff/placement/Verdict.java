package dev.handoff.placement;

import dev.handoff.events.spec.Score;

/** Whether a candidate node was chosen, and why. */
public sealed interface Verdict {

  /** Describes the verdict. */
  String describe();

  /** The node was chosen. */
  sealed interface Chosen extends Verdict {
    String why();

    @Override
    default String describe() {
      return "chosen: " + why();
    }
  }

  /** It was chosen for its score. */
  record HighestScore() implements Chosen {
    @Override
    public String why() {
      return "highest score";
    }
  }

  /** It was chosen among equals because the resource already runs there. */
  record StaysPut() implements Chosen {
    @Override
    public String why() {
      return "equal score, and it already runs there";
    }
  }

  /** It was chosen among equals because it had got fewer resources so far. */
  record LeastLoaded() implements Chosen {
    @Override
    public String why() {
      return "equal score, and has the fewest resources";
    }
  }

  /** It was chosen among equals by its name. */
  record FirstByName() implements Chosen {
    @Override
    public String why() {
      return "equal score, and first by name";
    }
  }

  /** Nothing else could take the resource. */
  record OnlyOneLeft() implements Chosen {
    @Override
    public String why() {
      return "no other node is eligible";
    }
  }

  /** It is not eligible; the term is the reason, or the strongest of them. */
  record NotEligible(Term reason) implements Verdict {
    @Override
    public String describe() {
      return reason.describe();
    }
  }

  /**
   * Another node has a higher score.
   *
   * @param by the difference, which a constraint for this node would have to exceed
   */
  record LowerScore(String winner, Score by) implements Verdict {
    @Override
    public String describe() {
      return "%s scores %s higher".formatted(winner, by);
    }
  }

  /** It ties with the winner, where the resource already runs. */
  record NotWhereItRuns(String winner) implements Verdict {
    @Override
    public String describe() {
      return "equal score, but it runs on " + winner;
    }
  }

  /** It ties with the winner, but has more resources. */
  record MoreLoaded(String winner, int resources, int winners) implements Verdict {
    @Override
    public String describe() {
      return "equal score, but has %d resources and %s has %d"
          .formatted(resources, winner, winners);
    }
  }

  /** It ties with the winner, whose name sorts first. */
  record LaterByName(String winner) implements Verdict {
    @Override
    public String describe() {
      return "equal score, but %s comes first by name".formatted(winner);
    }
  }

  /** Nothing was chosen: the resource stays as it is. */
  record NotAsked() implements Verdict {
    @Override
    public String describe() {
      return "not considered: the resource is not managed";
    }
  }
}
