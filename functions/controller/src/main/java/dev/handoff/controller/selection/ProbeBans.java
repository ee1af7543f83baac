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
 * The location rules that ban a group from a node only because of what its probes measure. Like a
 * failure, such a ban says that the node is worse than a healthy one, and not that the group must
 * stop.
 */
public record ProbeBans(ClusterSpec spec, GroupSpec group) {

  /**
   * Returns whether one of these rules holds for a node, or may hold. After a restart of its
   * beacon, placement judges a node by values that its beat lacks.
   */
  boolean mayExclude(Beat beat) {
    return beat.beacon().measuring() || excludes(beat);
  }

  /** Returns whether one of these rules holds for the node of this beat. */
  boolean excludes(Beat beat) {
    return !beat.beacon().measuring()
        && spec.constraints().stream()
            .anyMatch(c ->
                c instanceof Constraint.ByRule constraint
                    && isProbeBan(constraint)
                    && AttributeCondition.matches(constraint.rule(), beat.attributes()));
  }

  /**
   * Returns a probe that fails on the owner and passes on another node, and by which a rule ranks
   * that node higher. A move there is a failover, as it is under a ban.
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
   * Returns whether a probe fails on the node of this beat, and a rule of the group lowers that
   * node's score for it. A rule may also favour the nodes on which a command fails.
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

  /** Returns the spec in which these rules ban every node but this one. */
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
   * Returns whether a rule tests nothing but probes. A date, or an attribute that the spec gives a
   * node, expresses what the operator wants.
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
