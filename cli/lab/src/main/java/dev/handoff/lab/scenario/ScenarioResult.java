package dev.handoff.lab.scenario;

import dev.handoff.config.SpecProblem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Result of reading a scenario. */
public sealed interface ScenarioResult {

  /**
   * The result for a valid scenario file.
   *
   * @param specText the text of the spec's file, or null if the scenario embeds its spec
   * @param warnings likely mistakes, one per line
   */
  record Valid(Scenario scenario, @Nullable String specText, List<String> warnings)
      implements ScenarioResult {
    public Valid {
      warnings = List.copyOf(warnings);
    }
  }

  /**
   * The result for a scenario file that is invalid, or whose spec is invalid.
   *
   * @param problems one or more problems, in the order in which they occur in the file
   */
  record Invalid(List<SpecProblem> problems) implements ScenarioResult {
    public Invalid {
      problems = List.copyOf(problems);
    }

    /** Returns one line per problem. */
    @Override
    public String toString() {
      return String.join("\n", problems.stream().map(SpecProblem::toString).toList());
    }
  }
}
