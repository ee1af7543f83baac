package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.Slow;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each planted bug is reported by the checker of the guarantee that it breaks. */
@Slow
class PlantedBugTest {

  private static final int SEEDS = 60;

  @ParameterizedTest
  @EnumSource(PlantedBug.class)
  void isReportedByItsCheckerWithinAFewSeeds(PlantedBug bug) {
    Report report = new Chaos(Set.of(bug), 1).run(1, SEEDS, result -> !names(result, bug));

    assertTrue(
        report.broken().stream().anyMatch(result -> names(result, bug)),
        () ->
            "%s: %s did not report it in %d seeds, only %s did"
                .formatted(bug, bug.invariant(), SEEDS, report.violations()));
  }

  private static boolean names(Result result, PlantedBug bug) {
    return result.violations().stream().anyMatch(v -> v.invariant().equals(bug.invariant()));
  }
}
