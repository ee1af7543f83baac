package dev.handoff.placement;

import dev.handoff.events.spec.Score;
import java.util.List;

/** Determines why each node was chosen or not. */
final class Judge {

  private final ScoreTable table;
  private final ScoreTrace trace;
  private final int winner;
  private final int member;

  /**
   * Prepares the verdicts on the nodes for one member.
   *
   * @param winner the index of the chosen node, or -1 if no node was chosen
   */
  Judge(ScoreTable table, ScoreTrace trace, int winner, int member) {
    this.table = table;
    this.trace = trace;
    this.winner = winner;
    this.member = member;
  }

  Verdict verdictForNode(int node, List<Term> terms) {
    if (table.managed[member] && table.problem.policy().stopAll() && isEligible(node)) {
      return new Verdict.AllStopped();
    }
    if (!table.managed[member] || (winner < 0 && isEligible(node))) {
      return new Verdict.NotConsidered();
    }
    if (!isEligible(node)) {
      return new Verdict.NotEligible(lowestScoringTerm(terms));
    }
    return node == winner ? explainWhyChosen() : explainWhyNotChosen(node);
  }

  private boolean isEligible(int node) {
    return table.available[node] && table.effectiveScore(member, node) >= 0;
  }

  /** Returns the term with the lowest score. */
  static Term lowestScoringTerm(List<Term> terms) {
    Term lowest = null;
    for (Term term : terms) {
      if (lowest == null || term.score().compareTo(lowest.score()) < 0) {
        lowest = term;
      }
    }
    if (lowest == null) {
      throw new IllegalStateException("a node is refused for no reason");
    }
    return lowest;
  }

  private Verdict explainWhyChosen() {
    boolean isOnlyEligibleNode = true;
    boolean tie = false;
    boolean lessLoaded = true;
    for (int node = 0; node < table.nodeCount; node++) {
      if (node != winner && isEligible(node)) {
        isOnlyEligibleNode = false;
        if (table.effectiveScore(member, node) == table.effectiveScore(member, winner)) {
          tie = true;
          lessLoaded &= trace.loadAtPlacement(member, winner) < trace.loadAtPlacement(member, node);
        }
      }
    }
    if (isOnlyEligibleNode) {
      return Verdict.Chosen.ONLY_ONE_LEFT;
    }
    if (!tie) {
      return Verdict.Chosen.HIGHEST_SCORE;
    }
    if (winner == table.currentNode[member]
        && (table.effectiveScore(member, winner) > 0 || !lessLoaded)) {
      return Verdict.Chosen.STAYS_PUT;
    }
    return lessLoaded ? Verdict.Chosen.LEAST_LOADED : Verdict.Chosen.FIRST_BY_NAME;
  }

  private Verdict explainWhyNotChosen(int node) {
    String winnerName = table.nodes.get(winner);
    int scoreDifference = table.effectiveScore(member, winner) - table.effectiveScore(member, node);
    if (scoreDifference > 0) {
      return new Verdict.LowerScore(winnerName, Score.of(scoreDifference));
    }
    boolean runsOnWinner = winner == table.currentNode[member];
    if (runsOnWinner && table.effectiveScore(member, winner) > 0) {
      return new Verdict.NotWhereItRuns(winnerName);
    }
    int load = trace.loadAtPlacement(member, node);
    int winnerLoad = trace.loadAtPlacement(member, winner);
    if (load > winnerLoad) {
      return new Verdict.MoreLoaded(winnerName, load, winnerLoad);
    }
    return runsOnWinner
        ? new Verdict.NotWhereItRuns(winnerName)
        : new Verdict.LaterByName(winnerName);
  }
}
