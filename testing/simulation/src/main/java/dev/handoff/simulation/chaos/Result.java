package dev.handoff.simulation.chaos;

import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.RunStatistics;
import dev.handoff.simulation.invariant.Violation;
import java.util.List;

/**
 * The result of a scenario.
 *
 * @param nanos of virtual time
 * @param digest a hash of the whole history; equal for equal scenarios
 * @param violations the first of each invariant
 * @param lines the timeline, if it was asked for
 */
public record Result(
    ChaosScenario scenario,
    long nanos,
    long digest,
    List<Violation> violations,
    RunStatistics tally,
    List<History.Line> lines) {

  public Result {
    violations = List.copyOf(violations);
    lines = List.copyOf(lines);
  }
}
