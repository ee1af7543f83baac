package dev.handoff.simulation.mutation;

import dev.handoff.simulation.chaos.Chaos;
import dev.handoff.simulation.chaos.Report;
import dev.handoff.simulation.chaos.Result;
import java.util.Set;

/**
 * Runs simulations until one violates an invariant. It runs in its own process, with the mutated
 * class first on the class path. Exit code 1 and the violation: caught; 0: survived.
 */
final class ChaosTrial {

  private ChaosTrial() {}

  /** The argument is the number of seeds. */
  public static void main(String[] seeds) {
    Report report =
        new Chaos(Set.of(), 1)
            .run(1, Integer.parseInt(seeds[0]), result -> result.violations().isEmpty());
    if (!report.broken().isEmpty()) {
      Result first = report.broken().getFirst();
      System.out.printf(
          "%s, seed %d of %s%n",
          first.violations().getFirst().invariant(), report.worlds(), seeds[0]);
      System.out.flush();
      Runtime.getRuntime().halt(1);
    }
    Runtime.getRuntime().halt(0);
  }
}
