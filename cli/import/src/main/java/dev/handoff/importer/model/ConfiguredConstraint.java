package dev.handoff.importer.model;

import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A location, colocation or order constraint of a Pacemaker configuration. Its settings hold all
 * attributes (score, roles, kind and so on) except its ID and the names of its resources and node.
 */
public sealed interface ConfiguredConstraint {

  /** Returns the constraint's ID, or an empty string if the input has none. */
  String id();

  int line();

  Settings settings();

  /**
   * Returns the IDs of the resources that this constraint refers to. For a colocation or order of
   * two resources, the dependent resource comes first.
   */
  default List<String> resourceIds() {
    return switch (this) {
      case Location location -> List.of(location.resource());
      case Colocation colocation -> List.of(colocation.resource(), colocation.primaryResource());
      case Order order -> List.of(order.then(), order.first());
      case SetConstraint setConstraint ->
          setConstraint.sets().stream().flatMap(set -> set.members().stream()).toList();
    };
  }

  /** Describes a constraint for messages. */
  default String describe() {
    String description =
        switch (this) {
          case Location location -> "location of " + location.resource();
          case Colocation colocation ->
              "colocation of " + colocation.resource() + " with " + colocation.primaryResource();
          case Order order -> "order of " + order.first() + " then " + order.then();
          case SetConstraint setConstraint ->
              setConstraint.kind == Kind.ORDER ? "order of sets" : "colocation of sets";
        };
    return id().isEmpty() ? description : description + " (" + id() + ")";
  }

  /**
   * Returns the constraint's score, or 0 if no score is set.
   *
   * @throws MalformedConfigurationException if the value is neither a number nor an infinity
   */
  default Score score() throws MalformedConfigurationException {
    return Values.parseScore(describe(), settings().get("score"));
  }

  /**
   * Checks that Handoff's placement rules can express this constraint.
   *
   * @throws UnsupportedFeatureException if the constraint uses an unsupported feature, such as
   *     roles
   */
  default void requireSupported() throws UnsupportedFeatureException {
    for (Map.Entry<String, String> setting : settings().values().entrySet()) {
      String value = setting.getValue();
      String reason =
          switch (setting.getKey()) {
            case "role", "rsc-role", "with-rsc-role" ->
                value.equalsIgnoreCase("Started")
                    ? null
                    : "there are no roles: " + Texts.truncate(value);
            case "first-action", "then-action" ->
                value.equalsIgnoreCase("start")
                    ? null
                    : "only starts can be ordered; stops run in reverse order";
            case "kind" ->
                value.equalsIgnoreCase("Serialize")
                    ? "there is no 'Serialize': use an order, or none"
                    : null;
            case "node-attribute" -> "only colocation on the same node is supported";
            case "rsc-instance", "with-rsc-instance", "first-instance", "then-instance" ->
                "it names one instance of a clone";
            default -> null;
          };
      if (reason != null) {
        throw new UnsupportedFeatureException(reason);
      }
    }
  }

  /**
   * Returns a copy of this constraint in which the function has replaced each resource ID.
   *
   * @throws IllegalStateException if this is a constraint on resource sets, which must first be
   *     expanded into pairs
   */
  default ConfiguredConstraint withResourceIds(UnaryOperator<String> idMapper) {
    return switch (this) {
      case Location location ->
          new Location(
              id(), line(), idMapper.apply(location.resource), location.nodeSelector, settings());
      case Colocation colocation ->
          new Colocation(
              id(),
              line(),
              idMapper.apply(colocation.resource),
              idMapper.apply(colocation.primaryResource),
              settings());
      case Order order ->
          new Order(
              id(), line(), idMapper.apply(order.first), idMapper.apply(order.then), settings());
      case SetConstraint _ -> throw new IllegalStateException("sets must be expanded first");
    };
  }

  /**
   * Expands a constraint on resource sets into the equivalent constraints between pairs of
   * resources. Any other constraint is returned as the list's only element.
   *
   * @throws MalformedConfigurationException if an option of a set is invalid, or there are too many
   *     pairs
   * @throws UnsupportedFeatureException if an order waits for only one of several resources ({@code
   *     require-all=false})
   */
  default List<ConfiguredConstraint> expandToPairs()
      throws MalformedConfigurationException, UnsupportedFeatureException {
    return this instanceof SetConstraint sets ? new Sets(sets).expandToPairs() : List.of(this);
  }

  /**
   * A location constraint, which sets a resource's preference for certain nodes.
   *
   * <p>If the settings contain {@code rsc-pattern}, {@code resource} holds that pattern instead of
   * an ID. If the constraint has a rule, the {@code role} setting comes from the rule, as in
   * Pacemaker.
   */
  record Location(
      String id, int line, String resource, NodeSelector nodeSelector, Settings settings)
      implements ConfiguredConstraint {
    /**
     * Returns whether Pacemaker ignores this constraint. Pacemaker 2.1 never applies a rule with
     * the role Started, as internals/findings/pacemaker-rule-role-started.sh shows.
     */
    public boolean isIgnoredByPacemaker() {
      return nodeSelector instanceof NodeSelector.ByRule
          && settings.value("role", "").equalsIgnoreCase("Started");
    }
  }

  /** Selects the nodes to which a location constraint applies. */
  sealed interface NodeSelector {
    /** Selects one node by its name. */
    record OnNode(String node) implements NodeSelector {}

    /** The nodes that match the rule. */
    record ByRule(Rule rule) implements NodeSelector {}
  }

  /** A colocation constraint, which keeps two resources on the same node or on different nodes. */
  record Colocation(String id, int line, String resource, String primaryResource, Settings settings)
      implements ConfiguredConstraint {}

  /** An order constraint, which starts one resource after another. */
  record Order(String id, int line, String first, String then, Settings settings)
      implements ConfiguredConstraint {
    /**
     * Returns whether the order constraint is optional: either its {@code kind} is Optional, or it
     * has no {@code kind} and a score of 0.
     *
     * @throws MalformedConfigurationException if the order has no kind, and its score is invalid
     */
    public boolean isOptional() throws MalformedConfigurationException {
      if (settings.get("kind") == null) {
        return settings.get("score") != null && score().equals(Score.ZERO);
      }
      // Treat an unknown kind as mandatory, as Pacemaker does.
      return settings.value("kind", "").equalsIgnoreCase("optional");
    }
  }

  /**
   * A colocation or order constraint that is written with resource sets, and can thus cover more
   * than two resources.
   */
  record SetConstraint(String id, int line, Kind kind, List<ResourceSet> sets, Settings settings)
      implements ConfiguredConstraint {
    public SetConstraint {
      sets = List.copyOf(sets);
    }
  }

  /** The type of a set constraint. */
  enum Kind {
    COLOCATION,
    ORDER
  }

  /** A set of resources, with its own attributes. */
  record ResourceSet(List<String> members, Settings settings) {
    public ResourceSet {
      members = List.copyOf(members);
    }
  }
}
