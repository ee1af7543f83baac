package dev.handoff.events;

import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An operator's command to the controller. Each is safe to repeat. */
public sealed interface OperatorCommand {

  /**
   * The default lifetime of a move or ban. A forgotten one must not affect a failover weeks later.
   */
  Duration DEFAULT_LIFETIME = Duration.ofHours(1);

  /**
   * Stores a spec, which creates the cluster if it is not there.
   *
   * @param text the YAML that the spec was read from, for {@code handoff spec}; null: there is none
   * @param agreed the groups whose first start may stop copies of their programs on other nodes
   * @param replaces the digest of the text that the live spec must have been applied from, or the
   *     command is refused; null: any
   */
  record Apply(
      ClusterSpec spec, @Nullable String text, List<String> agreed, @Nullable String replaces)
      implements OperatorCommand {

    public Apply {
      agreed = List.copyOf(agreed);
    }

    /** Returns the command that applies a spec file, without consent to stop any service. */
    public static Apply ofFile(ClusterSpec spec, @Nullable String text) {
      return new Apply(spec, text, List.of(), null);
    }

    /**
     * Returns the command that applies a spec without its source text, and without consent to stop
     * any service.
     */
    public static Apply ofSpec(ClusterSpec spec) {
      return new Apply(spec, null, List.of(), null);
    }

    /** Returns the command for the same text, with a spec that the caller has completed. */
    public Apply withSpec(ClusterSpec completed) {
      return new Apply(completed, text, agreed, replaces);
    }

    /** Returns a copy that agrees to what the first start of these groups stops. */
    public Apply withAgreed(List<String> groups) {
      return new Apply(spec, text, groups, replaces);
    }

    /** Returns a copy that agrees to what the first start of any group stops, as --yes does. */
    public Apply withAllAgreed() {
      return withAgreed(spec.groups().stream().map(GroupSpec::name).toList());
    }
  }

  /**
   * Moves a group to a node, or with no node named away from where it is.
   *
   * @param group a group, or a resource that stands for its group
   * @param lifetime after which the move expires; null: {@link #DEFAULT_LIFETIME}
   * @param drill true if {@code handoff drill} sends it; otherwise null
   */
  record Move(
      String group, @Nullable String node, @Nullable Lifetime lifetime, @Nullable Boolean drill)
      implements OperatorCommand {
    /** Returns a move that is not part of a drill. */
    public static Move ordinary(String group, @Nullable String node, @Nullable Lifetime lifetime) {
      return new Move(group, node, lifetime, null);
    }
  }

  /**
   * Bans a group from a node, by default its current one.
   *
   * @param lifetime after which the ban expires; null: {@link #DEFAULT_LIFETIME}
   * @param agreed whether the operator accepts that clients may lose the group
   */
  record Ban(
      String group,
      @Nullable String node,
      @Nullable Lifetime lifetime,
      @OmittedIfFalse boolean agreed)
      implements OperatorCommand {}

  /** Removes a group's preferences and bans, on one node or on all. */
  record Clear(String group, @Nullable String node) implements OperatorCommand {}

  /** Forgives failures of a group or of one resource, on one node or on all. */
  record Cleanup(String target, @Nullable String node) implements OperatorCommand {}

  /**
   * Moves all groups off a node, and keeps them away.
   *
   * @param agreed whether the operator accepts that clients may lose a group
   */
  record Standby(String node, @OmittedIfFalse boolean agreed) implements OperatorCommand {}

  /** Ends a node's standby. */
  record Online(String node) implements OperatorCommand {}

  /**
   * While on, the controller watches and changes nothing.
   *
   * @param lifetime after which it turns itself off; null: {@link #DEFAULT_LIFETIME}
   */
  record Maintenance(boolean on, @Nullable Lifetime lifetime) implements OperatorCommand {
    /** Returns the command that turns maintenance on or off until an operator changes it again. */
    public static Maintenance ofDefaultLifetime(boolean on) {
      return new Maintenance(on, null);
    }
  }

  /**
   * Deletes the cluster. Until that is done, applying a spec cancels it.
   *
   * @param addresses the deletion policy; null: addresses and services stay unchanged
   */
  record Destroy(@Nullable DeletionPolicy addresses) implements OperatorCommand {}

  /**
   * Returns a {@code standby} or {@code ban} as with {@code --yes}, and any other command as it is.
   */
  default OperatorCommand withConsent() {
    return switch (this) {
      case Standby c -> new Standby(c.node(), true);
      case Ban c -> new Ban(c.group(), c.node(), c.lifetime(), true);
      default -> this;
    };
  }

  /** Returns whether this is a {@code standby} or {@code ban} without {@code --yes}. */
  default boolean lacksConsent() {
    return !equals(withConsent());
  }

  /** Returns the command line, without the program's name. */
  default String describe() {
    return switch (this) {
      case Apply c -> "apply " + c.spec().cluster();
      case Move c ->
          "move " + c.group() + formatNodeArgument(c.node()) + formatLifetimeOption(c.lifetime());
      case Ban c ->
          "ban " + c.group() + formatNodeArgument(c.node()) + formatLifetimeOption(c.lifetime());
      case Clear c -> "clear " + c.group() + formatNodeArgument(c.node());
      case Cleanup c -> "cleanup " + c.target() + formatNodeArgument(c.node());
      case Standby c -> "standby " + c.node();
      case Online c -> "online " + c.node();
      case Maintenance c ->
          "maintenance " + (c.on() ? "on" + formatLifetimeOption(c.lifetime()) : "off");
      case Destroy c ->
          switch (c.addresses()) {
            case null -> "destroy";
            case DeletionPolicy.Keep _ -> "destroy";
            case DeletionPolicy.Release _ -> "destroy --addresses release";
          };
    };
  }

  private static String formatNodeArgument(@Nullable String node) {
    return node == null ? "" : " " + node;
  }

  private static String formatLifetimeOption(@Nullable Lifetime lifetime) {
    if (lifetime == null) {
      return "";
    }
    Duration limit = lifetime.limit();
    return " --lifetime " + (limit == null ? "forever" : Durations.format(limit));
  }
}
