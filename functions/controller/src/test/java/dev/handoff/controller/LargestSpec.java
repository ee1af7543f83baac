package dev.handoff.controller;

import static dev.handoff.controller.operation.SizeLimits.MAX_GROUPS;
import static dev.handoff.controller.operation.SizeLimits.MAX_JSON_BYTES;
import static dev.handoff.controller.operation.SizeLimits.MAX_NODES;
import static dev.handoff.controller.operation.SizeLimits.MAX_NODE_STATES;
import static dev.handoff.controller.operation.SizeLimits.MAX_RESOURCES;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The corners of what the size limits accept. Each spec has as many resources and bytes as the
 * limits allow, and the longest valid names for its nodes, groups and resources.
 */
public enum LargestSpec {
  PAIR(2, MAX_GROUPS),
  MOST_GROUPS_ON_MOST_NODES(MAX_NODE_STATES / (2 * MAX_GROUPS), MAX_GROUPS),
  MOST_NODES_WITH_LINK(LinkSpec.MAX_NODES, 1),
  MOST_NODES(MAX_NODES, 1);

  /** What DynamoDB's limit for an item leaves for the record, in bytes. */
  public static final int MAX_RECORD_BYTES = 398 * 1024;

  private static final int NAME_LENGTH = 63;

  private final int nodes;
  private final int groups;

  LargestSpec(int nodes, int groups) {
    this.nodes = nodes;
    this.groups = groups;
  }

  /** Returns the spec, which an attribute of its first node fills to the last byte. */
  public ClusterSpec spec() {
    ClusterSpec spec =
        build(nodes, groups, Math.min(MAX_RESOURCES, MAX_NODE_STATES / nodes - groups));
    int room = MAX_JSON_BYTES - Json.write(withPadding(spec, "")).length();
    return withPadding(spec, "x".repeat(room));
  }

  /**
   * Returns a spec whose groups prefer the first node. Each has one address, and services as its
   * other resources.
   */
  static ClusterSpec build(int nodes, int groups, int resources) {
    var yaml =
        new StringBuilder(
            """
            cluster: cluster1
            alerts: {topic: "arn:aws:sns:eu-central-1:000000000000:alerts"}
            """);
    yaml.append(nodes <= LinkSpec.MAX_NODES ? "link: {}\n" : "").append("nodes:\n");
    for (int node = 0; node < nodes; node++) {
      yaml.append(
          "  %s: {instance: i-%d, interface: eni-%2$d}\n".formatted(name("node", node), node));
    }
    yaml.append("groups:\n");
    for (int group = 0; group < groups; group++) {
      yaml.append("  %s:\n    resources:\n".formatted(name("group", group)));
      yaml.append(
          "      %s: {type: private-ip, address: 10.0.1.%d, prefix: 16}\n"
              .formatted(name("address", group), 10 + group));
      for (int service = groups + group; service < resources; service += groups) {
        yaml.append(
            "      %s: {type: systemd, unit: app%d, monitor: {tcp: %d}, runs: everywhere}\n"
                .formatted(name("service", service), service, 8000 + service));
      }
    }
    yaml.append("constraints:\n");
    for (int group = 0; group < groups; group++) {
      yaml.append(
          "  - {type: location, group: %s, node: %s, score: 1}\n"
              .formatted(name("group", group), name("node", 0)));
    }
    SpecResult result = SpecReader.read("largest", yaml.toString());
    if (!(result instanceof SpecResult.Valid valid)) {
      throw new IllegalStateException(result.toString());
    }
    return valid.spec();
  }

  private static String name(String kind, int number) {
    return (kind + number + "-".repeat(NAME_LENGTH)).substring(0, NAME_LENGTH);
  }

  private static ClusterSpec withPadding(ClusterSpec spec, String padding) {
    List<NodeSpec> all = new ArrayList<>(spec.nodes());
    NodeSpec first = all.getFirst();
    all.set(
        0,
        new NodeSpec(
            first.name(),
            first.instance(),
            first.networkInterface(),
            Map.of("padding", padding),
            null));
    return spec.withNodes(all);
  }
}
