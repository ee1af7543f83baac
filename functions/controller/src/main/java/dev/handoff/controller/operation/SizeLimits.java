package dev.handoff.controller.operation;

import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.LinkSpec;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The limits on the size of a new spec. They keep the cluster record below DynamoDB's limit of 400
 * KB for an item, because a failover that does not fit the record does not happen. Oracle Cloud
 * allows a larger record, and each heartbeat, plan and order is smaller than the record.
 *
 * <p>Each limit bounds one part of the record. {@code LargestSpecsTest} fills all parts at once.
 */
public final class SizeLimits {

  /** Each group has a handover, incidents and warnings, and adds alerts to every failover. */
  public static final int MAX_GROUPS = 32;

  /** Handovers and alerts list a group's resources. This also bounds the time of placement. */
  public static final int MAX_RESOURCES = 128;

  /** Each node has its last heartbeat and its previous plans in the record. */
  public static final int MAX_NODES = 32;

  /**
   * The maximum of nodes × (groups + resources + probes). For each node, the record holds its
   * readiness for each group, the last failure of each resource, and the value of each probe.
   */
  public static final int MAX_NODE_STATES = 320;

  /** The record holds two specs while an apply replaces a service. */
  public static final int MAX_JSON_BYTES = 64 * 1024;

  private SizeLimits() {}

  /** Returns the first limit that a spec exceeds and what to do, or empty if it exceeds none. */
  public static Optional<String> describeExceededLimit(ClusterSpec given) {
    ClusterSpec spec = given.withoutMembers();
    int groups = spec.groups().size();
    if (groups > MAX_GROUPS) {
      return describe(
          groups + " groups",
          MAX_GROUPS,
          "put resources that move together into one group, or split the cluster");
    }
    int resources = spec.groups().stream().mapToInt(group -> group.resources().size()).sum();
    if (resources > MAX_RESOURCES) {
      return describe(resources + " resources", MAX_RESOURCES, "split the cluster");
    }
    if (spec.nodes().size() > MAX_NODES) {
      return describe(spec.nodes().size() + " nodes", MAX_NODES, "split the cluster");
    }
    return describeTooManyNodeStates(spec, groups + resources + spec.probes().size())
        .or(() -> describeTooManyBytes(spec));
  }

  private static Optional<String> describeTooManyNodeStates(ClusterSpec spec, int statesPerNode) {
    // Members join a pool without an apply, so count as many nodes as the controller would add.
    boolean mayGrow = !spec.pools().isEmpty() && spec.nodes().size() < LinkSpec.MAX_NODES;
    int nodes = mayGrow ? LinkSpec.MAX_NODES : spec.nodes().size();
    if (nodes * statesPerNode <= MAX_NODE_STATES) {
      return Optional.empty();
    }
    return describe(
        "%d groups, resources and probes for %s%d nodes"
            .formatted(statesPerNode, mayGrow ? "pools that may grow to " : "", nodes),
        MAX_NODE_STATES / nodes,
        (mayGrow ? "list the instances under 'nodes'" : "use fewer nodes")
            + ", or split the cluster");
  }

  private static Optional<String> describeTooManyBytes(ClusterSpec spec) {
    int bytes = Json.write(spec).getBytes(StandardCharsets.UTF_8).length;
    return bytes <= MAX_JSON_BYTES
        ? Optional.empty()
        : describe(
            bytes + " bytes as JSON",
            MAX_JSON_BYTES,
            "move long commands into scripts, or split the cluster");
  }

  private static Optional<String> describe(String amount, int limit, String remedy) {
    return Optional.of(
        "the spec has %s, at most %d, because a failover must fit the cluster's stored state; %s"
            .formatted(amount, limit, remedy));
  }
}
