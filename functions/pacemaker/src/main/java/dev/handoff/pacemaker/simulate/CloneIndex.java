package dev.handoff.pacemaker.simulate;

import dev.handoff.pacemaker.cib.Element;
import dev.handoff.pacemaker.cib.InvalidCib;
import dev.handoff.pacemaker.cib.Values;
import dev.handoff.placement.PlacementConstraint;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The plain clones of a CIB and their options. */
final class CloneIndex {
  private static final int MAX_INSTANCES = 1_000;

  private final Cib cib;
  private final Map<String, PlacementConstraint.Clone> byId = new LinkedHashMap<>();
  private final Map<String, String> cloneOfMember = new HashMap<>();

  CloneIndex(Cib cib) {
    this.cib = cib;
  }

  /** Adds a clone and returns the primitive or group in it. */
  Element add(Element clone, Map<String, String> meta) throws InvalidCib, UnsupportedCib {
    String id = clone.id();
    if (Values.isTrue(meta.get("promotable"))) {
      throw new UnsupportedCib("promotable clone " + id);
    }
    Element child = clone.child(clone.child("group") == null ? "primitive" : "group");
    if (child == null) {
      throw new InvalidCib("clone %s has no primitive or group".formatted(id));
    }
    boolean unique = Values.isTrue(meta.get("globally-unique"));
    byId.put(
        id,
        new PlacementConstraint.Clone(
            id,
            count(meta, "clone-max", Math.max(1, cib.section("nodes").children().size())),
            Math.min(count(meta, "clone-node-max", 1), unique ? MAX_INSTANCES : 1),
            count(meta, "clone-min", 0),
            Values.isTrue(meta.get("interleave")),
            unique,
            anyInstanceOrders()));
    for (Element member : child.is("group") ? child.children("primitive") : List.of(child)) {
      String name = member.id();
      if (cib.root().all().anyMatch(e -> e.is("lrm_resource") && name.equals(e.get("id")))) {
        cloneOfMember.put(name, id);
      }
    }
    return child;
  }

  private Set<String> anyInstanceOrders() {
    return cib.section("constraints").children("rsc_order").stream()
        .filter(order -> !Values.isTrue(order.get("require-all", "true")))
        .map(order -> order.get("id", ""))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static int count(Map<String, String> meta, String name, int otherwise)
      throws InvalidCib, UnsupportedCib {
    long count = Values.integer(name, meta.get(name), otherwise);
    if (count > MAX_INSTANCES) {
      throw new UnsupportedCib(name + " above " + MAX_INSTANCES);
    }
    return (int) Math.max(0, count);
  }

  PlacementConstraint.@Nullable Clone get(String id) {
    return byId.get(id);
  }

  List<PlacementConstraint.Clone> all() {
    return List.copyOf(byId.values());
  }

  /**
   * Pacemaker applies a constraint on a clone's member to the clone, once the member has a history.
   */
  Element redirected(Element constraint) {
    Element copy = new Element(constraint.name(), constraint.line(), constraint.attributes());
    for (String key :
        constraint.is("resource_ref")
            ? List.of("id")
            : List.of("rsc", "with-rsc", "first", "then")) {
      copy.attributes().computeIfPresent(key, (_, id) -> cloneOfMember.getOrDefault(id, id));
    }
    constraint.children().forEach(child -> copy.add(redirected(child)));
    return copy;
  }

  /** Returns {@code ping} for the instance {@code ping:1}. */
  static String withoutNumber(String id) {
    return id.replaceFirst(":[0-9]+$", "");
  }
}
