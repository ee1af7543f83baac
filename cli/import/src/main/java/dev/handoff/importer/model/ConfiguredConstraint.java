package dev.handoff.importer.model;

import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A constraint as configured. Its settings hold all attributes (score, roles, kind and so on)
 * except its id and the names of its targets.
 */
public sealed interface ConfiguredConstraint {

  /** Returns the id; empty if the input has none. */
  String id();

  int line();

  Settings settings();

  /** Returns the resources of a constraint, the dependent one first. */
  default List<String> ends() {
    return switch (this) {
      case Location l -> List.of(l.resource());
      case Colocation c -> List.of(c.resource(), c.with());
      case Order o -> List.of(o.then(), o.first());
      case OfSets s -> s.sets().stream().flatMap(set -> set.members().stream()).toList();
    };
  }

  /** Describes a constraint for messages. */
  default String describe() {
    String what =
        switch (this) {
          case Location l -> "location of " + l.resource();
          case Colocation c -> "colocation of " + c.resource() + " with " + c.with();
          case Order o -> "order of " + o.first() + " then " + o.then();
          case OfSets s -> s.kind == Kind.ORDER ? "order of sets" : "colocation of sets";
        };
    return id().isEmpty() ? what : what + " (" + id() + ")";
  }

  /**
   * Parses the score; 0 if there is none.
   *
   * @throws MalformedConfigurationException if the value is neither a whole number nor an infinity
   */
  default Score score() throws MalformedConfigurationException {
    return Values.score(describe(), settings().get("score"));
  }

  /**
   * Checks that placement can express this constraint.
   *
   * @throws UnsupportedFeatureException with the reason, if it cannot
   */
  default void requireSupported() throws UnsupportedFeatureException {
    for (Map.Entry<String, String> setting : settings().values().entrySet()) {
      String value = setting.getValue();
      String why =
          switch (setting.getKey()) {
            case "role", "rsc-role", "with-rsc-role" ->
                value.equalsIgnoreCase("Started")
                    ? null
                    : "there are no roles: " + Texts.shortened(value);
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
      if (why != null) {
        throw new UnsupportedFeatureException(why);
      }
    }
  }

  /**
   * Returns this constraint with each resource id replaced. Sets must be expanded first.
   *
   * @throws IllegalStateException if this is a constraint of sets
   */
  default ConfiguredConstraint renamed(UnaryOperator<String> to) {
    return switch (this) {
      case Location l -> new Location(id(), line(), to.apply(l.resource), l.where, settings());
      case Colocation c ->
          new Colocation(id(), line(), to.apply(c.resource), to.apply(c.with), settings());
      case Order o -> new Order(id(), line(), to.apply(o.first), to.apply(o.then), settings());
      case OfSets _ -> throw new IllegalStateException("sets must be expanded first");
    };
  }

  /**
   * Returns the pairs that a constraint of sets stands for; otherwise this constraint.
   *
   * @throws MalformedConfigurationException if an option of a set is invalid, or there are too many
   *     pairs
   * @throws UnsupportedFeatureException if an order waits for only one of several resources ({@code
   *     require-all=false})
   */
  default List<ConfiguredConstraint> expanded()
      throws MalformedConfigurationException, UnsupportedFeatureException {
    return this instanceof OfSets sets ? new Sets(sets).pairs() : List.of(this);
  }

  /**
   * A resource's node preference. With the setting {@code rsc-pattern}, the resource is that
   * pattern. With a rule, the role is that of the rule, as in Pacemaker.
   */
  record Location(String id, int line, String resource, Where where, Settings settings)
      implements ConfiguredConstraint {
    /**
     * Pacemaker 2.1 never applies a rule for the role Started:
     * findings/pacemaker-rule-role-started.sh.
     */
    public boolean isIgnored() {
      return where instanceof Where.By && settings.value("role", "").equalsIgnoreCase("Started");
    }
  }

  /** The nodes that a location applies to. */
  sealed interface Where {
    /** One named node. */
    record On(String node) implements Where {}

    /** The nodes that match the rule. */
    record By(Rule rule) implements Where {}
  }

  /** Keeps resources together or apart. */
  record Colocation(String id, int line, String resource, String with, Settings settings)
      implements ConfiguredConstraint {}

  /** Resources that start one after the other. */
  record Order(String id, int line, String first, String then, Settings settings)
      implements ConfiguredConstraint {
    /**
     * Returns whether the order is optional, by its kind or else by a score of 0.
     *
     * @throws MalformedConfigurationException if the order has no kind, and its score is invalid
     */
    public boolean isOptional() throws MalformedConfigurationException {
      if (settings.get("kind") == null) {
        return settings.get("score") != null && score().equals(Score.ZERO);
      }
      // Pacemaker treats an unknown kind as mandatory.
      return settings.value("kind", "").equalsIgnoreCase("optional");
    }
  }

  /** A colocation or order of more than two resources. */
  record OfSets(String id, int line, Kind kind, List<ResourceSet> sets, Settings settings)
      implements ConfiguredConstraint {
    public OfSets {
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
