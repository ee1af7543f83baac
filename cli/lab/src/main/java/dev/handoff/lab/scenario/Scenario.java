package dev.handoff.lab.scenario;

import dev.handoff.events.spec.ClusterSpec;
import java.util.List;
import java.util.Set;

/**
 * A cluster spec and the steps to run on that cluster.
 *
 * @param name the scenario's name in messages
 * @param poweredOffNodes the nodes that are powered off at the start
 */
public record Scenario(
    String name, ClusterSpec spec, Set<String> poweredOffNodes, List<NumberedStep> steps) {

  public Scenario {
    poweredOffNodes = Set.copyOf(poweredOffNodes);
    steps = List.copyOf(steps);
  }

  /** Returns whether the scenario has {@code say} steps, which narrate it for the user. */
  public boolean hasNarration() {
    return steps.stream().anyMatch(numbered -> numbered.step() instanceof ScenarioStep.Say);
  }

  /**
   * A step and its position in the file.
   *
   * @param index the number of the step, starting at 1
   */
  public record NumberedStep(int index, String location, ScenarioStep step) {}
}
