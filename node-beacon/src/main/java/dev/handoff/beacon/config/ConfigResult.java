package dev.handoff.beacon.config;

import dev.handoff.config.SpecProblem;
import java.util.List;

/** Result of reading a configuration. */
public sealed interface ConfigResult {

  record Valid(BeaconConfig config) implements ConfigResult {}

  /**
   * The configuration is invalid.
   *
   * @param problems at least one, in the order of the file
   */
  record Invalid(List<SpecProblem> problems) implements ConfigResult {
    public Invalid {
      problems = List.copyOf(problems);
    }
  }
}
