package dev.handoff.importer.pacemaker;

import dev.handoff.events.spec.Score;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.ImportedNames.Named;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.OfSets;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.Entry;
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

/** Converts the constraints whose resources are in the spec. */
final class Constraints {

  private final ImportedNames names;
  private final Remarks remarks;
  private final Locations locations;
  private final CycleDetector colocated = new CycleDetector();
  private final CycleDetector ordered = new CycleDetector();

  private final Configuration from;
  private final Layout layout;
  private final Set<List<String>> optionalOrders = new HashSet<>();

  /**
   * YAML lines, sorted by resource because the tools list constraints differently. Constraints on
   * the same resources keep their order, and duplicates stay: both affect placement.
   */
  private final Map<String, List<String>> lines = new TreeMap<>();

  Constraints(Conversion conversion, Layout layout, Set<String> published) {
    this.layout = layout;
    this.from = conversion.from();
    this.names = conversion.names();
    this.remarks = conversion.remarks();
    this.locations = new Locations(conversion, published);
  }

  void add(ConfiguredConstraint constraint) throws MalformedConfigurationException {
    remarks.about(constraint.ends().getFirst());
    try {
      if (constraint instanceof Location location) {
        locations.refuseManual(location);
      }
      Named dependent = named(constraint.ends().getFirst());
      Named primary = named(constraint.ends().getLast());
      constraint.requireSupported();
      switch (constraint) {
        case Location l when l.isIgnored() ->
            remarks.changed(
                l.line(),
                l.describe(),
                "Pacemaker 2.1 ignores a rule with role=Started, and so does the import; remove the role to apply it");
        case Location l -> binding("1 " + dependent.group()).add(locations.line(l, dependent));
        case Colocation c -> colocation(c, dependent, primary);
        case Order o -> order(o, primary, dependent);
        case OfSets _ -> throw new IllegalArgumentException("the layout has only pairs");
      }
    } catch (UnsupportedFeatureException e) {
      remarks.leftOut(constraint, e.reason());
    }
  }

  private List<String> binding(String key) {
    return lines.computeIfAbsent(key, _ -> new ArrayList<>());
  }

  /**
   * In a spec only resources are critical, so a group's value becomes the colocation's influence.
   */
  private @Nullable Setting criticalOfGroup(String id) {
    for (Entry entry : from.resources()) {
      if (entry instanceof Entry.Group && entry.id().equals(id)) {
        return entry.meta().orElse(from.defaults().meta()).get("critical");
      }
    }
    return null;
  }

  /** Returns all locations, colocations and orders. */
  List<String> lines() {
    return lines.values().stream().flatMap(List::stream).toList();
  }

  private void colocation(Colocation c, Named dependent, Named primary)
      throws MalformedConfigurationException {
    if (c.score().equals(Score.ZERO)) {
      remarks.notNeeded(c, "with a score of 0 it has no effect");
    } else if (dependent.group().equals(primary.group())) {
      withinGroup(c, c.score().value() > 0);
    } else if (colocated.closes(dependent.group(), primary.group())) {
      remarks.leftOut(c, "it forms a cycle with other constraints");
    } else {
      if (sortsDifferently(c.resource(), c.with()) || sortsDifferently(c.with(), c.resource())) {
        remarks.leftOut(
            c,
            "it is kept, but colocations apply in the order of names, and a new name changes that order");
      }
      Setting influence = c.settings().get("influence");
      influence = influence == null ? criticalOfGroup(c.resource()) : influence;
      String more = influence == null ? "" : ", influence: " + Values.bool("influence", influence);
      Settings rest = c.settings().without("score", "influence", "rsc-role", "with-rsc-role");
      new ConsumableSettings(c.describe(), rest)
          .reportRest(remarks, _ -> "a colocation has a score and an influence only");
      binding("2 " + dependent.group() + " " + primary.group())
          .add(
              "{type: colocation, group: %s, with: %s, score: %s%s}"
                  .formatted(
                      Quoting.yaml(dependent.name()),
                      Quoting.yaml(primary.name()),
                      c.score(),
                      more));
    }
  }

  /** Returns whether an id's new name changes its rank among all that is colocated with another. */
  private boolean sortsDifferently(String id, String partner) {
    if (id.equals(nameOf(id))) {
      return false;
    }
    Entry root = layout.rootOf(partner);
    Set<String> group = root == null ? Set.of(partner) : Layout.ids(root);
    Stream<String> others =
        layout.constraints().stream()
            .filter(c -> c instanceof Colocation && c.ends().stream().anyMatch(group::contains))
            .flatMap(c -> c.ends().stream());
    return Stream.concat(group.stream(), others)
        .filter(other -> !other.equals(partner))
        .anyMatch(other -> (id.compareTo(other) < 0) != (nameOf(id).compareTo(nameOf(other)) < 0));
  }

  private String nameOf(String id) {
    Named named = names.of(id);
    return named == null ? id : named.name();
  }

  private void order(Order o, Named first, Named then) throws MalformedConfigurationException {
    String kind = o.settings().value("kind", "Mandatory");
    if (!kind.matches("(?i)optional|mandatory")) {
      throw new MalformedConfigurationException(
          o.line(), 0, o.describe() + ": unknown kind " + Quoting.shortened(kind));
    }
    boolean optional = o.isOptional();
    if (first.group().equals(then.group())) {
      withinGroup(o, first.place() <= then.place() || first.place() < 0 || then.place() < 0);
    } else if (ordered.closes(first.group(), then.group())) {
      remarks.leftOut(o, "it forms a cycle with other constraints");
    } else {
      Settings rest =
          o.settings().without("kind", "score", "symmetrical", "first-action", "then-action");
      new ConsumableSettings(o.describe(), rest)
          .reportRest(remarks, _ -> "an order has no such setting");
      if (optional) {
        optionalOrders.add(o.ends());
      } else if (optionalOrders.contains(o.ends())) {
        remarks.note(
            o.line(),
            o.describe(),
            "as in Pacemaker, the optional order before it cancels it: remove that one");
      }
      String more =
          (optional ? ", mandatory: false" : "")
              + (o.settings().bool("symmetrical", true) ? "" : ", symmetrical: false");
      binding("3 " + first.name() + " " + then.name())
          .add(
              "{type: order, first: %s, then: %s%s}"
                  .formatted(Quoting.yaml(first.name()), Quoting.yaml(then.name()), more));
    }
  }

  private void withinGroup(ConfiguredConstraint constraint, boolean agrees)
      throws MalformedConfigurationException {
    Entry group = layout.rootOf(constraint.ends().getFirst());
    boolean managed = true;
    for (Entry member : Stream.ofNullable(group).flatMap(Entry::primitives).toList()) {
      managed &= layout.meta(member).isManaged();
    }
    if (agrees && !managed) {
      remarks.leftOut(constraint, "the group replaces it only if all members are managed");
    } else if (agrees) {
      remarks.notNeeded(constraint, "the resources of a group run together and in order");
    } else {
      remarks.leftOut(constraint, "it contradicts the group that both belong to");
    }
  }

  private Named named(String id) throws UnsupportedFeatureException {
    Named named = names.of(id);
    if (named != null) {
      return named;
    }
    throw new UnsupportedFeatureException("the spec has no group or service '" + id + "'");
  }
}
