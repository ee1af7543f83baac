package dev.handoff.simulation.invariant;

import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the operators of a cluster have asked for: the spec, maintenance mode, standbys, bans and
 * manual moves. Instances are immutable.
 *
 * <p>The checkers work this out from the operators' commands, independently of the controller. They
 * use the journal only to learn which commands were accepted, because the reply to a command can be
 * lost.
 */
public final class OperatorIntent {
  private enum Kind {
    MAINTENANCE,
    DESTROY,
    STANDBY,
    MOVE,
    BAN,
    /**
     * A ban that may or may not apply to this node. If an operator bans a group during a handover
     * without naming a node, the checkers cannot tell which of the involved nodes was banned.
     */
    POSSIBLE_BAN
  }

  /**
   * The lasting effect of a command. {@code group} or {@code node} is an empty string if the
   * command does not name one.
   */
  private record Effect(Kind kind, String group, String node, ExpiryWindow expiry) {
    boolean matches(Kind other, String ofGroup, String onNode) {
      return kind == other && group.equals(ofGroup) && node.equals(onNode);
    }

    boolean bans(String ofGroup, String onNode) {
      return matches(Kind.BAN, ofGroup, onNode) || matches(Kind.POSSIBLE_BAN, ofGroup, onNode);
    }
  }

  private final ClusterSpec spec;
  private final List<Effect> effects;

  /** Creates the intent of a new cluster, for which no command has been given yet. */
  OperatorIntent(ClusterSpec spec) {
    this(spec, List.of());
  }

  private OperatorIntent(ClusterSpec spec, List<Effect> effects) {
    this.spec = spec;
    this.effects = effects;
  }

  /** Returns the spec that is in force, including the current members of its pools. */
  public ClusterSpec spec() {
    return spec;
  }

  public boolean isInMaintenance() {
    return hasEffect(effect -> effect.kind() == Kind.MAINTENANCE);
  }

  /** Returns whether an operator has asked to destroy the cluster. */
  public boolean isBeingDestroyed() {
    return hasEffect(effect -> effect.kind() == Kind.DESTROY);
  }

  boolean isOnStandby(String node) {
    return hasEffect(effect -> effect.matches(Kind.STANDBY, "", node));
  }

  /**
   * Returns whether a manual move may be keeping the group on this node. A move that names no
   * target node may be keeping the group on any node.
   */
  boolean isPossiblyHeldByManualMove(String group, String node) {
    return hasEffect(
        effect -> effect.matches(Kind.MOVE, group, node) || effect.matches(Kind.MOVE, group, ""));
  }

  /**
   * Returns whether a standby, a ban or a location constraint may exclude this node for the group.
   * The result is also true for a ban that only possibly applies, or that may just have expired.
   */
  public boolean possiblyExcludes(String group, String node) {
    return isOnStandby(node)
        || hasEffect(effect -> effect.bans(group, node))
        || isExcludedBySpec(group, node);
  }

  /**
   * Returns whether the spec keeps the group off the node, in one of the ways that the simulation
   * writes. It does not ask placement, whose answer the checkers verify.
   */
  boolean isExcludedBySpec(String group, String node) {
    boolean isAllowed = spec.symmetric();
    for (Constraint constraint : spec.constraints()) {
      if (constraint instanceof Constraint.OnNode(String subject, String named, Score score)
          && named.equals(node)
          && groupOf(subject).equals(group)) {
        if (score.isMinusInfinity()) {
          return true;
        }
        isAllowed = true;
      } else if (constraint instanceof Constraint.ByRule(String subject, Rule rule, Score score)
          && subject.equals(group)
          && selectsNode(rule, node)) {
        if (score.isMinusInfinity()) {
          return true;
        }
        isAllowed = true;
      }
    }
    return !isAllowed;
  }

  /** Returns whether a rule asks for the node's name, or for an attribute that the node has. */
  private boolean selectsNode(Rule rule, String node) {
    return rule instanceof Rule.Compare test
        && test.operator() == Rule.Operator.EQ
        && test.value()
            .equals(
                test.attribute().equals("#uname")
                    ? node
                    : spec.node(node).map(n -> n.attributes().get(test.attribute())).orElse(null));
  }

  /** Returns whether a rule merely names a node, and so says nothing about the node's health. */
  static boolean namesNode(Rule rule) {
    return rule instanceof Rule.Compare test && test.attribute().equals("#uname");
  }

  /**
   * Returns a description of the standby or ban that certainly excludes this node for the group, or
   * empty if there is none.
   */
  Optional<String> findCertainExclusion(
      String group, String node, GroundTruth truth, long nowNanos) {
    if (isOnStandby(node)) {
      return Optional.of("it is on standby");
    }
    return isCertainlyBanned(group, node, truth, nowNanos)
        ? Optional.of("it is banned")
        : Optional.empty();
  }

  /** Returns whether the group is banned from the node, and the ban cannot have expired yet. */
  boolean isCertainlyBanned(String group, String node, GroundTruth truth, long nowNanos) {
    return hasEffect(effect ->
        effect.matches(Kind.BAN, group, node)
            && effect.expiry().isCertainlyInForce(truth, nowNanos));
  }

  /** Returns whether maintenance mode is on, and cannot have expired yet. */
  boolean isCertainlyInMaintenance(GroundTruth truth, long nowNanos) {
    return hasEffect(effect ->
        effect.kind() == Kind.MAINTENANCE && effect.expiry().isCertainlyInForce(truth, nowNanos));
  }

  /** Returns the expiry of each command in force that has a limited lifetime. */
  Stream<ExpiryWindow> expiries() {
    return effects.stream()
        .map(Effect::expiry)
        .filter(expiry -> !expiry.equals(ExpiryWindow.NEVER));
  }

  /** Returns a copy without the commands that this invocation must regard as expired. */
  OperatorIntent withoutExpired(InvocationView view, GroundTruth truth) {
    return withoutEffects(effect -> effect.expiry().hasCertainlyExpired(view, truth));
  }

  /**
   * Returns a copy with a new spec. Commands that name a group or node which the new spec lacks are
   * dropped.
   */
  OperatorIntent withSpec(ClusterSpec next) {
    return new OperatorIntent(next, effects)
        .withoutEffects(effect ->
            (!effect.group().isEmpty() && next.group(effect.group()).isEmpty())
                || (!effect.node().isEmpty() && next.node(effect.node()).isEmpty()));
  }

  /**
   * Returns the intent after a command, following the rules in docs/reference/commands.md.
   *
   * @param journal supplies a group's current nodes, for a ban that names no node
   * @param toExpiry converts the command's lifetime to its expiry. It receives null if the command
   *     uses the default lifetime
   */
  OperatorIntent afterCommand(
      OperatorCommand command,
      JournalState journal,
      Function<@Nullable Lifetime, ExpiryWindow> toExpiry) {
    return switch (command) {
      case OperatorCommand.Apply(ClusterSpec next, _, _, _) ->
          withoutEffects(effect -> effect.kind() == Kind.DESTROY)
              .withSpec(next.withMembersOf(spec));
      case OperatorCommand.Move(String target, String node, Lifetime lifetime, _, _) -> {
        String group = groupOf(target);
        String to = Objects.requireNonNullElse(node, "");
        yield withoutEffects(effect ->
                effect.bans(group, to)
                    || (effect.kind() == Kind.MOVE && effect.group().equals(group)))
            .withEffect(Kind.MOVE, group, to, toExpiry.apply(lifetime));
      }
      case OperatorCommand.Ban(String target, String node, Lifetime lifetime, _) -> {
        String group = groupOf(target);
        yield withBanOnOneOf(
            group,
            node == null ? journal.group(group).involvedNodes() : Set.of(node),
            toExpiry.apply(lifetime));
      }
      case OperatorCommand.Clear(String target, String node) ->
          withoutEffects(effect ->
              effect.group().equals(groupOf(target))
                  && (node == null || effect.node().equals(node)));
      case OperatorCommand.Standby(String node, _) ->
          withEffect(Kind.STANDBY, "", node, ExpiryWindow.NEVER);
      case OperatorCommand.Online(String node) ->
          withoutEffects(effect -> effect.matches(Kind.STANDBY, "", node));
      case OperatorCommand.Maintenance(boolean on, Lifetime lifetime) -> {
        OperatorIntent withoutMaintenance =
            withoutEffects(effect -> effect.kind() == Kind.MAINTENANCE);
        yield on
            ? withoutMaintenance.withEffect(Kind.MAINTENANCE, "", "", toExpiry.apply(lifetime))
            : withoutMaintenance;
      }
      case OperatorCommand.Destroy _ -> withEffect(Kind.DESTROY, "", "", ExpiryWindow.NEVER);
      case OperatorCommand.Cleanup _ -> this;
    };
  }

  /**
   * Returns a copy with a ban of the group from one of {@code nodes}. With a single node, the ban
   * is certain, and replaces any earlier ban or move for that node. With several nodes, it is
   * unknown which one was banned, so each gets a possible ban, and their earlier bans become
   * possible bans too.
   */
  private OperatorIntent withBanOnOneOf(String group, Set<String> nodes, ExpiryWindow expiry) {
    if (nodes.size() == 1) {
      String node = nodes.iterator().next();
      return withoutEffects(effect -> effect.group().equals(group) && effect.node().equals(node))
          .withEffect(Kind.BAN, group, node, expiry);
    }
    OperatorIntent next = this;
    for (Effect earlier : effects) {
      if (nodes.stream().anyMatch(node -> earlier.matches(Kind.BAN, group, node))) {
        next =
            next.withoutEffects(earlier::equals)
                .withEffect(Kind.POSSIBLE_BAN, group, earlier.node(), earlier.expiry());
      }
    }
    for (String node : nodes) {
      next = next.withEffect(Kind.POSSIBLE_BAN, group, node, expiry);
    }
    return next;
  }

  /**
   * Returns the name of the group that a command refers to. A command may name either the group or
   * one of its resources.
   */
  String groupOf(String target) {
    return spec.groupOf(target).map(GroupSpec::name).orElse(target);
  }

  private boolean hasEffect(Predicate<Effect> filter) {
    return effects.stream().anyMatch(filter);
  }

  private OperatorIntent withEffect(Kind kind, String group, String node, ExpiryWindow expiry) {
    Effect added = new Effect(kind, group, node, expiry);
    return new OperatorIntent(spec, Stream.concat(effects.stream(), Stream.of(added)).toList());
  }

  private OperatorIntent withoutEffects(Predicate<Effect> filter) {
    return hasEffect(filter)
        ? new OperatorIntent(spec, effects.stream().filter(filter.negate()).toList())
        : this;
  }
}
