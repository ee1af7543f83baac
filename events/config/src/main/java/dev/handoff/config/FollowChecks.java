package dev.handoff.config;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.SelfFencing;
import java.util.List;

/**
 * Validates groups that use {@code follows} to stay on a database's primary. Another program elects
 * the primary, so the spec must not force the group onto another node, or power off or reboot the
 * primary.
 */
record FollowChecks(ValueChecks values, Origin specOrigin) {
  /**
   * Returns the position and label of the {@code follows} setting from which the probe was created.
   */
  static Origin followsOrigin(Origin specOrigin, Probe.Primary probe) {
    return specOrigin
        .child("groups")
        .child(probe.group())
        .child("follows", "follows")
        .withFallbackLabel("the check that group " + Problems.quote(probe.group()) + " follows");
  }

  void check(ClusterSpec spec, List<Placed<Constraint>> constraints) {
    for (Probe probe : spec.probes()) {
      if (probe instanceof Probe.Primary primary) {
        checkGroupFollowingPrimary(spec, primary, constraints);
      }
    }
  }

  private void checkGroupFollowingPrimary(
      ClusterSpec spec, Probe.Primary probe, List<Placed<Constraint>> constraints) {
    Origin origin = followsOrigin(specOrigin, probe);
    String messagePrefix = "group " + Problems.quote(probe.group()) + " follows a check";
    // Report a missing health check only for a JSON spec. For a YAML file, MonitorReader has
    // already reported it.
    boolean lacksCheck = probe.check() instanceof Monitor.Check.Own && !specOrigin.isInFile();
    if (spec.group(probe.group()).isEmpty() || lacksCheck) {
      values.reportError(
          origin, origin.label() + " is incomplete", "a group of the spec, and a check");
    }
    // Reject fencing, and self-fencing by reboot. If only the beacon died, they would take down a
    // healthy database that is still the primary.
    if (spec.fence() != Fencing.NONE || spec.selfFencing().action() == SelfFencing.Action.REBOOT) {
      values.reportError(
          origin,
          messagePrefix + ", but this spec could power off or reboot a healthy primary",
          "no 'fence', and no self-fencing with 'do: reboot'; the program that elects the primary must"
              + " guard against a second one");
    }
    for (Placed<Constraint> constraint : constraints) {
      if (canKeepGroupOffPrimary(spec, probe.group(), constraint.value())) {
        values.reportError(
            constraint.origin(),
            messagePrefix + ", and this constraint could keep it away from the primary",
            "remove the constraint, or make its condition part of the check; a location of"
                + " -INFINITY may exclude a node that is never the primary");
      }
    }
  }

  private static boolean canKeepGroupOffPrimary(
      ClusterSpec spec, String group, Constraint constraint) {
    return switch (constraint) {
      case Constraint.OnNode onNode ->
          refersToGroup(spec, onNode.group(), group) && onNode.score().isInfinity();
      case Constraint.ByRule byRule ->
          refersToGroup(spec, byRule.group(), group)
              && (byRule.score().isInfinity()
                  || (byRule.score().isMinusInfinity() && dependsOnProbe(spec, byRule)));
      case Constraint.Colocation colocation ->
          refersToGroup(spec, colocation.group(), group) && isMandatory(colocation.score());
      case Constraint.Order _ -> false;
    };
  }

  private static boolean isMandatory(Score score) {
    return score.isInfinity() || score.isMinusInfinity();
  }

  private static boolean dependsOnProbe(ClusterSpec spec, Constraint.ByRule location) {
    return ConstraintChecks.attributesTestedBy(location.rule())
        .anyMatch(name -> spec.probes().stream().map(Probe::name).anyMatch(name::equals));
  }

  private static boolean refersToGroup(ClusterSpec spec, String groupOrResource, String group) {
    return spec.groupOf(groupOrResource).map(GroupSpec::name).filter(group::equals).isPresent();
  }
}
