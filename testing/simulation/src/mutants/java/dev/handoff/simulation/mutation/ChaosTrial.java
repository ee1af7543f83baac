package dev.handoff.simulation.mutation;

import dev.handoff.simulation.chaos.Chaos;
import dev.handoff.simulation.chaos.Report;
import dev.handoff.simulation.chaos.Result;
import dev.handoff.simulation.invariant.Violation;
import java.time.Duration;
import java.util.Set;

/**
 * Runs simulations for a budget of CPU time. It runs in its own process, with the mutated class
 * first on the class path. It prints a line for each violation, with the checker, the seed and the
 * CPU seconds so far. Its last line is the number of seeds that it has played.
 */
final class ChaosTrial {

  private ChaosTrial() {}

  /** The arguments are the first seed, the most seeds to play, and the budget in CPU seconds. */
  public static void main(String[] args) {
    long budgetSeconds = Long.parseLong(args[2]);
    Report report =
        new Chaos(Set.of(), 1)
            .run(
                Long.parseLong(args[0]),
                Integer.parseInt(args[1]),
                result -> {
                  print(result);
                  return cpuSeconds() < budgetSeconds;
                });
    System.out.println(report.worlds());
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }

  private static void print(Result result) {
    for (Violation violation : result.violations()) {
      System.out.printf(
          "%s %d %d%n", violation.invariant(), result.scenario().seed(), cpuSeconds());
    }
  }

  /** Counts the whole process, with its start and its compiler. */
  private static long cpuSeconds() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toSeconds();
  }
}
