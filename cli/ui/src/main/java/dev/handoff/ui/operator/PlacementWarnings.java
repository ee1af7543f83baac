package dev.handoff.ui.operator;

import dev.handoff.config.Problems;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.placement.ForbiddenNodes;
import java.util.ArrayList;
import java.util.List;

/** The warnings about a spec file that need placement, which the spec's reader cannot call. */
public final class PlacementWarnings {

  private PlacementWarnings() {}

  /** Returns the result with a further warning for each group that the spec allows on no node. */
  public static SpecResult.Valid addTo(SpecResult.Valid valid) {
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
