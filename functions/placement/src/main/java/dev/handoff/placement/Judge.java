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
   * @param winner -1 when no node was chosen
   */
  Judge(ScoreTable table, ScoreTrace trace, int winner, int member) {
    this.table = table;
    this.trace = trace;
    this.winner = winner;
    this.member = member;
  }

  Verdict verdict(int node, List<Term> terms) {
    if (!table.managed[member] || (winner < 0 && isEligible(node))) {
      return new Verdict.NotAsked();
    }
    if (!isEligible(node)) {
      return new Verdict.NotEligible(decisive(terms));
    }
    return node == winner ? won() : lost(node);
  }

  private boolean isEligible(int node) {
    return table.available[node] && table.worth(member, node) >= 0;
  }

  /** Returns the term with the lowest score. */
  static Term decisive(List<Term> terms) {
    Term decisive = null;
    for (Term term : terms) {
      if (decisive == null || term.score().compareTo(decisive.score()) < 0) {
        decisive = term;
      }
    }
    if (decisive == null) {
      throw new IllegalStateException("a node is refused for no reason");
    }
    return decisive;
  }

  private Verdict won() {
    boolean alone = true;
    boolean tie = false;
    boolean lessLoaded = true;
    for (int node = 0; node < table.nodeCount; node++) {
      if (node != winner && isEligible(node)) {
        alone = false;
        if (table.worth(member, node) == table.worth(member, winner)) {
          tie = true;
          lessLoaded &= trace.load(member, winner) < trace.load(member, node);
        }
      }
    }
    if (alone) {
      return Verdict.Chosen.ONLY_ONE_LEFT;
    }
    if (!tie) {
      return Verdict.Chosen.HIGHEST_SCORE;
    }
    if (winner == table.current[member] && (table.worth(member, winner) > 0 || !lessLoaded)) {
      return Verdict.Chosen.STAYS_PUT;
    }
    return lessLoaded ? Verdict.Chosen.LEAST_LOADED : Verdict.Chosen.FIRST_BY_NAME;
  }

  private Verdict lost(int node) {
    String name = table.nodes.get(winner);
    int by = table.worth(member, winner) - table.worth(member, node);
    if (by > 0) {
      return new Verdict.LowerScore(name, Score.of(by));
    }
    boolean current = winner == table.current[member];
    if (current && table.worth(member, winner) > 0) {
      return new Verdict.NotWhereItRuns(name);
    }
    int load = trace.load(member, node);
    int winners = trace.load(member, winner);
    if (load > winners) {
      return new Verdict.MoreLoaded(name, load, winners);
    }
    return current ? new Verdict.NotWhereItRuns(name) : new Verdict.LaterByName(name);
  }
}
