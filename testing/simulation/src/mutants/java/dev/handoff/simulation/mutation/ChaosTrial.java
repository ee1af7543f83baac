package dev.handoff.simulation.mutation;

import dev.handoff.simulation.chaos.Chaos;
import dev.handoff.simulation.chaos.Report;
import dev.handoff.simulation.chaos.Result;
import java.time.Duration;
import java.util.Set;

/**
 * Runs simulations until one violates an invariant. It runs in its own process, with the mutated
 * class first on the class path. Exit code 1 and the violation: caught; 0: survived.
 */
final class ChaosTrial {

  private ChaosTrial() {}

  /** The arguments are the first seed, the number of seeds, and the limit of CPU seconds. */
  public static void main(String[] args) {
    long limitSeconds = Long.parseLong(args[2]);
    Report report =
        new Chaos(Set.of(), 1)
            .run(
                Long.parseLong(args[0]),
                Integer.parseInt(args[1]),
                result -> result.violations().isEmpty() && cpuSeconds() < limitSeconds);
    if (!report.broken().isEmpty()) {
      Result first = report.broken().getFirst();
      System.out.printf(
          "%s after %d seeds and %d CPU seconds, seed %d%n",
          first.violations().getFirst().invariant(),
          report.worlds(),
          cpuSeconds(),
          first.scenario().seed());
      System.out.flush();
      Runtime.getRuntime().halt(1);
    }
    Runtime.getRuntime().halt(0);
  }

  /** Counts the whole process, with its start and its compiler. */
  private static long cpuSeconds() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toSeconds();
  }
}
