package dev.handoff.controller.warning;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.selection.ProbeBans;
import dev.handoff.events.Beat;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Probe;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the probes that fail, cannot run, or differ between the nodes. */
public final class ProbeConditions {

  private final ClusterRecord record;
  private final ClusterLiveness liveness;
  private final Findings findings;

  ProbeConditions(ClusterRecord record, ClusterLiveness liveness, Findings findings) {
    this.record = record;
    this.liveness = liveness;
    this.findings = findings;
  }

  /**
   * Adds {@code nodes-differ} if the nodes report different values for a probe that must be the
   * same everywhere. A node that has no value is left to {@link #warnIfProbeCannotRun}.
   */
  void warnIfProbeValuesDiffer(String probe) {
    List<Beat> measured =
        liveness
            .heartbeats()
            .filter(beat -> !record.isIdleWhileJoiningOrLeaving(beat.node()))
            .filter(beat -> beat.attributes().containsKey(probe))
            .toList();
    Map<String, List<String>> nodesByValue = new LinkedHashMap<>();
    for (Beat beat : measured) {
      nodesByValue
          .computeIfAbsent(beat.attributes().get(probe), _ -> new ArrayList<>())
          .add(beat.node());
    }
    String detail =
        nodesByValue.entrySet().stream()
            .map(same -> same.getKey() + " on " + String.join(" and ", same.getValue()))
            .collect(Collectors.joining(", "));
    var warning = Warning.of(WarningKind.NODES_DIFFER, null, probe, null, detail);
    if (nodesByValue.size() > 1) {
      findings.addPresent(warning);
    } else if (measured.size() < Math.min(2, record.spec().nodes().size())) {
      // Keep the warning open while too few nodes report to compare their values, for example while
      // one of two nodes reboots. The values may still differ.
      findings.addNotKnown(warning);
    }
  }

  /**
   * Adds {@code probe-fails} for each probe in the group's location rules that fails on the owner.
   * A rule only ranks the nodes, so a probe that fails on all nodes would otherwise go unnoticed.
   * Skips a probe that has never passed on any node, because a probe that normally fails would
   * cause a permanent warning.
   */
  void warnIfProbesFailOnOwner(GroupSpec group) {
    String owner = record.group(group.name()).destination();
    Optional<Beat> measured =
        liveness.heartbeatOf(owner).filter(beat -> !beat.beacon().measuring());
    for (Probe probe : record.spec().namedProbes().filter(this::hasPassedOnAnyNode).toList()) {
      var warning =
          Warning.of(
              WarningKind.PROBE_FAILS,
              group.name(),
              probe.name(),
              null,
              "its value on " + owner + " is 0" + describeManualMoveTo(group, owner));
      if (liveness.isUnreadable(owner)) {
        // A failed read does not end the condition, whose age limits the wait for the owner.
        findings.addNotChecked(active -> active.warning().key().equals(warning.key()));
      } else if (measured.isEmpty()) {
        // Keep the warning open while the owner reports no probe values. Otherwise the loss of the
        // owner, or a restart of its beacon, would send an all-clear.
        findings.addNotKnown(warning);
      } else if (new ProbeBans(record.spec(), group).failureLowersScore(probe, measured.get())) {
        findings.addPresent(warning);
      }
    }
  }

  /**
   * Returns a suffix that names the command that ends a manual move of the group or of a colocated
   * group to the node, or an empty string if there is no such move. A manual move outweighs any
   * finite score that a probe gives to another node.
   */
  private String describeManualMoveTo(GroupSpec group, @Nullable String node) {
    Set<String> colocated = record.spec().colocatedWith(Set.of(group.name()));
    return record.constraints().stream()
        .filter(c -> c.kind() == RuntimeConstraint.Kind.PREFER && c.node().equals(node))
        .map(RuntimeConstraint::group)
        .filter(colocated::contains)
        .findFirst()
        .map("; a manual move holds the group there, which 'handoff clear %s' ends"::formatted)
        .orElse("");
  }

  private boolean hasPassedOnAnyNode(Probe probe) {
    return record.nodes().values().stream()
        .anyMatch(node -> node.passedProbes().contains(probe.name()));
  }

  /**
   * Returns whether a node is expected to publish a value for a probe. A node that may run no group
   * needs no value, unless the probe compares the nodes.
   */
  public static boolean expectsProbeValue(ClusterRecord record, Probe probe, String node) {
    return !record.isIdleWhileJoiningOrLeaving(node)
        && ((probe instanceof Probe.Command command && command.sameEverywhere())
            || record.spec().groups().stream()
                .anyMatch(group -> !Eligibility.isForbiddenBySpec(record, group, node)));
  }

  /** Adds {@code check-unavailable} if a node reports that it cannot run a probe. */
  void warnIfProbeCannotRun(Probe probe, Beat beat) {
    if (!expectsProbeValue(record, probe, beat.node())) {
      return;
    }
    String error = beat.beacon().probeErrors().get(probe.name());
    var warning =
        Warning.of(
            WarningKind.CHECK_UNAVAILABLE,
            null,
            probe.title(),
            beat.node(),
            error == null ? "" : error);
    if (error != null) {
      findings.addPresent(warning);
    } else if (!beat.attributes().containsKey(probe.name())) {
      // The node has not tried the probe yet. Keep an open warning, so that a restart of the beacon
      // sends no all-clear.
      findings.addNotKnown(warning);
    }
  }
}
