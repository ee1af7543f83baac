package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Primitive;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds and reports the imported resources that depend on a resource that was left out of the spec.
 */
final class Dependencies {
  /** A mandatory dependency: the dependent resource cannot run without the required resource. */
  record Dependency(String dependent, String required, int line) {}

  private Dependencies() {}

  /**
   * Returns the dependencies that follow from mandatory constraints and from the order of group
   * members. Call this method before the import changes the layout's groups.
   */
  static List<Dependency> findAll(Layout layout) {
    List<Dependency> dependencies = new ArrayList<>();
    for (ConfiguredConstraint constraint : layout.constraints()) {
      if (Layout.isMandatory(constraint)) {
        List<String> ends = constraint.resourceIds();
        dependencies.add(
            new Dependency(
                expandToPrimitiveIds(layout, ends.getFirst()).getFirst(),
                expandToPrimitiveIds(layout, ends.getLast()).getLast(),
                constraint.line()));
      }
    }
    for (Entry entry : layout.entries()) {
      List<Primitive> members = entry.primitives().toList();
      for (int i = 1; i < members.size(); i++) {
        dependencies.add(
            new Dependency(members.get(i).id(), members.get(i - 1).id(), members.get(i).line()));
      }
    }
    return dependencies;
  }

  private static List<String> expandToPrimitiveIds(Layout layout, String resourceId) {
    Entry root = layout.findTopLevelEntry(resourceId);
    List<String> members =
        root == null ? List.of(resourceId) : root.primitives().map(Primitive::id).toList();
    return members.contains(resourceId) ? List.of(resourceId) : members;
  }

  /**
   * Reports every resource that depends, directly or indirectly, on a resource that was left out.
   * If a clone or bundle was left out, its dependents also become unmanaged, so that Handoff
   * neither starts nor stops them, because a clone or bundle usually holds their data.
   */
  static void handleMissingDependencies(
      List<Dependency> dependencies, Layout layout, Conversion conversion, Groups groups) {
    ImportedNames names = conversion.names();
    Map<String, List<Dependency>> byRequired =
        dependencies.stream()
            .collect(
                Collectors.groupingBy(Dependency::required, TreeMap::new, Collectors.toList()));
    for (String omittedId : byRequired.keySet()) {
      if (names.find(omittedId) != null
          || layout.replacedIds().contains(omittedId)
          || setsSourceAddress(layout, omittedId)) {
        continue;
      }
      boolean holdsData = layout.findTopLevelEntry(omittedId) == null;
      Set<String> seen = new HashSet<>();
      Deque<Dependency> pending = new ArrayDeque<>(byRequired.getOrDefault(omittedId, List.of()));
      while (!pending.isEmpty()) {
        Dependency dependency = pending.pop();
        if (!seen.add(dependency.dependent())) {
          continue;
        }
        pending.addAll(byRequired.getOrDefault(dependency.dependent(), List.of()));
        ImportedNames.SpecName specName = names.find(dependency.dependent());
        if (specName != null) {
          conversion
              .remarks()
              .setSubject(dependency.dependent())
              .reportLeftOut(
                  dependency.line(),
                  "%s depends on %s, which was left out"
                      .formatted(dependency.dependent(), omittedId),
                  holdsData
                      ? "provide that in another way, then remove 'managed: false'"
                      : "check that it can run without it");
          if (holdsData) {
            groups.markUnmanaged(specName);
          }
        }
      }
    }
  }

  /**
   * Returns whether a resource only sets the source address. Its own remark names a replacement
   * that is in place before any service starts, so its dependents need no remark.
   */
  private static boolean setsSourceAddress(Layout layout, String id) {
    return layout.entries().stream()
        .flatMap(Entry::primitives)
        .anyMatch(p -> p.id().equals(id) && UnsupportedAgents.setsSourceAddress(p.agent()));
  }
}
