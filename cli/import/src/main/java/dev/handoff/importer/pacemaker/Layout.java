package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.OfSets;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.EffectiveMeta;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Clone;
import dev.handoff.importer.model.Entry.Group;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.UnsupportedFeatureException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The resources and constraints during regrouping. Sets are expanded into pairs. */
final class Layout {
  /** A few sets can expand into millions of pairs. */
  private static final int MAX_PAIRS = 10_000;

  private final Configuration from;
  private final List<Entry> entries;
  private final List<ConfiguredConstraint> constraints = new ArrayList<>();
  private final Set<String> everywhere = new HashSet<>();
  private final Set<String> replaced = new HashSet<>();
  private final Set<String> regrouped = new HashSet<>();

  Layout(Configuration from, Remarks remarks) throws MalformedConfigurationException {
    this.from = from;
    entries = new ArrayList<>(from.resources());
    for (ConfiguredConstraint constraint : from.constraints()) {
      try {
        if (constraint.settings().get("rsc-pattern") != null) {
          throw new UnsupportedFeatureException(
              "name patterns are not supported: write a location for each group");
        }
        constraints.addAll(constraint.expanded());
      } catch (UnsupportedFeatureException e) {
        remarks.about(constraint.ends().getLast()).leftOut(constraint, e.reason());
      }
      if (constraints.size() > MAX_PAIRS) {
        throw new MalformedConfigurationException(
            constraint.line(), 0, "constraints that bind more than " + MAX_PAIRS + " pairs");
      }
    }
  }

  /** Returns the mutable list of top-level resources, in placement order. */
  List<Entry> entries() {
    return entries;
  }

  /** Returns the mutable list of constraints. */
  List<ConfiguredConstraint> constraints() {
    return constraints;
  }

  /** Returns the ids of primitives that run on every node. */
  Set<String> everywhere() {
    return everywhere;
  }

  /** Returns the ids that something else replaces in the spec. */
  Set<String> replaced() {
    return replaced;
  }

  /** Returns the ids of the merged addresses, and of the cloned services that joined a group. */
  Set<String> regrouped() {
    return regrouped;
  }

  /**
   * Marks the colocations between a regrouped resource and another. Their effect depends on which
   * members are first and last. Only a mandatory colocation with a merged address stays the same.
   */
  void reportRegrouped(Remarks remarks) throws MalformedConfigurationException {
    for (String id : regrouped) {
      Entry root = rootOf(id);
      Set<String> ids = root == null ? Set.of() : ids(root);
      for (ConfiguredConstraint constraint : constraints) {
        if (constraint instanceof Colocation c
            && c.score().value() != 0
            && ids.contains(c.resource()) != ids.contains(c.with())
            && (ids.contains(c.resource()) || !isMandatory(c) || everywhere.contains(id))) {
          remarks
              .about(c.resource())
              .leftOut(
                  c, "it is kept, but may choose another node now that " + id + " is regrouped");
        }
      }
    }
  }

  /** Returns the top-level resource that is or contains the id, or null. */
  @Nullable Entry rootOf(String id) {
    return entries.stream().filter(entry -> ids(entry).contains(id)).findFirst().orElse(null);
  }

  /** Returns the meta-attributes in force for a top-level resource or one of its members. */
  EffectiveMeta meta(Entry entry) {
    EffectiveMeta defaults = new EffectiveMeta("", from.defaults().meta());
    return defaults
        .withChild(Objects.requireNonNullElse(rootOf(entry.id()), entry))
        .withChild(entry);
  }

  /** Returns whether a resource runs only where a location allows it. */
  boolean isOptIn() throws MalformedConfigurationException {
    return !from.defaults().properties().bool("symmetric-cluster", true);
  }

  /** Returns the ids of an entry and its members. */
  static Set<String> ids(Entry entry) {
    Set<String> ids = new HashSet<>(Set.of(entry.id()));
    if (entry instanceof Clone clone) {
      ids.add(clone.of().id());
    }
    entry.primitives().forEach(member -> ids.add(member.id()));
    return ids;
  }

  /** Returns whether the first resource of a constraint cannot run without the second. */
  static boolean isMandatory(ConfiguredConstraint constraint) {
    Settings settings = constraint.settings();
    String score = settings.value("score", "");
    return switch (constraint) {
      case Colocation _ -> score.matches("(?i)\\+?(INFINITY|[1-9][0-9]{6,})");
      case Order _ ->
          settings
                  .value("kind", score.equals("0") ? "Optional" : "Mandatory")
                  .equalsIgnoreCase("Mandatory")
              && !settings.value("first-action", "start").matches("stop|demote");
      case Location _, OfSets _ -> false;
    };
  }

  /** Returns whether the constraint is a location with a finite negative score. */
  static boolean avoids(ConfiguredConstraint constraint) throws MalformedConfigurationException {
    return constraint instanceof Location l
        && l.score().value() < 0
        && !l.score().isMinusInfinity();
  }

  /** Replaces one resource with another in all constraints. */
  void redirect(String from, String to) {
    constraints.replaceAll(constraint -> constraint.renamed(id -> id.equals(from) ? to : id));
  }

  /**
   * Replaces a top-level resource's members. A standalone primitive becomes the group {@code
   * ID-group}.
   */
  Group regroup(Entry host, List<Primitive> members) {
    String id = host.id();
    Settings meta = host.meta();
    if (host instanceof Primitive) {
      while (rootOf(id) != null) {
        id += "-group";
      }
      Setting priority = meta.get("priority");
      meta = priority == null ? Settings.NONE : new Settings(Map.of("priority", priority));
      redirect(host.id(), id);
    }
    Group group = new Group(id, host.line(), meta, members);
    entries.set(entries.indexOf(host), group);
    return group;
  }

  /** Removes and returns the constraints that name one of the ids. */
  List<ConfiguredConstraint> takeConstraints(Set<String> ids) {
    Predicate<ConfiguredConstraint> names = c -> !Collections.disjoint(c.ends(), ids);
    List<ConfiguredConstraint> taken = constraints.stream().filter(names).toList();
    constraints.removeIf(names);
    return taken;
  }
}
