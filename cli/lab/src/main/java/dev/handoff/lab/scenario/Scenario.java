package dev.handoff.lab.scenario;

import dev.handoff.events.spec.ClusterSpec;
import java.util.List;
import java.util.Set;

/**
 * A spec and the steps to run on it.
 *
 * @param name used in messages
 * @param off nodes that are off at the start
 */
public record Scenario(String name, ClusterSpec spec, Set<String> off, List<Placed> steps) {

  public Scenario {
    off = Set.copyOf(off);
    steps = List.copyOf(steps);
  }

  /** Returns whether the scenario has texts for a reader. */
  public boolean isStory() {
    return steps.stream().anyMatch(placed -> placed.step() instanceof ScenarioStep.Say);
  }

  /**
   * A step and its position in the file.
   *
   * @param index counted from one
   */
  public record Placed(int index, String place, ScenarioStep step) {}
}
