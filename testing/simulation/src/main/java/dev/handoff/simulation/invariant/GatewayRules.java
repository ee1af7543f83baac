package dev.handoff.simulation.invariant;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Works out how a node's loss of its network gateway affects a group, for the simulated clients and
 * for {@link FailoverAndAlertInTime}.
 *
 * <p>It relies on a convention of the simulated specs. A group has a location rule about a ping
 * probe only if its clients connect through the pinged gateway.
 */
public final class GatewayRules {

  private GatewayRules() {}

  /** Returns whether the group's clients can reach a node only through the node's gateway. */
  public static boolean dependsOnGateway(ClusterSpec spec, GroupSpec group) {
    return listRuleScores(spec, group).findAny().isPresent();
  }

  /**
   * Returns whether the node has lost the gateway that the group's clients need. The result is
   * false if {@code node} is null.
   */
  static boolean lacksRequiredGateway(GroupSpec group, @Nullable String node, GroundTruth truth) {
    return node != null
        && truth.node(node).hasLostGateway()
        && dependsOnGateway(truth.initialSpec(), group);
  }

  /**
   * Returns whether the group may stay on an owner that has lost its gateway, because a manual
   * move, stickiness or location scores outweigh the rules about the ping. Nothing outweighs a rule
   * with the score {@code -INFINITY}. The result is also false if the services on the owner do not
   * work.
   */
  static boolean isHeldByScore(
      Fact.RequestUnanswered request, String availableNode, GroundTruth truth) {
    OperatorIntent intent = Objects.requireNonNull(truth.intent());
    ClusterSpec spec = intent.spec();
    GroupSpec group = spec.group(request.group()).orElseThrow();
    String owner = Objects.requireNonNull(request.node());
    Score ruleScore = listRuleScores(spec, group).reduce(Score.ZERO, Score::plus);
    if (!request.trafficDropped() || ruleScore.isMinusInfinity()) {
      return false;
    }
    Score ownerScore =
        group.resources().stream()
            .map(resource -> group.options(resource.name()).meta().resourceStickiness())
            .reduce(ruleScore.plus(sumLocationScores(spec, group, owner)), Score::plus);
    return intent.isPossiblyHeldByManualMove(group.name(), owner)
        || ownerScore.compareTo(sumLocationScores(spec, group, availableNode)) >= 0;
  }

  private static Stream<Score> listRuleScores(ClusterSpec spec, GroupSpec group) {
    return spec.constraints().stream()
        .flatMap(constraint ->
            constraint instanceof Constraint.ByRule rule
                    && rule.group().equals(group.name())
                    && isAboutPing(rule.rule(), spec)
                ? Stream.of(rule.score())
                : Stream.empty());
  }

  private static boolean isAboutPing(Rule rule, ClusterSpec spec) {
    return switch (rule) {
      case Rule.Compare test -> isPing(test.attribute(), spec);
      case Rule.Defined test -> isPing(test.attribute(), spec);
      case Rule.NotDefined test -> isPing(test.attribute(), spec);
      case Rule.All all -> all.rules().stream().anyMatch(it -> isAboutPing(it, spec));
      case Rule.Any any -> any.rules().stream().anyMatch(it -> isAboutPing(it, spec));
      case Rule.Between _ -> false;
    };
  }

  private static boolean isPing(String attribute, ClusterSpec spec) {
    return spec.probes().stream()
        .anyMatch(probe -> probe instanceof Probe.Ping && probe.name().equals(attribute));
  }

  private static Score sumLocationScores(ClusterSpec spec, GroupSpec group, String node) {
    Score sum = Score.ZERO;
    for (Constraint constraint : spec.constraints()) {
      if (constraint instanceof Constraint.OnNode location
          && location.group().equals(group.name())
          && location.node().equals(node)) {
        sum = sum.plus(location.score());
      }
    }
    return sum;
  }
}
