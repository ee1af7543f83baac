package dev.handoff.ui.operator;

import dev.handoff.config.Problems;
import dev.handoff.config.SpecProblem;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.operation.Admission;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.placement.ForbiddenNodes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a readable spec may be applied, for every command that checks, writes or applies
 * one. A command that only looks something up in the file does not ask, so that a file which an
 * earlier version accepted still serves it. Open choices are left to the caller, because the lab
 * runs without them and {@code init} makes them.
 */
public final class SpecAcceptance {

  private SpecAcceptance() {}

  /**
   * Returns an invalid result if {@link #checkFile} does, or if the controller would not admit the
   * spec as a new one.
   *
   * @param file the file's name, for messages
   */
  public static SpecResult check(String file, SpecResult result) {
    Optional<String> objection =
        result instanceof SpecResult.Valid valid && valid.refusals().isEmpty()
            ? Admission.refusalReason(valid.spec(), Instant.now())
            : Optional.empty();
    return objection.isEmpty()
        ? checkFile(result)
        : new SpecResult.Invalid(List.of(new SpecProblem(file, 1, 1, objection.get(), "")));
  }

  /**
   * Returns an invalid result if the file has a refusal, and otherwise adds the warnings that need
   * placement. {@code apply} asks only this, because its preview decides on admission, and exempts
   * the spec that the cluster already runs.
   */
  static SpecResult checkFile(SpecResult result) {
    return switch (result) {
      case SpecResult.Invalid invalid -> invalid;
      case SpecResult.Valid valid ->
          valid.refusals().isEmpty()
              ? addPlacementWarnings(valid)
              : new SpecResult.Invalid(valid.refusals());
    };
  }

  /** Returns the result with a further warning for each group that the spec allows on no node. */
  private static SpecResult.Valid addPlacementWarnings(SpecResult.Valid valid) {
    ClusterSpec spec = valid.spec();
    String hint =
        spec.symmetric()
            ? ""
            : "; with 'symmetric-cluster: false', a location must name the group or its first resource";
    List<String> warnings = new ArrayList<>(valid.warnings());
    for (GroupSpec group : spec.groups()) {
      if (ForbiddenNodes.isForbiddenEverywhere(spec, group, null)) {
        String message =
            "group %s may run nowhere: %s%s"
                .formatted(Problems.quote(group.name()), ForbiddenNodes.NO_NODE_ALLOWED, hint);
        warnings.add(valid.groupPlaces().formatWarning(group.name(), message));
      }
    }
    return valid.withWarnings(warnings);
  }
}
