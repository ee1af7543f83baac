package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.ConfiguredConstraint.SetConstraint;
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

/**
 * A mutable working copy of Pacemaker's resources and constraints, which the import rearranges into
 * spec groups. Constraints on resource sets are expanded into constraints between pairs.
 */
final class Layout {
  /**
   * The maximum number of constraints after resource sets have been expanded. Without a limit, a
   * few sets could expand into millions of pairs.
   */
  private static final int MAX_PAIRS = 10_000;

  private final Configuration configuration;
  private final List<Entry> entries;
  private final List<ConfiguredConstraint> constraints = new ArrayList<>();
  private final Set<String> runsEverywhereIds = new HashSet<>();
  private final Set<String> replacedIds = new HashSet<>();
  private final Set<String> regroupedIds = new HashSet<>();

  Layout(Configuration configuration, Remarks remarks) throws MalformedConfigurationException {
    this.configuration = configuration;
    entries = new ArrayList<>(configuration.resources());
    for (ConfiguredConstraint constraint : configuration.constraints()) {
      try {
        if (constraint.settings().get("rsc-pattern") != null) {
          throw new UnsupportedFeatureException(
              "name patterns are not supported: write a location for each group");
        }
        constraints.addAll(constraint.expandToPairs());
      } catch (UnsupportedFeatureException e) {
        remarks
            .setSubject(constraint.resourceIds().getLast())
            .reportLeftOut(constraint, e.reason());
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
  Set<String> runsEverywhereIds() {
    return runsEverywhereIds;
  }

  /** Returns whether a primitive has become a service that runs only on its group's owner. */
  boolean runsOnlyOnOwner(Primitive primitive, ImportedNames names) {
    return !ImportedAddresses.isAddress(primitive)
        && names.find(primitive.id()) != null
        && !runsEverywhereIds.contains(primitive.id());
  }

  /**
   * Returns the mutable set of the IDs of resources that the spec replaces with an equivalent, such
   * as a probe or a merged address.
   */
  Set<String> replacedIds() {
    return replacedIds;
  }

  /** Returns the ids of the merged addresses, and of the cloned services that joined a group. */
  Set<String> regroupedIds() {
    return regroupedIds;
  }

  /**
   * Reports the colocations between a group whose members the import has changed and an outside
   * resource. Such a colocation may now select another node, because its effect depends on the
   * group's first and last members. A mandatory colocation in which the outside resource follows a
   * merged address is unaffected, and is not reported.
   */
  void reportAffectedColocations(Remarks remarks) throws MalformedConfigurationException {
    for (String id : regroupedIds) {
      Entry root = findTopLevelEntry(id);
      Set<String> ids = root == null ? Set.of() : selfAndMemberIds(root);
      for (ConfiguredConstraint constraint : constraints) {
        if (constraint instanceof Colocation colocation
            && colocation.score().value() != 0
            && ids.contains(colocation.resource()) != ids.contains(colocation.primaryResource())
            && (ids.contains(colocation.resource())
                || !isMandatory(colocation)
                || runsEverywhereIds.contains(id))) {
          remarks
              .setSubject(colocation.resource())
              .reportLeftOut(
                  colocation,
                  "it is kept, but may choose another node now that " + id + " is regrouped");
        }
      }
    }
  }

  /**
   * Returns the top-level resource that has this ID or contains a member with this ID, or null if
   * there is none.
   */
  @Nullable Entry findTopLevelEntry(String id) {
    return entries.stream()
        .filter(entry -> selfAndMemberIds(entry).contains(id))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the meta-attributes of a top-level resource or group member, including the values
   * inherited from its parent and from the resource defaults.
   */
  EffectiveMeta effectiveMeta(Entry entry) {
    EffectiveMeta defaults = new EffectiveMeta("", configuration.defaults().meta());
    return defaults
        .withChild(Objects.requireNonNullElse(findTopLevelEntry(entry.id()), entry))
        .withChild(entry);
  }

  /**
   * Returns whether the cluster is opt-in ({@code symmetric-cluster=false}), so that a resource
   * runs only on nodes that a location constraint allows.
   */
  boolean isOptInCluster() throws MalformedConfigurationException {
    return !configuration.defaults().properties().booleanValue("symmetric-cluster", true);
  }

  /** Returns the ids of an entry and its members. */
  static Set<String> selfAndMemberIds(Entry entry) {
    Set<String> ids = new HashSet<>(Set.of(entry.id()));
    if (entry instanceof Clone clone) {
      ids.add(clone.clonedEntry().id());
    }
    entry.primitives().forEach(member -> ids.add(member.id()));
    return ids;
  }

  /**
   * Returns whether the constraint is a mandatory colocation or order, so that its dependent
   * resource cannot run without the other resource.
   */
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
      case Location _, SetConstraint _ -> false;
    };
  }

  /** Returns whether the constraint is a location with a finite negative score. */
  static boolean isFiniteNegativeLocation(ConfiguredConstraint constraint)
      throws MalformedConfigurationException {
    return constraint instanceof Location location
        && location.score().value() < 0
        && !location.score().isMinusInfinity();
  }

  /** Replaces one resource with another in all constraints. */
  void redirectConstraints(String oldId, String newId) {
    constraints.replaceAll(
        constraint -> constraint.withResourceIds(id -> id.equals(oldId) ? newId : id));
  }

  /**
   * Replaces a top-level resource with a group of the given members, and returns that group. If the
   * resource is a standalone primitive, the group is named {@code ID-group}.
   */
  Group replaceWithGroup(Entry root, List<Primitive> members) {
    String id = root.id();
    Settings meta = root.meta();
    if (root instanceof Primitive) {
      while (findTopLevelEntry(id) != null) {
        id += "-group";
      }
      Setting priority = meta.get("priority");
      meta = priority == null ? Settings.NONE : new Settings(Map.of("priority", priority));
      redirectConstraints(root.id(), id);
    }
    Group group = new Group(id, root.line(), meta, members);
    entries.set(entries.indexOf(root), group);
    return group;
  }

  /** Removes and returns the constraints that name one of the ids. */
  List<ConfiguredConstraint> takeConstraints(Set<String> ids) {
    Predicate<ConfiguredConstraint> mentionsAnyId =
        c -> !Collections.disjoint(c.resourceIds(), ids);
    List<ConfiguredConstraint> taken = constraints.stream().filter(mentionsAnyId).toList();
    constraints.removeIf(mentionsAnyId);
    return taken;
  }
}
