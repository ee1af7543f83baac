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

/** Marks the resources that cannot run without something that was left out. */
final class Dependencies {
  /** One resource cannot run without another. */
  record Need(String dependent, String needed, int line) {}

  private Dependencies() {}

  /** Returns the dependencies from constraints and within groups. Call it before regrouping. */
  static List<Need> of(Layout layout) {
    List<Need> needs = new ArrayList<>();
    for (ConfiguredConstraint constraint : layout.constraints()) {
      if (Layout.isMandatory(constraint)) {
        List<String> ends = constraint.ends();
        needs.add(
            new Need(
                members(layout, ends.getFirst()).getFirst(),
                members(layout, ends.getLast()).getLast(),
                constraint.line()));
      }
    }
    for (Entry entry : layout.entries()) {
      List<Primitive> members = entry.primitives().toList();
      for (int i = 1; i < members.size(); i++) {
        needs.add(new Need(members.get(i).id(), members.get(i - 1).id(), members.get(i).line()));
      }
    }
    return needs;
  }

  private static List<String> members(Layout layout, String id) {
    Entry root = layout.rootOf(id);
    List<String> members =
        root == null ? List.of(id) : root.primitives().map(Primitive::id).toList();
    return members.contains(id) ? List.of(id) : members;
  }

  /**
   * Marks every direct and indirect dependent. A lost clone or bundle usually holds data, so its
   * dependents also become unmanaged: Handoff neither starts nor stops them.
   */
  static void mark(List<Need> needs, Layout layout, Conversion conversion, Groups groups) {
    ImportedNames names = conversion.names();
    Map<String, List<Need>> byNeeded =
        needs.stream()
            .collect(Collectors.groupingBy(Need::needed, TreeMap::new, Collectors.toList()));
    for (String lost : byNeeded.keySet()) {
      if (names.of(lost) != null || layout.replaced().contains(lost)) {
        continue;
      }
      boolean holdsData = layout.rootOf(lost) == null;
      Set<String> seen = new HashSet<>();
      Deque<Need> open = new ArrayDeque<>(byNeeded.getOrDefault(lost, List.of()));
      while (!open.isEmpty()) {
        Need need = open.pop();
        if (!seen.add(need.dependent())) {
          continue;
        }
        open.addAll(byNeeded.getOrDefault(need.dependent(), List.of()));
        ImportedNames.Named named = names.of(need.dependent());
        if (named != null) {
          conversion
              .remarks()
              .about(need.dependent())
              .leftOut(
                  need.line(),
                  "%s depends on %s, which was left out".formatted(need.dependent(), lost),
                  holdsData
                      ? "provide that in another way, then remove 'managed: false'"
                      : "check that it can run without it");
          if (holdsData) {
            groups.unmanage(named);
          }
        }
      }
    }
  }
}
