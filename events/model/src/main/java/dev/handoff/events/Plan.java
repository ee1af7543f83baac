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
 * What a node needs to know of the spec: what it may have to run, how it is watched, and whom to
 * watch. Fetched when its version changes.
 *
 * @param version changes with the content, and with each spec that is applied
 * @param options the cluster options
 * @param watch the peers whose beats this node reads at each beat of its own
 * @param unproven the definitions that have not passed on any node yet
 * @param entries for each service, a text that changes whenever it enters a spec anew. Its failures
 *     count from then on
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

  /** The version of a {@linkplain #withoutControl released} plan. */
  public static final String RELEASED = "released";

  public Plan {
    options = List.copyOf(options);
    groups = List.copyOf(groups);
    probes = List.copyOf(probes);
    watch = List.copyOf(watch);
    unproven = List.copyOf(unproven);
    entries = SortedCopy.of(entries);
  }

  /** Returns what has yet to pass of a service's definition, which may be nothing. */
  public Unproven unprovenPartsOf(String service) {
    return unproven.stream()
        .filter(each -> each.service().equals(service))
        .findFirst()
        .orElse(new Unproven(service, List.of(), false));
  }

  /** Returns a copy with other groups and probes of the same names. */
  public Plan withGroupsAndProbes(List<GroupSpec> newGroups, List<Probe> newProbes) {
    return withGroups(newGroups).withProbes(newProbes);
  }

  /**
   * Returns the plan of a node that has left its cluster. It only watches: nothing is started,
   * stopped or self-fenced.
   */
  public Plan withoutControl() {
    return withVersion(RELEASED)
        .withSelfFencing(SelfFencing.IGNORE)
        .withGroups(groups.stream().map(GroupSpec::withoutManagement).toList());
  }

  /** Whether the node retries a service beyond its migration-threshold. */
  public boolean keepsTrying() {
    return options.contains(ClusterOption.KEEP_TRYING);
  }

  /** Whether a failed start bans the node at once. */
  public boolean startFailureIsFatal() {
    return !options.contains(ClusterOption.START_FAILURES_COUNT_ONE);
  }

  /**
   * A node that is watched by another.
   *
   * @param key under which the store keeps its beats (on AWS the instance's ARN)
   */
  public record Peer(String node, String key) {}
}
