package dev.handoff.controller.change;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.placement.ForbiddenNodes;
import java.time.Instant;
import java.util.Optional;

/** Tells a preview that the spec itself keeps a group from starting. */
public final class WithheldStart {

  private WithheldStart() {}

  /**
   * Returns the preview's line for a group that the spec stops or allows nowhere, or else empty.
   */
  public static Optional<String> describe(ClusterSpec spec, GroupSpec group, Instant now) {
    if (spec.stops(group)) {
      return Optional.of(group.name() + " does not start: the spec stops it");
    }
    return ForbiddenNodes.isForbiddenEverywhere(spec, group, now)
        ? Optional.of(group.name() + " does not start: " + ForbiddenNodes.NO_NODE_ALLOWED)
        : Optional.empty();
  }
}
