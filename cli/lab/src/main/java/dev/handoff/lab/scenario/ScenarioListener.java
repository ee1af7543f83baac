package dev.handoff.lab.scenario;

import java.time.Duration;
import java.util.List;

/** Receives scenario progress. */
public interface ScenarioListener {

  void onStepStart(Scenario.NumberedStep step);

  /**
   * A step is over.
   *
   * @param detail what was seen
   */
  void onStepEnd(Scenario.NumberedStep step, boolean ok, String detail, Duration took);

  /** Receives the text output of a step. */
  void onOutput(Scenario.NumberedStep step, List<String> lines);

  /** Receives the longest client outage of an address since the last fault. */
  void onOutageMeasured(String address, Duration longest);

  /** The scenario is over. */
  void onScenarioEnd(Scenario scenario, boolean ok, Duration took);
}
