package dev.handoff.controller.selection;

import dev.handoff.events.Beat;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Rule;
import dev.handoff.placement.AttributeCondition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Evaluates the location rules that ban a group from a node only because of the node's probe
 * results, such as a failed ping. Like a service failure, a probe ban means that a healthy node is
 * preferred. It does not mean that the group must stop if no node is healthy.
 */
public record ProbeBans(ClusterSpec spec, GroupSpec group) {

  /**
   * Returns whether a probe rule bans the heartbeat's node, or might ban it. The result is always
   * true while a restarted beacon has not yet run its probes, because placement may then use
   * recorded values that the heartbeat lacks.
   */
  boolean mayExclude(Beat beat) {
    return beat.beacon().measuring() || excludes(beat);
  }

  /**
   * Returns whether the probe values in a heartbeat match a rule that bans the group from the
   * heartbeat's node. The result is false while a restarted beacon has not yet run its probes.
   */
  boolean excludes(Beat beat) {
    return !beat.beacon().measuring()
        && spec.constraints().stream()
            .anyMatch(c ->
                c instanceof Constraint.ByRule constraint
                    && isProbeBan(constraint)
                    && AttributeCondition.matches(constraint.rule(), beat.attributes()));
  }

  /**
   * Returns the name of a probe that fails on the owner, passes on the other node, and makes a
   * location rule prefer the other node, or empty if there is none. A move for this reason counts
   * as a failover, even if the rule only lowers the owner's score.
   */
  Optional<String> findProbeFailingOnOwner(Beat owner, Beat other) {
    return spec.constraints().stream()
        .flatMap(c ->
            c instanceof Constraint.ByRule constraint
                    && probeRulePrefersNode(constraint, other, owner)
                ? AttributeCondition.allIn(constraint.rule())
                : Stream.empty())
        .filter(test -> test.distinguishes(owner.attributes(), other.attributes()))
        .flatMap(
            test -> spec.probes().stream().filter(probe -> probe.name().equals(test.attribute())))
        .filter(probe -> probe.isFailure(owner.attributes().get(probe.name())))
        .map(Probe::name)
        .filter(other.attributes()::containsKey)
        .findFirst();
  }

  /**
   * Returns whether a probe fails on the heartbeat's node, and one of the group's location rules
   * lowers the node's score as a result. A failure alone is not enough, because a rule may also
   * prefer the nodes on which a probe fails.
   */
  public boolean failureLowersScore(Probe probe, Beat beat) {
    return probe.isFailure(beat.attributes().get(probe.name()))
        && spec.constraints().stream()
            .anyMatch(c ->
                c instanceof Constraint.ByRule constraint
                    && isProbeRuleForGroup(constraint)
                    && constraint.score().value() != 0
                    && AttributeCondition.allIn(constraint.rule())
                        .anyMatch(test -> test.attribute().equals(probe.name()))
                    && AttributeCondition.matches(constraint.rule(), beat.attributes())
                        == (constraint.score().value() < 0));
  }

  private boolean probeRulePrefersNode(Constraint.ByRule constraint, Beat candidate, Beat rival) {
    if (!isProbeRuleForGroup(constraint) || constraint.score().value() == 0) {
      return false;
    }
    boolean isBonus = constraint.score().value() > 0;
    return AttributeCondition.matches(constraint.rule(), candidate.attributes()) == isBonus
        && AttributeCondition.matches(constraint.rule(), rival.attributes()) != isBonus;
  }

  /** Returns a copy of the spec in which the given node is exempt from the group's probe bans. */
  ClusterSpec specExemptingNode(String node) {
    Rule isOtherNode = new Rule.Compare("#uname", Rule.Operator.NE, node, Rule.Type.STRING);
    return spec.withConstraints(
        spec.constraints().stream()
            .map(c ->
                c instanceof Constraint.ByRule constraint && isProbeBan(constraint)
                    ? new Constraint.ByRule(
                        constraint.group(),
                        new Rule.All(List.of(constraint.rule(), isOtherNode)),
                        constraint.score())
                    : c)
            .toList());
  }

  private boolean isProbeBan(Constraint.ByRule constraint) {
    return constraint.score().isMinusInfinity() && isProbeRuleForGroup(constraint);
  }

  private boolean isProbeRuleForGroup(Constraint.ByRule constraint) {
    return (constraint.group().equals(group.name()) || group.requiresResource(constraint.group()))
        && testsOnlyProbes(constraint.rule());
  }

  /**
   * Returns whether a rule tests only probes, and so reflects a node's health. A rule that tests a
   * date, or a node attribute from the spec, expresses the operator's intent instead.
   */
  private boolean testsOnlyProbes(Rule rule) {
    return switch (rule) {
      case Rule.All all -> all.rules().stream().allMatch(this::testsOnlyProbes);
      case Rule.Any any -> any.rules().stream().allMatch(this::testsOnlyProbes);
      case Rule.Between _ -> false;
      case Rule.Defined _, Rule.NotDefined _, Rule.Compare _ ->
          AttributeCondition.allIn(rule)
              .allMatch(test ->
                  spec.probes().stream().anyMatch(probe -> probe.name().equals(test.attribute())));
    };
  }
}
