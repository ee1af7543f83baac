package dev.handoff.lab.scenario;

import java.time.Duration;
import java.util.List;

/** Receives scenario progress. */
public interface ScenarioListener {

  void onStepStart(Scenario.NumberedStep step);

  /**
   * Called when a step has finished.
   *
   * @param detail the observed state or the reason for a failure, which may be empty
   */
  void onStepEnd(Scenario.NumberedStep step, boolean ok, String detail, Duration took);

  /** Receives the text output of a step. */
  void onOutput(Scenario.NumberedStep step, List<String> lines);

  /** Receives the longest client outage of an address since the last fault. */
  void onOutageMeasured(String address, Duration longest);

  /** Called when the scenario has finished, whether it passed or failed. */
  void onScenarioEnd(Scenario scenario, boolean ok, Duration took);
}
