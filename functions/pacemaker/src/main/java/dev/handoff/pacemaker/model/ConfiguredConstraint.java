package dev.handoff.pacemaker.model;

import dev.handoff.events.spec.Rule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A constraint as configured. Its settings hold all attributes (score, roles, kind and so on)
 * except its id and the names of its targets.
 */
public sealed interface ConfiguredConstraint {

  /** Returns the id; empty if the input has none. */
  String id();

  int line();

  Settings settings();

  /** A resource's node preference. */
  record Location(String id, int line, String resource, Where where, Settings settings)
      implements ConfiguredConstraint {}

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
      implements ConfiguredConstraint {}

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

    /** Returns an attribute of the set, or null. */
    public @Nullable String get(String name) {
      Settings.Setting setting = settings.get(name);
      return setting == null ? null : setting.value();
    }
  }
}
