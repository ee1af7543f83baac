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
 * The rules for a group that follows a check. Another program elects the primary, so the spec must
 * neither send the group elsewhere nor act against the database.
 */
record FollowChecks(ValueChecks values, Origin top) {
  /** Returns where the key {@code follows} of a probe's group is written. */
  static Origin origin(Origin top, Probe.Primary probe) {
    return top.key("groups")
        .key(probe.group())
        .key("follows", "follows")
        .orCalled("the check that group " + Problems.quoted(probe.group()) + " follows");
  }

  void check(ClusterSpec spec, List<Placed<Constraint>> constraints) {
    for (Probe probe : spec.probes()) {
      if (probe instanceof Probe.Primary primary) {
        check(spec, primary, constraints);
      }
    }
  }

  private void check(ClusterSpec spec, Probe.Primary probe, List<Placed<Constraint>> constraints) {
    Origin at = origin(top, probe);
    String follows = "group " + Problems.quoted(probe.group()) + " follows a check";
    // The reader has reported a file's empty check already.
    boolean isEmpty = probe.check() instanceof Monitor.Check.Own && !top.isWritten();
    if (spec.group(probe.group()).isEmpty() || isEmpty) {
      values.report(at, at.what() + " is incomplete", "a group of the spec, and a check");
    }
    // Only the beacon has died. The database beside it is healthy, and is still the primary.
    if (spec.fence() != Fencing.NONE || spec.selfFencing().action() == SelfFencing.Action.REBOOT) {
      values.report(
          at,
          follows + ", but this spec could power off or reboot a healthy primary",
          "no 'fence', and no self-fencing with 'do: reboot'; the program that elects the primary must"
              + " guard against a second one");
    }
    for (Placed<Constraint> constraint : constraints) {
      if (contradicts(spec, probe.group(), constraint.value())) {
        values.report(
            constraint.origin(),
            follows + ", and this constraint could keep it away from the primary",
            "remove the constraint, or make its condition part of the check; a location of"
                + " -INFINITY may exclude a node that is never the primary");
      }
    }
  }

  private static boolean contradicts(ClusterSpec spec, String group, Constraint constraint) {
    return switch (constraint) {
      case Constraint.OnNode on -> isIn(spec, on.group(), group) && on.score().isInfinity();
      case Constraint.ByRule by ->
          isIn(spec, by.group(), group)
              && (by.score().isInfinity()
                  || (by.score().isMinusInfinity() && testsAProbe(spec, by)));
      case Constraint.Colocation pair ->
          isIn(spec, pair.group(), group) && isMandatory(pair.score());
      case Constraint.Order _ -> false;
    };
  }

  private static boolean isMandatory(Score score) {
    return score.isInfinity() || score.isMinusInfinity();
  }

  private static boolean testsAProbe(ClusterSpec spec, Constraint.ByRule location) {
    return ConstraintChecks.attributes(location.rule())
        .anyMatch(name -> spec.probes().stream().map(Probe::name).anyMatch(name::equals));
  }

  private static boolean isIn(ClusterSpec spec, String groupOrResource, String group) {
    return spec.groupOf(groupOrResource).map(GroupSpec::name).filter(group::equals).isPresent();
  }
}
