package dev.handoff.config;

import dev.handoff.events.spec.ClusterSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of reading a spec. */
public sealed interface SpecResult {

  /**
   * The file is a spec.
   *
   * @param text the YAML as it was read; null: the spec is embedded in another document
   * @param warnings one line for each setting that is valid but probably unintended
   */
  record Valid(ClusterSpec spec, @Nullable String text, List<String> warnings)
      implements SpecResult {
    public Valid {
      warnings = List.copyOf(warnings);
    }
  }

  /**
   * The file is not a spec.
   *
   * @param problems all that was found, at least one, in the order of the file
   */
  record Invalid(List<SpecProblem> problems) implements SpecResult {
    public Invalid {
      problems = List.copyOf(problems);
    }

    /** Every problem on a line of its own. */
    @Override
    public String toString() {
      return String.join("\n", problems.stream().map(SpecProblem::toString).toList());
    }
  }
}
