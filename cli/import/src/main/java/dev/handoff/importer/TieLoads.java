package dev.handoff.importer;

import dev.handoff.events.spec.Score;
import dev.handoff.importer.draft.ImportedNames.Named;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.Where;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes the {@code extra-load} constraints. Between equal scores, a group takes the node that has
 * got the fewest resources so far. For each group, this compares what Pacemaker has placed before
 * it with what the spec has, and writes the difference.
 */
final class TieLoads {
  private final Conversion conversion;
  private final Layout original;
  private final Layout layout;

  /** Where Pacemaker counts each primitive. */
  private final Map<String, List<Place>> places = new HashMap<>();

  private final Map<Place, Integer> written = new HashMap<>();
  private final List<String> lines = new ArrayList<>();

  /** A key of the constraint with its value, and the id of the resource that it is about. */
  private record Place(String id, String key, String yaml) {}

  /** Takes the layout before and after regrouping. */
  TieLoads(Conversion conversion, Layout original, Layout layout) {
    this.conversion = conversion;
    this.original = original;
    this.layout = layout;
  }

  /** Returns the constraints as YAML, in the order in which they apply. Only a CIB gives any. */
  List<String> lines() throws MalformedConfigurationException {
    for (Entry root : original.entries()) {
      for (Entry member : root.primitives().toList()) {
        places.put(member.id(), places(member, root));
      }
    }
    List<String> theirs = PlacementOrder.of(original);
    List<String> ours = PlacementOrder.of(layout);
    for (int i = 0; i < ours.size(); i++) {
      Named named = conversion.names().of(ours.get(i));
      if (named != null && named.place() == 0) {
        List<String> earlier =
            theirs.stream().takeWhile(id -> !choosesFor(id, named.group())).toList();
        if (earlier.size() < theirs.size()) {
          reportUnmanagedClones(ours.get(i), earlier);
          write(named.group(), earlier, ours.subList(0, i));
        }
      }
    }
    if (conversion.from().source() == Configuration.Format.CIB) {
      return lines;
    }
    if (!lines.isEmpty()
        || places.values().stream().flatMap(List::stream).anyMatch(p -> p.key().equals("one-of"))) {
      conversion
          .findings()
          .note(
              0,
              "ties between equal scores",
              "they depend on the order of definition, which only the CIB has: import that, or add locations");
    }
    return List.of();
  }

  /** An unmanaged clone counts where it happens to run. A spec cannot say that. */
  private void reportUnmanagedClones(String id, List<String> earlier)
      throws MalformedConfigurationException {
    for (Entry root : original.entries()) {
      if (root instanceof Entry.Clone
          && !original.meta(root).isManaged()
          && root.primitives().anyMatch(p -> earlier.contains(p.id()))) {
        Entry group = Objects.requireNonNull(layout.rootOf(id));
        if (layout.meta(group.primitives().findFirst().orElseThrow()).isManaged()) {
          conversion
              .findings()
              .about(group.id())
              .leftOut(
                  root.line(),
                  root.id() + " is unmanaged and placed before " + group.id(),
                  "its running instances no longer break ties between equal scores: add a location");
        }
      }
    }
  }

  private boolean choosesFor(String id, String group) {
    return !layout.everywhere().contains(id) && isIn(layout.merged().getOrDefault(id, id), group);
  }

  private boolean isIn(String id, String group) {
    Named named = conversion.names().of(id);
    return named != null && named.group().equals(group);
  }

  private void write(String group, List<String> theirs, List<String> ours) {
    Map<Place, Integer> due = new LinkedHashMap<>();
    ours.forEach(id -> with(id).forEach(place -> due.merge(place, -1, Integer::sum)));
    for (String id : theirs) {
      for (Place place : places.getOrDefault(id, List.of())) {
        if (!place.key().equals("with") || ours.contains(place.id())) {
          due.merge(place, 1, Integer::sum);
        }
        if (place.key().equals("one-of") && !written.containsKey(place)) {
          // It chooses its node by the load so far.
          due.forEach((earlier, total) -> write(group, earlier, total));
        }
      }
    }
    // The group's own services count equally on all nodes that it can take.
    due.keySet().removeIf(place -> isIn(place.id(), group));
    due.forEach((place, total) -> write(group, place, total));
  }

  private void write(String group, Place place, int total) {
    int count = total - written.getOrDefault(place, 0);
    if (count != 0) {
      written.put(place, total);
      lines.add(
          "{type: extra-load, before: %s, %s: %s%s}%s"
              .formatted(
                  Quoting.yaml(group),
                  place.key(),
                  place.yaml(),
                  count == 1 ? "" : ", count: " + count,
                  place.key().equals("one-of") ? "  # " + Quoting.oneLine(place.id()) : ""));
    }
  }

  private List<Place> places(Entry member, Entry root) throws MalformedConfigurationException {
    String id = member.id();
    if (layout.everywhere().contains(id)) {
      return ofService(id, root);
    }
    if (layout.merged().containsKey(id) || !layout.replaced().contains(id)) {
      return with(layout.merged().getOrDefault(id, id));
    }
    if (original.meta(member).isStopped() || !original.meta(member).isManaged()) {
      return List.of();
    }
    List<String> scores = allowedNodes(root);
    if (root instanceof Entry.Clone) {
      // The same load on every node changes no tie.
      return scores.size() == conversion.from().nodes().size()
          ? List.of()
          : scores.stream()
              .map(score -> new Place(root.id(), "one-of", "{" + score + "}"))
              .toList();
    }
    return scores.isEmpty()
        ? List.of()
        : List.of(new Place(root.id(), "one-of", "{" + String.join(", ", scores) + "}"));
  }

  /** A clone that must run with a resource has only the instance on that resource's node. */
  private List<Place> ofService(String id, Entry clone) {
    for (ConfiguredConstraint constraint : original.constraints()) {
      if (constraint instanceof Colocation c
          && Layout.isMandatory(c)
          && Layout.ids(clone).contains(c.resource())) {
        Entry host = original.rootOf(c.with());
        if (host != null && !(host instanceof Entry.Clone)) {
          return with(id);
        }
      }
    }
    List<Place> services = clone.primitives().flatMap(p -> with(p.id()).stream()).toList();
    String names = services.stream().map(Place::yaml).collect(Collectors.joining(", ", "[", "]"));
    return services.isEmpty()
        ? List.of()
        : List.of(new Place(services.getFirst().id(), "everywhere", names));
  }

  private List<Place> with(String id) {
    Named named = conversion.names().of(id);
    return named == null ? List.of() : List.of(new Place(id, "with", Quoting.yaml(named.name())));
  }

  /** Returns {@code node: score} for each node that the locations by node name allow. */
  private List<String> allowedNodes(Entry root) throws MalformedConfigurationException {
    Set<String> ids = Layout.ids(root);
    Map<String, Score> scores = new HashMap<>();
    for (ConfiguredConstraint constraint : original.constraints()) {
      if (constraint instanceof Location l
          && ids.contains(l.resource())
          && l.where() instanceof Where.On(String node)) {
        scores.merge(node, l.score(), Score::plus);
      }
    }
    List<String> allowed = new ArrayList<>();
    for (Entry.Node node : conversion.from().nodes()) {
      Score score =
          scores.getOrDefault(node.name(), original.isOptIn() ? Score.MINUS_INFINITY : Score.ZERO);
      if (score.value() >= 0) {
        allowed.add(
            Quoting.yaml(Objects.requireNonNull(conversion.names().node(node.name())))
                + ": "
                + score);
      }
    }
    return allowed;
  }
}
