package dev.handoff.controller.evaluation;

import dev.handoff.controller.orders.Plans;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Caches the plans of the most recent specs. A spec seldom changes between evaluations, and the
 * digest of a plan takes longer than the rest of an idle evaluation. Concurrent evaluations may
 * share one cache.
 */
public final class PlanCache {

  /** Maximum number of clusters. Each has a few plans of some kilobytes. */
  private static final int MAX_CLUSTERS = 256;

  private record CachedPlans(ClusterSpec spec, Map<String, Plan> plans) {}

  private final LinkedHashMap<String, CachedPlans> byCluster = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * Returns the plan of a node.
   *
   * @param beatKeyOf the store's key of a node's beats; the same for the same spec
   */
  synchronized Plan planFor(ClusterSpec spec, NodeSpec node, Function<NodeSpec, String> beatKeyOf) {
    CachedPlans cached = byCluster.get(spec.cluster());
    if (cached == null || !cached.spec().equals(spec)) {
      cached = new CachedPlans(spec, new HashMap<>());
      byCluster.put(spec.cluster(), cached);
      if (byCluster.size() > MAX_CLUSTERS) {
        byCluster.pollFirstEntry();
      }
    }
    return cached.plans().computeIfAbsent(node.name(), name -> Plans.of(spec, node, beatKeyOf));
  }
}
