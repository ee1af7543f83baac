package dev.handoff.lab.scenario;

import dev.handoff.config.SpecProblem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Result of reading a scenario. */
public sealed interface ScenarioResult {

  /**
   * The file is valid.
   *
   * @param specText the text of the spec's file; null: the scenario embeds its spec
   * @param warnings likely mistakes, one per line
   */
  record Valid(Scenario scenario, @Nullable String specText, List<String> warnings)
      implements ScenarioResult {
    public Valid {
      warnings = List.copyOf(warnings);
    }
  }

  /**
   * The file, or the spec that it names, cannot be used.
   *
   * @param problems at least one, in the order of the file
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
