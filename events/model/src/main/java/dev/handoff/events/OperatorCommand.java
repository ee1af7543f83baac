package dev.handoff.events;

import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An operator's command to the controller. A command is safe to repeat, except for a move or a ban
 * without a node, which would then act on the group's new owner.
 */
public sealed interface OperatorCommand {

  /**
   * The default lifetime of a move, a ban or maintenance mode. They expire so that a forgotten
   * command does not affect a failover weeks later.
   */
  Duration DEFAULT_LIFETIME = Duration.ofHours(1);

  /**
   * Stores a spec, and creates the cluster if it does not exist.
   *
   * @param text the YAML source of the spec, which {@code handoff spec} prints, or null if there is
   *     no source
   * @param agreed the groups whose duplicate services Handoff may stop. This consent is needed if a
   *     new group's exclusive service already runs on several nodes
   * @param replaces the fingerprint of the spec that the operator expects to replace, {@link
   *     #NO_SPEC} for a new cluster, or null to replace any spec. The command is refused if the
   *     cluster's fingerprint is another
   */
  record Apply(
      ClusterSpec spec, @Nullable String text, List<String> agreed, @Nullable String replaces)
      implements OperatorCommand {

    /** The fingerprint of a cluster that does not exist. */
    public static final String NO_SPEC = "none";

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

    /**
     * Returns a copy with the same YAML source, but with a spec in which the caller has filled in
     * missing values.
     */
    public Apply withSpec(ClusterSpec completed) {
      return new Apply(completed, text, agreed, replaces);
    }

    /**
     * Returns a copy that replaces only the spec with this fingerprint, or any spec if it is null.
     */
    public Apply withReplaces(@Nullable String fingerprint) {
      return new Apply(spec, text, agreed, fingerprint);
    }

    /**
     * Returns a copy that allows Handoff to stop duplicate services of the given groups. This
     * consent is needed if a new group's exclusive service already runs on several nodes.
     */
    public Apply withAgreed(List<String> groups) {
      return new Apply(spec, text, groups, replaces);
    }

    /**
     * Returns a copy that allows Handoff to stop duplicate services of any group, as with {@code
     * --yes}. This consent is needed if a new group's exclusive service already runs on several
     * nodes.
     */
    public Apply withAllAgreed() {
      return withAgreed(spec.groups().stream().map(GroupSpec::name).toList());
    }
  }

  /**
   * Moves a group to the given node, or away from its current owner if the node is null.
   *
   * @param group the name of the group, or of one of its resources
   * @param lifetime the time after which the move expires, or null for {@link #DEFAULT_LIFETIME}
   * @param drill true if {@code handoff drill} sent the command, and null otherwise
   * @param agreed whether the operator accepts that the move stops another group
   */
  record Move(
      String group,
      @Nullable String node,
      @Nullable Lifetime lifetime,
      @Nullable Boolean drill,
      @OmittedIfFalse boolean agreed)
      implements OperatorCommand {}

  /**
   * Bans a group from a node, by default its current one.
   *
   * @param lifetime the time after which the ban expires, or null for {@link #DEFAULT_LIFETIME}
   * @param agreed whether the operator accepts that the group may become unavailable to clients
   */
  record Ban(
      String group,
      @Nullable String node,
      @Nullable Lifetime lifetime,
      @OmittedIfFalse boolean agreed)
      implements OperatorCommand {}

  /** Removes a group's preferences and bans, on one node or on all. */
  record Clear(String group, @Nullable String node) implements OperatorCommand {}

  /**
   * Clears the recorded failures of a group or resource on the given node, or on all nodes if the
   * node is null.
   */
  record Cleanup(String target, @Nullable String node) implements OperatorCommand {}

  /**
   * Moves all groups off a node, and keeps them away.
   *
   * @param agreed whether the operator accepts that a group may become unavailable to clients
   */
  record Standby(String node, @OmittedIfFalse boolean agreed) implements OperatorCommand {}

  /** Ends a node's standby. */
  record Online(String node) implements OperatorCommand {}

  /**
   * Turns maintenance mode on or off. During maintenance, the controller monitors the cluster but
   * changes nothing.
   *
   * @param lifetime the time after which maintenance ends automatically, or null for {@link
   *     #DEFAULT_LIFETIME}
   */
  record Maintenance(boolean on, @Nullable Lifetime lifetime) implements OperatorCommand {
    /**
     * Returns the command that turns maintenance off, or turns it on for {@link #DEFAULT_LIFETIME}.
     */
    public static Maintenance ofDefaultLifetime(boolean on) {
      return new Maintenance(on, null);
    }
  }

  /**
   * Deletes the cluster. Applying a spec before the deletion has finished cancels the deletion.
   *
   * @param addresses the deletion policy, or null to leave addresses and services unchanged
   */
  record Destroy(@Nullable DeletionPolicy addresses) implements OperatorCommand {}

  /**
   * Returns a copy of a {@code move}, {@code standby} or {@code ban} command that accepts possible
   * downtime, as with {@code --yes}. Returns any other command unchanged.
   */
  default OperatorCommand withConsent() {
    return switch (this) {
      case Move c -> new Move(c.group(), c.node(), c.lifetime(), c.drill(), true);
      case Standby c -> new Standby(c.node(), true);
      case Ban c -> new Ban(c.group(), c.node(), c.lifetime(), true);
      default -> this;
    };
  }

  /**
   * Returns whether this is a {@code move}, {@code standby} or {@code ban} without {@code --yes}.
   */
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
