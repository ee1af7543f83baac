package dev.handoff.beacon.config;

import dev.handoff.config.SpecProblem;
import java.util.List;

/** Result of reading a configuration. */
public sealed interface ConfigResult {

  record Valid(BeaconConfig config) implements ConfigResult {}

  /**
   * The configuration is invalid.
   *
   * @param problems the problems in the order in which they occur in the file; never empty
   */
  record Invalid(List<SpecProblem> problems) implements ConfigResult {
    public Invalid {
      problems = List.copyOf(problems);
    }
  }
}
