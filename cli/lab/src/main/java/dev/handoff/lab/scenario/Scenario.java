package dev.handoff.lab.scenario;

import dev.handoff.events.spec.ClusterSpec;
import java.util.List;
import java.util.Set;

/**
 * A spec and the steps to run on it.
 *
 * @param name used in messages
 * @param poweredOffNodes nodes that are off at the start
 */
public record Scenario(
    String name, ClusterSpec spec, Set<String> poweredOffNodes, List<NumberedStep> steps) {

  public Scenario {
    poweredOffNodes = Set.copyOf(poweredOffNodes);
    steps = List.copyOf(steps);
  }

  /** Returns whether the scenario has texts for a reader. */
  public boolean hasNarration() {
    return steps.stream().anyMatch(numbered -> numbered.step() instanceof ScenarioStep.Say);
  }

  /**
   * A step and its position in the file.
   *
   * @param index counted from one
   */
  public record NumberedStep(int index, String location, ScenarioStep step) {}
}
