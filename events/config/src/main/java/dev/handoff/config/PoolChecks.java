package dev.handoff.config;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.spec.Probe;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Validates a spec's pools (Auto Scaling groups), and reports settings that do not work with pools.
 */
record PoolChecks(ValueChecks values, Origin specOrigin) {
  void check(ClusterSpec spec) {
    Set<String> usedNames = new HashSet<>();
    for (PoolSpec pool : spec.pools()) {
      String label = "pool " + Problems.quote(pool.name());
      Origin origin = specOrigin.child("pools").child(pool.name(), label);
      values.checkText(origin.withFallbackLabel("the name of a pool"), pool.name(), Formats.NAME);
      Origin group = origin.child("auto-scaling-group");
      if (pool.autoScalingGroup().startsWith("ocid1.") || isOnOracleCloud(spec)) {
        values.reportError(
            origin,
            label + " is on Oracle Cloud, where Handoff has no pools",
            "list the instances under 'nodes'");
      } else if (values.checkText(group, pool.autoScalingGroup(), Formats.AUTO_SCALING_GROUP)
          && !(usedNames.add("name " + pool.name())
              && usedNames.add("group " + pool.autoScalingGroup()))) {
        values.reportError(
            origin, label + " repeats another pool", "each name and each Auto Scaling group once");
      }
    }
    checkFencingMode(spec);
    for (Probe probe : spec.probes()) {
      if (!spec.pools().isEmpty() && List.of(PoolSpec.POOL, PoolSpec.ZONE).contains(probe.name())) {
        values.reportError(
            specOrigin.child("probes").child(probe.name()),
            "probe "
                + Problems.quote(probe.name())
                + " has the name of an attribute of each member of a pool",
            "rename the probe");
      }
    }
  }

  private void checkFencingMode(ClusterSpec spec) {
    if (spec.fence() == Fencing.STOP && !spec.pools().isEmpty()) {
      values.reportError(
          specOrigin.child("fence"),
          "'fence: stop' does not work with a pool: EC2 cannot stop every spot instance, and Auto Scaling replaces a stopped one",
          "fence: terminate");
    } else if (spec.fence() == Fencing.TERMINATE && spec.pools().isEmpty()) {
      values.reportError(
          specOrigin.child("fence"),
          "'fence: terminate' needs a pool, because nothing would replace a node",
          "fence: stop");
    }
  }

  private static boolean isOnOracleCloud(ClusterSpec spec) {
    Stream<String> addressIds =
        spec.addresses()
            .flatMap(a ->
                a instanceof Address.Route route
                    ? route.tables().stream()
                    : Stream.of(a.displayName()));
    Stream<String> nodeIds =
        spec.nodes().stream()
            .flatMap(node ->
                Stream.concat(
                    Stream.ofNullable(node.instance()),
                    Stream.ofNullable(node.networkInterface())));
    return Stream.concat(addressIds, nodeIds).anyMatch(id -> id.startsWith("ocid1."));
  }
}
