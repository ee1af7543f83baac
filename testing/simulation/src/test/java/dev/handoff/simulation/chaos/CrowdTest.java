package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.testing.Slow;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A simulation that has as many clusters as a company. */
@Slow
class CrowdTest {

  private static final long SEED = 5754;

  @Test
  void aThousandClustersAtOnceKeepEveryGuarantee() {
    ChaosScenario scenario = ScenarioGenerator.crowd(SEED);
    Result result = new Chaos(Set.of(), 1).simulate(scenario, false);

    assertEquals(1_000, scenario.specs().size());
    assertEquals(List.of(), result.violations());
  }
}
