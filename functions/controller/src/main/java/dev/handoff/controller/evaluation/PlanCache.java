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
 * Caches the plans of the most recent specs. A spec seldom changes between evaluations, and
 * computing the digest of a plan takes longer than the rest of an idle evaluation. Concurrent
 * evaluations may share one cache.
 */
public final class PlanCache {

  /**
   * The maximum number of clusters in the cache. Each cluster has a few plans of a few kilobytes
   * each.
   */
  private static final int MAX_CLUSTERS = 256;

  private record CachedPlans(ClusterSpec spec, Map<String, Plan> plans) {}

  private final LinkedHashMap<String, CachedPlans> byCluster = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * Returns the plan of a node, and computes it if it is not cached for this spec.
   *
   * @param beatKeyOf returns the store's key for a node's heartbeats. It must return the same keys
   *     for the same spec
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
