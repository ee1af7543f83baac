package dev.handoff.simulation.invariant;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import java.util.HashMap;
import java.util.Map;

/** Guarantee 10: an evaluation does not decide the same thing again and again. */
final class NoDecisionLoop implements Invariant {

  /** An action may be undone externally during one evaluation, but not this often. */
  private static final int REPEAT_LIMIT = 4;

  private long function;
  private final Map<ClusterEvent, Integer> counts = new HashMap<>();

  @Override
  public String name() {
    return "no-decision-loop";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    if (!(fact instanceof Fact.Committed committed)) {
      return;
    }
    if (committed.view().function() != function) {
      counts.clear();
      function = committed.view().function();
    }
    for (JournalEntry entry : committed.entries()) {
      if (counts.merge(entry.details(), 1, Integer::sum) == REPEAT_LIMIT) {
        violations.report(
            "function %d decided %d times: %s".formatted(function, REPEAT_LIMIT, entry.details()));
      }
    }
  }
}
