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

/** The rules for pools, and for what a spec with pools cannot have. */
record PoolChecks(ValueChecks values, Origin top) {
  void check(ClusterSpec spec) {
    Set<String> taken = new HashSet<>();
    for (PoolSpec pool : spec.pools()) {
      String what = "pool " + Problems.quoted(pool.name());
      Origin at = top.key("pools").key(pool.name(), what);
      values.text(at.orCalled("the name of a pool"), pool.name(), Formats.NAME);
      Origin group = at.key("auto-scaling-group");
      if (pool.autoScalingGroup().startsWith("ocid1.") || isOnOracleCloud(spec)) {
        values.report(
            at,
            what + " is on Oracle Cloud, where Handoff has no pools",
            "list the instances under 'nodes'");
      } else if (values.text(group, pool.autoScalingGroup(), Formats.AUTO_SCALING_GROUP)
          && !(taken.add("name " + pool.name()) && taken.add("group " + pool.autoScalingGroup()))) {
        values.report(
            at, what + " repeats another pool", "each name and each Auto Scaling group once");
      }
    }
    fence(spec);
    for (Probe probe : spec.probes()) {
      if (!spec.pools().isEmpty() && List.of(PoolSpec.POOL, PoolSpec.ZONE).contains(probe.name())) {
        values.report(
            top.key("probes").key(probe.name()),
            "probe "
                + Problems.quoted(probe.name())
                + " has the name of an attribute of each member of a pool",
            "rename the probe");
      }
    }
  }

  private void fence(ClusterSpec spec) {
    if (spec.fence() == Fencing.STOP && !spec.pools().isEmpty()) {
      values.report(
          top.key("fence"),
          "'fence: stop' does not work with a pool: EC2 cannot stop every spot instance, and Auto Scaling replaces a stopped one",
          "fence: terminate");
    } else if (spec.fence() == Fencing.TERMINATE && spec.pools().isEmpty()) {
      values.report(
          top.key("fence"),
          "'fence: terminate' needs a pool, because nothing would replace a node",
          "fence: stop");
    }
  }

  private static boolean isOnOracleCloud(ClusterSpec spec) {
    Stream<String> ofAddresses =
        spec.addresses()
            .flatMap(a ->
                a instanceof Address.Route route
                    ? route.tables().stream()
                    : Stream.of(a.displayName()));
    Stream<String> ofNodes =
        spec.nodes().stream()
            .flatMap(node ->
                Stream.concat(
                    Stream.ofNullable(node.instance()),
                    Stream.ofNullable(node.networkInterface())));
    return Stream.concat(ofAddresses, ofNodes).anyMatch(id -> id.startsWith("ocid1."));
  }
}
