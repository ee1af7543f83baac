package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.PlanChecks;
import dev.handoff.config.SpecChecks;
import dev.handoff.controller.orders.Plans;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.testing.Level;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SpecsTest {

  private static final int SEEDS = Level.cases(100, 2_000);

  @ParameterizedTest
  @EnumSource
  void generatesOnlySpecsThatTheControllerAccepts(Provider provider) {
    for (long seed = 0; seed < SEEDS; seed++) {
      ClusterSpec spec = ScenarioGenerator.draw(seed, provider).specs().getFirst();
      assertEquals(List.of(), SpecChecks.findProblems(spec), "seed " + seed + ": " + spec);
    }
  }

  @Test
  void someGroupsHaveAnOptionalService() {
    assertTrue(
        LongStream.range(0, SEEDS)
            .mapToObj(seed -> ScenarioGenerator.draw(seed).specs().getFirst())
            .flatMap(spec -> spec.groups().stream())
            .anyMatch(group -> group.isOptional(group.resources().getLast().name())));
  }

  @ParameterizedTest
  @EnumSource
  void aBeaconAcceptsThePlanOfEverySpec(Provider provider) {
    for (long seed = 0; seed < SEEDS; seed++) {
      ClusterSpec spec = ScenarioGenerator.draw(seed, provider).specs().getFirst();
      Plan plan = Plans.of(spec, spec.nodes().getLast(), NodeSpec::name);
      assertEquals(List.of(), PlanChecks.findProblems(plan), "seed " + seed + ": " + spec);
    }
  }
}
