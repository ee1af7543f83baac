package dev.handoff.placement;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.TargetRoles;
import dev.handoff.placement.PlacementConstraint.OnNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a spec forbids a node for a group, whatever the health of the cluster.
 *
 * <p>The answer comes from a run of placement under the best conditions: the node is the only one,
 * nothing has failed, and each probe has the result that favors the node. So it does not matter how
 * the spec spells the ban. For example, a location may name the node or match it by a rule, may be
 * about the group or one of its resources, or may be missing in an opt-in cluster. The group may
 * also have to run with another group that is forbidden there.
 *
 * <p>A finite score forbids nothing, because stickiness or a manual move can outweigh it.
 */
public final class ForbiddenNodes {

  /** The reason to show for a group that {@link #isForbiddenEverywhere is forbidden everywhere}. */
  public static final String NO_NODE_ALLOWED = "the spec allows it on no node";

  /** Stands for an instance that may yet join a pool, so any rule may favor it. */
  private static final Candidate FUTURE_MEMBER =
      new Candidate("#future-member", Candidate.Availability.ONLINE, Map.of());

  private final ClusterSpec spec;
  private final Candidate node;

  /** The time for rules that test the date, or null to assume the date that favors the node. */
  private final @Nullable Instant now;

  private ForbiddenNodes(ClusterSpec spec, Candidate node, @Nullable Instant now) {
    this.spec = spec;
    this.node = node;
    this.now = now;
  }

  /**
   * Returns whether the spec keeps the group off the node at all times. Such a node does not need
   * to have the group's services installed. The result is false for a node that the spec lacks.
   */
  public static boolean isForbidden(ClusterSpec spec, GroupSpec group, String node) {
    return isForbiddenAt(spec, group, node, null);
  }

  /**
   * Returns whether the spec keeps the group off the node at the given time, or at all times if
   * {@code now} is null. The time matters only for rules that test the date.
   */
  public static boolean isForbiddenAt(
      ClusterSpec spec, GroupSpec group, String node, @Nullable Instant now) {
    if (spec.symmetric() && spec.constraints().isEmpty()) {
      return false;
    }
    return spec.node(node)
        .map(ForbiddenNodes::toCandidate)
        .filter(found -> !new ForbiddenNodes(spec, found, now).findExcluded(group).isEmpty())
        .isPresent();
  }

  /**
   * Returns whether the spec keeps the group off all its nodes, and off every instance that could
   * join one of its pools.
   *
   * @param now the time for rules that test the date, or null to ask about all times
   */
  public static boolean isForbiddenEverywhere(
      ClusterSpec spec, GroupSpec group, @Nullable Instant now) {
    return spec.nodes().stream().allMatch(node -> isForbiddenAt(spec, group, node.name(), now))
        && (spec.pools().isEmpty()
            || !new ForbiddenNodes(spec, FUTURE_MEMBER, now).findExcluded(group).isEmpty());
  }

  /**
   * Returns the resource for which the spec forbids the node, if placement could still put the
   * resources before it there. Returns empty if the node is allowed, or is forbidden for them all.
   */
  public static Optional<String> findLaterForbiddenResource(
      ClusterSpec spec, GroupSpec group, String node) {
    if (spec.constraints().stream().noneMatch(each -> isAboutAResource(spec, each))) {
      return Optional.empty();
    }
    return spec.node(node)
        .map(ForbiddenNodes::toCandidate)
        .flatMap(
            found -> new ForbiddenNodes(spec, found, null).findExcluded(group).stream().findFirst())
        .filter(first -> !first.equals(group.resources().getFirst().name()));
  }

  private static Candidate toCandidate(NodeSpec node) {
    return new Candidate(node.name(), Candidate.Availability.ONLINE, node.attributes());
  }

  private static boolean isAboutAResource(ClusterSpec spec, Constraint constraint) {
    return switch (constraint) {
      case Constraint.OnNode on -> spec.group(on.group()).isEmpty();
      case Constraint.ByRule by -> spec.group(by.group()).isEmpty();
      case Constraint.Colocation pair -> spec.group(pair.group()).isEmpty();
      case Constraint.Order _ -> false;
    };
  }

  /**
   * Returns the resources that the group needs, and that cannot run on the node, in their order.
   */
  private List<String> findExcluded(GroupSpec group) {
    List<OnNode> locations = new ArrayList<>();
    spec.constraints().forEach(each -> toLocationOnNode(each).ifPresent(locations::add));
    // Skip placement if nothing can exclude the node, because one evaluation asks many times.
    if (spec.symmetric() && locations.stream().noneMatch(on -> on.score().isMinusInfinity())) {
      return List.of();
    }
    List<PlacementConstraint> constraints = new ArrayList<>(locations);
    for (Constraint constraint : spec.constraints()) {
      if (constraint instanceof Constraint.Colocation pair && pair.score().isInfinity()) {
        constraints.add(SpecConversion.toPlacementConstraint(spec, "", pair));
      }
    }
    Set<String> colocated = spec.colocatedWith(Set.of(group.name()));
    List<Unit> units =
        spec.groups().stream()
            .filter(each -> colocated.contains(each.name()))
            .map(ForbiddenNodes::toHealthyUnit)
            .toList();
    var policy = new Policy(spec.symmetric(), false);
    var problem = new PlacementProblem(Instant.EPOCH, policy, List.of(node), units, constraints);
    return Placement.place(problem).unit(group.name()).stream()
        .flatMap(unit -> unit.unplacedMembers().stream())
        .filter(resource -> isNeeded(group, resource))
        .toList();
  }

  /**
   * Returns whether a node is of no use to the group without this resource. A resource that the
   * spec stops is not needed, unless it is the first one, which stands for the stopped group.
   */
  private static boolean isNeeded(GroupSpec group, String resource) {
    return group.resources().getFirst().name().equals(resource)
        || (!group.isOptional(resource)
            && TargetRoles.startedResources(group).stream()
                .map(Resource::name)
                .anyMatch(resource::equals));
  }

  private static Unit toHealthyUnit(GroupSpec group) {
    return SpecConversion.toUnit(
        group, each -> new Member(each.name(), Member.Settings.DEFAULT, Member.Observed.STOPPED));
  }

  /**
   * Returns what a location constraint means for the node at best: a ban if it certainly bans the
   * node, a score of 0 if it may name the node, and otherwise empty.
   */
  private Optional<OnNode> toLocationOnNode(Constraint constraint) {
    return switch (constraint) {
      case Constraint.OnNode on when on.node().equals(node.name()) ->
          Optional.of(createLocation(on.group(), on.score()));
      case Constraint.ByRule by when matchesAtBest(by.rule(), !by.score().isMinusInfinity()) ->
          Optional.of(createLocation(by.group(), by.score()));
      case Constraint.OnNode _, Constraint.ByRule _, Constraint.Colocation _, Constraint.Order _ ->
          Optional.empty();
    };
  }

  private OnNode createLocation(String subject, Score score) {
    return OnNode.configured(
        "", subject, node.name(), score.isMinusInfinity() ? score : Score.ZERO);
  }

  /**
   * Returns whether a rule matches the node, if each test whose result can change gives {@code
   * favorable}. Rules have no negation, so that is also the most favorable result of the whole.
   */
  private boolean matchesAtBest(Rule rule, boolean favorable) {
    return switch (rule) {
      case Rule.All all -> all.rules().stream().allMatch(part -> matchesAtBest(part, favorable));
      case Rule.Any any -> any.rules().stream().anyMatch(part -> matchesAtBest(part, favorable));
      case Rule.Between _ -> now == null ? favorable : RuleEvaluator.matches(rule, node, now);
      case Rule.Defined _, Rule.NotDefined _, Rule.Compare _ ->
          (node.equals(FUTURE_MEMBER) || AttributeCondition.allIn(rule).anyMatch(this::testsProbe))
              ? favorable
              : RuleEvaluator.matches(rule, node, Instant.EPOCH);
    };
  }

  private boolean testsProbe(AttributeCondition test) {
    return spec.probes().stream().anyMatch(probe -> probe.name().equals(test.attribute()));
  }
}
