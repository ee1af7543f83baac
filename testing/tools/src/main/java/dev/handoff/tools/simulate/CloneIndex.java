package dev.handoff.tools.simulate;

import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.importer.model.Values;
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

  /** Adds a clone with the meta-attributes in force for it. */
  void add(Entry.Clone clone, Settings meta)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    String id = clone.id();
    if (clone.promotable() || meta.isTrue("promotable")) {
      throw new UnsupportedFeatureException("promotable clone " + id);
    }
    boolean unique = meta.isTrue("globally-unique");
    byId.put(
        id,
        new PlacementConstraint.Clone(
            id,
            count(meta, "clone-max", Math.max(1, cib.configuration().nodes().size())),
            Math.min(count(meta, "clone-node-max", 1), unique ? MAX_INSTANCES : 1),
            count(meta, "clone-min", 0),
            meta.isTrue("interleave"),
            unique,
            anyInstanceOrders()));
    for (String name : clone.primitives().map(Entry::id).toList()) {
      if (cib.root()
          .selfAndDescendants()
          .anyMatch(e -> e.hasName("lrm_resource") && name.equals(e.get("id")))) {
        cloneOfMember.put(name, id);
      }
    }
  }

  private Set<String> anyInstanceOrders() {
    return cib.configuration().constraints().stream()
        .filter(order -> !Values.isTrue(order.settings().value("require-all", "true")))
        .map(order -> order.id())
        .collect(Collectors.toUnmodifiableSet());
  }

  private static int count(Settings meta, String name, int otherwise)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    long count = meta.longValue(name, otherwise);
    if (count > MAX_INSTANCES) {
      throw new UnsupportedFeatureException(name + " above " + MAX_INSTANCES);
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
  String redirected(String id) {
    return cloneOfMember.getOrDefault(id, id);
  }

  /** Returns {@code ping} for the instance {@code ping:1}. */
  static String withoutNumber(String id) {
    return id.replaceFirst(":[0-9]+$", "");
  }
}
