package dev.handoff.config;

import dev.handoff.events.spec.ClusterSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of reading a spec. */
public sealed interface SpecResult {

  /**
   * The result for a valid spec.
   *
   * @param text the YAML as it was read, or null if the spec is embedded in another document
   * @param refusals the mistakes for which the file must not be applied, although it is readable
   * @param warnings one line for each setting that is valid but probably unintended
   * @param openChoices the choices that the file must make before it is applied
   */
  record Valid(
      ClusterSpec spec,
      @Nullable String text,
      List<SpecProblem> refusals,
      List<String> warnings,
      List<OpenChoice> openChoices,
      GroupPlaces groupPlaces)
      implements SpecResult {
    public Valid {
      refusals = List.copyOf(refusals);
      warnings = List.copyOf(warnings);
      openChoices = List.copyOf(openChoices);
    }

    /** Returns a copy with other warnings. */
    public Valid withWarnings(List<String> newWarnings) {
      return new Valid(spec, text, refusals, newWarnings, openChoices, groupPlaces);
    }

    /** Returns the message with which a command refuses the file for its open choices. */
    public String describeOpenChoices() {
      return String.join("\n", openChoices.stream().map(OpenChoice::toString).toList());
    }
  }

  /**
   * The result for a spec that has errors.
   *
   * @param problems the errors, sorted by their position in the file; never empty
   */
  record Invalid(List<SpecProblem> problems) implements SpecResult {
    public Invalid {
      problems = List.copyOf(problems);
    }

    /** Returns all errors, one per line. */
    @Override
    public String toString() {
      return String.join("\n", problems.stream().map(SpecProblem::toString).toList());
    }
  }
}
