package dev.handoff.importer.pacemaker;

import dev.handoff.events.spec.Score;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.ImportedNames.SpecName;
import dev.handoff.importer.draft.ImportedProtection;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.ConfiguredConstraint.SetConstraint;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.importer.model.Values;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts Pacemaker constraints into spec constraints, and reports those that are unsupported or
 * refer to a resource that was not imported.
 */
final class Constraints {

  private final ImportedNames names;
  private final Remarks remarks;
  private final Locations locations;
  private final CycleDetector colocationCycles = new CycleDetector();
  private final CycleDetector orderCycles = new CycleDetector();

  private final Configuration configuration;
  private final Layout layout;
  private final Set<List<String>> optionalOrders = new HashSet<>();

  /**
   * The converted constraints as YAML lines. They are sorted by type and resource, because
   * Pacemaker's tools list constraints in different orders. Constraints on the same resources keep
   * their order and their duplicates, because both affect placement.
   */
  private final Map<String, List<String>> linesBySortKey = new TreeMap<>();

  Constraints(Conversion conversion, Layout layout, Set<String> probeAttributes) {
    this.layout = layout;
    this.configuration = conversion.configuration();
    this.names = conversion.names();
    this.remarks = conversion.remarks();
    this.locations = new Locations(conversion, probeAttributes);
  }

  void add(ConfiguredConstraint constraint) throws MalformedConfigurationException {
    remarks.setSubject(constraint.resourceIds().getFirst());
    try {
      if (constraint instanceof Location location) {
        locations.requireNotManualMoveOrBan(location);
      }
      SpecName dependent = requireSpecName(constraint.resourceIds().getFirst());
      SpecName primary = requireSpecName(constraint.resourceIds().getLast());
      constraint.requireSupported();
      switch (constraint) {
        case Location l when l.isIgnoredByPacemaker() ->
            remarks.reportChanged(
                l.line(),
                l.describe(),
                "Pacemaker 2.1 ignores a rule with role=Started, and so does the import; remove the role to apply it");
        case Location l ->
            yamlLinesFor("1 " + dependent.group()).add(locations.convertToYaml(l, dependent));
        case Colocation c -> convertColocation(c, dependent, primary);
        case Order order -> convertOrderConstraint(order, primary, dependent);
        case SetConstraint _ -> throw new IllegalArgumentException("the layout has only pairs");
      }
    } catch (UnsupportedFeatureException e) {
      remarks.reportLeftOut(constraint, e.reason());
    }
  }

  private List<String> yamlLinesFor(String sortKey) {
    return linesBySortKey.computeIfAbsent(sortKey, _ -> new ArrayList<>());
  }

  /**
   * Returns the {@code critical} setting of a Pacemaker group, or null if it is unset or the ID is
   * not a group's. The value becomes a colocation's {@code influence}, because a spec has {@code
   * critical} only on individual resources.
   */
  private @Nullable Setting findGroupCriticalSetting(String groupId) {
    for (Entry entry : configuration.resources()) {
      if (entry instanceof Entry.Group && entry.id().equals(groupId)) {
        return entry.meta().withDefaults(configuration.defaults().meta()).get("critical");
      }
    }
    return null;
  }

  /** Returns all converted location, colocation and order constraints, each as one line of YAML. */
  List<String> toYamlLines() {
    return linesBySortKey.values().stream().flatMap(List::stream).toList();
  }

  private void convertColocation(Colocation colocation, SpecName dependent, SpecName primary)
      throws MalformedConfigurationException {
    if (colocation.score().equals(Score.ZERO)) {
      remarks.reportNotNeeded(colocation, "with a score of 0 it has no effect");
    } else if (dependent.group().equals(primary.group())) {
      reportConstraintWithinGroup(colocation, colocation.score().value() > 0);
    } else if (colocationCycles.detectCycleOrAddEdge(dependent.group(), primary.group())) {
      remarks.reportLeftOut(colocation, "it forms a cycle with other constraints");
    } else {
      if (renamingChangesSortOrder(colocation.resource(), colocation.primaryResource())
          || renamingChangesSortOrder(colocation.primaryResource(), colocation.resource())) {
        remarks.reportLeftOut(
            colocation,
            "it is kept, but colocations apply in the order of names, and a new name changes that order");
      }
      Setting influence = colocation.settings().get("influence");
      influence = influence == null ? findGroupCriticalSetting(colocation.resource()) : influence;
      String extraYaml =
          influence == null ? "" : ", influence: " + Values.parseBoolean("influence", influence);
      Settings otherSettings =
          colocation.settings().without("score", "influence", "rsc-role", "with-rsc-role");
      new ConsumableSettings(colocation.describe(), otherSettings)
          .reportRemainingAsLeftOut(remarks, _ -> "a colocation has a score and an influence only");
      yamlLinesFor("2 " + dependent.group() + " " + primary.group())
          .add(
              "{type: colocation, group: %s, with: %s, score: %s%s}"
                  .formatted(
                      Quoting.toYamlScalar(dependent.name()),
                      Quoting.toYamlScalar(primary.name()),
                      colocation.score(),
                      extraYaml));
    }
  }

  /**
   * Returns whether renaming a resource for the spec changes its alphabetical position among the
   * resources that are grouped or colocated with its partner. The position matters because
   * colocations are applied in the order of names.
   */
  private boolean renamingChangesSortOrder(String resourceId, String partnerId) {
    if (resourceId.equals(specNameOrId(resourceId))) {
      return false;
    }
    Entry root = layout.findTopLevelEntry(partnerId);
    Set<String> group = root == null ? Set.of(partnerId) : Layout.selfAndMemberIds(root);
    Stream<String> others =
        layout.constraints().stream()
            .filter(
                c -> c instanceof Colocation && c.resourceIds().stream().anyMatch(group::contains))
            .flatMap(c -> c.resourceIds().stream());
    return Stream.concat(group.stream(), others)
        .filter(other -> !other.equals(partnerId))
        .anyMatch(other ->
            (resourceId.compareTo(other) < 0)
                != (specNameOrId(resourceId).compareTo(specNameOrId(other)) < 0));
  }

  private String specNameOrId(String id) {
    SpecName specName = names.find(id);
    return specName == null ? id : specName.name();
  }

  private void convertOrderConstraint(Order order, SpecName first, SpecName then)
      throws MalformedConfigurationException {
    String kind = order.settings().value("kind", "Mandatory");
    if (!kind.matches("(?i)optional|mandatory")) {
      throw new MalformedConfigurationException(
          order.line(), 0, order.describe() + ": unknown kind " + Quoting.truncate(kind));
    }
    boolean optional = order.isOptional();
    if (first.group().equals(then.group())) {
      reportConstraintWithinGroup(
          order,
          first.indexInGroup() <= then.indexInGroup()
              || first.indexInGroup() < 0
              || then.indexInGroup() < 0);
    } else if (orderCycles.detectCycleOrAddEdge(first.group(), then.group())) {
      remarks.reportLeftOut(order, "it forms a cycle with other constraints");
    } else {
      Settings otherSettings =
          order.settings().without("kind", "score", "symmetrical", "first-action", "then-action");
      new ConsumableSettings(order.describe(), otherSettings)
          .reportRemainingAsLeftOut(remarks, _ -> "an order has no such setting");
      if (optional) {
        optionalOrders.add(order.resourceIds());
      } else if (optionalOrders.contains(order.resourceIds())) {
        remarks.addNote(
            order.line(),
            order.describe(),
            "as in Pacemaker, the optional order before it cancels it: remove that one");
      }
      if (!optional && separatesServiceFromStorage(order)) {
        remarks.reportForReview(
            order.line(),
            order.describe(),
            "a node that shuts down or fences itself keeps an order only within a group, so it"
                + " could take the storage from a running service: move both into one group");
      }
      String extraYaml =
          (optional ? ", mandatory: false" : "")
              + (order.settings().booleanValue("symmetrical", true) ? "" : ", symmetrical: false");
      yamlLinesFor("3 " + first.name() + " " + then.name())
          .add(
              "{type: order, first: %s, then: %s%s}"
                  .formatted(
                      Quoting.toYamlScalar(first.name()),
                      Quoting.toYamlScalar(then.name()),
                      extraYaml));
    }
  }

  private boolean separatesServiceFromStorage(Order order) {
    return exclusiveServicesOf(order.resourceIds().getLast())
            .anyMatch(service -> ImportedProtection.isStorage(service.agent().type()))
        && exclusiveServicesOf(order.resourceIds().getFirst()).findAny().isPresent();
  }

  /** Returns the services that only the owner runs in the resource's group. */
  private Stream<Primitive> exclusiveServicesOf(String resourceId) {
    Entry group = layout.findTopLevelEntry(resourceId);
    return group == null
        ? Stream.empty()
        : group.primitives().filter(primitive -> layout.runsOnlyOnOwner(primitive, names));
  }

  private void reportConstraintWithinGroup(
      ConfiguredConstraint constraint, boolean isImpliedByGroup)
      throws MalformedConfigurationException {
    Entry group = layout.findTopLevelEntry(constraint.resourceIds().getFirst());
    boolean managed = true;
    for (Entry member : Stream.ofNullable(group).flatMap(Entry::primitives).toList()) {
      managed &= layout.effectiveMeta(member).isManaged();
    }
    if (isImpliedByGroup && !managed) {
      remarks.reportLeftOut(constraint, "the group replaces it only if all members are managed");
    } else if (isImpliedByGroup) {
      remarks.reportNotNeeded(constraint, "the resources of a group run together and in order");
    } else {
      remarks.reportLeftOut(constraint, "it contradicts the group that both belong to");
    }
  }

  private SpecName requireSpecName(String resourceId) throws UnsupportedFeatureException {
    SpecName specName = names.find(resourceId);
    if (specName != null) {
      return specName;
    }
    throw new UnsupportedFeatureException("the spec has no group or service '" + resourceId + "'");
  }
}
