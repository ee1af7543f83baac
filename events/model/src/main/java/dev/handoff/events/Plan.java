package dev.handoff.events;

import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.SortedCopy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;

/**
 * The part of the spec that one node needs: the groups that it may have to run, its heartbeat
 * settings, and the peers that it monitors. The node fetches the plan whenever the version changes.
 *
 * @param version an id that changes when the plan's content changes, and whenever a spec is applied
 * @param options the cluster options
 * @param watch the peers whose heartbeats this node reads each time that it sends its own heartbeat
 * @param unproven the new services and monitors that have not passed on any node yet
 * @param entries for each service, a token that changes whenever the service is added to the spec
 *     again. The service's failure counter restarts when the token changes
 */
@RecordBuilder
public record Plan(
    String version,
    String cluster,
    String node,
    BeatSpec beat,
    SelfFencing selfFencing,
    List<GroupSpec> groups,
    List<Probe> probes,
    List<ClusterOption> options,
    List<Peer> watch,
    List<Unproven> unproven,
    Map<String, String> entries)
    implements PlanBuilder.With {

  /**
   * The version of the {@linkplain #withoutControl monitor-only plan} that a node uses after it has
   * left its cluster.
   */
  public static final String RELEASED = "released";

  public Plan {
    options = List.copyOf(options);
    groups = List.copyOf(groups);
    probes = List.copyOf(probes);
    watch = List.copyOf(watch);
    unproven = List.copyOf(unproven);
    entries = SortedCopy.of(entries);
  }

  /**
   * Returns the parts of a service's definition that have not passed on any node yet. If all parts
   * have passed, the result lists none.
   */
  public Unproven unprovenPartsOf(String service) {
    return unproven.stream()
        .filter(each -> each.service().equals(service))
        .findFirst()
        .orElse(new Unproven(service, List.of(), false));
  }

  /**
   * Returns a copy in which the groups and probes are replaced by new definitions with the same
   * names.
   */
  public Plan withGroupsAndProbes(List<GroupSpec> newGroups, List<Probe> newProbes) {
    return withGroups(newGroups).withProbes(newProbes);
  }

  /**
   * Returns the plan of a node that has left its cluster. With this plan, the node only monitors
   * its services: it does not start or stop them, and does not fence itself.
   */
  public Plan withoutControl() {
    return withVersion(RELEASED)
        .withSelfFencing(SelfFencing.IGNORE)
        .withGroups(groups.stream().map(GroupSpec::withoutManagement).toList());
  }

  /**
   * Returns whether the node keeps restarting a service that has reached its migration-threshold.
   */
  public boolean keepsTrying() {
    return options.contains(ClusterOption.KEEP_TRYING);
  }

  /** Returns whether a single failed start bans the group from the node. */
  public boolean startFailureIsFatal() {
    return !options.contains(ClusterOption.START_FAILURES_COUNT_ONE);
  }

  /**
   * A node whose heartbeats are monitored by another node.
   *
   * @param key the key under which the store keeps the node's heartbeats (on AWS, the instance's
   *     ARN)
   */
  public record Peer(String node, String key) {}
}
