package dev.handoff.simulation.chaos;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.fault.Provider;
import java.time.Duration;
import java.util.List;

/** The specs of the table of recurring faults. Each has two nodes and a group named web. */
enum RecurringSpec {
  /** What init writes for HAProxy, which runs on all nodes. */
  PROXY,
  /** An exclusive service that needs 15 s to start, with the peer link. */
  SERVER,
  /** An exclusive service that needs one second to start, with the peer link. */
  QUICK_SERVER,
  /** The server without the peer link. */
  NO_LINK,
  /** The server with a rule that bans a node on which the ping of the gateway fails. */
  PROBE_BAN,
  /** The server with a preference for node-a, so that it fails back. */
  PREFERS_A,
  /** The server with self-fencing. */
  SELF_FENCING,
  /** The server with self-fencing, and without the peer link. */
  SELF_FENCING_NO_LINK,
  /** The server with self-fencing and a fence. */
  FENCED,
  /** A quick server that must run on the same node as the slow server of a second group. */
  COLOCATED,
  /** A quick server that may run only after the slow server of a second group has started. */
  ORDERED,
  /** The server on two members of a pool. */
  POOL,
  /** An address that follows the primary of a database. */
  FOLLOWS;

  /** The longest start for which the guarantees hold. */
  private static final Duration SLOW_START = Duration.ofSeconds(15);

  private static final Duration QUICK_START = Duration.ofSeconds(1);

  /** The average time that a start takes in the other simulations. */
  private static final Duration PROXY_START = Duration.ofMillis(3400);

  private static final String LINK = "link: {}\n";

  private static final String SELF_FENCING_SETTINGS =
      """
      heartbeat: {interval: 2s, timeout: 12s}
      self-fencing: {after: 4s, do: stop}
      """;

  /** Returns the node that serves at first. The simulated database elects node-b as its primary. */
  String firstOwner() {
    return this == FOLLOWS ? "node-b" : "node-a";
  }

  /** Returns how long each start of a group's program takes. */
  Duration startTime(String group) {
    return switch (this) {
      case PROXY -> PROXY_START;
      case QUICK_SERVER -> QUICK_START;
      case COLOCATED, ORDERED -> group.equals("web") ? QUICK_START : SLOW_START;
      case FOLLOWS -> Duration.ZERO;
      default -> SLOW_START;
    };
  }

  ClusterSpec read(Provider provider) {
    SpecText text = new SpecText(StoryCluster.NAME, provider);
    ClusterSpec spec = text.read(settings(), 2, groups(text), constraints());
    return this == POOL ? withNodesAsPoolMembers(spec) : spec;
  }

  private static ClusterSpec withNodesAsPoolMembers(ClusterSpec spec) {
    List<NodeSpec> members =
        spec.nodes().stream()
            .map(node ->
                spec.pools().getFirst().createMember(node.name(), "eni-" + node.name(), "zone"))
            .toList();
    return spec.withNodesAndGroups(members, spec.groups());
  }

  private String settings() {
    return switch (this) {
      case NO_LINK -> "";
      case SELF_FENCING -> LINK + SELF_FENCING_SETTINGS;
      case SELF_FENCING_NO_LINK -> SELF_FENCING_SETTINGS;
      case FENCED -> LINK + SELF_FENCING_SETTINGS + "fence: stop";
      case PROBE_BAN ->
          LINK
              + "probes: {uplink: {type: ping, hosts: [10.0.0.1], multiplier: 1000, interval: 5s}}";
      case POOL -> LINK + "pools: {pool: {auto-scaling-group: web}}";
      default -> LINK;
    };
  }

  private String groups(SpecText text) {
    String monitor = "monitor: {tcp: 80}";
    return switch (this) {
      case PROXY ->
          "web: {outside-check: {tcp: 80}, %s}"
              .formatted(resources("app", text.publicIp(), SpecText.PROXY));
      case SELF_FENCING, SELF_FENCING_NO_LINK, FENCED ->
          "web: {%s}".formatted(resources("app", text.publicIp(), monitor + ", stop-timeout: 5s"));
      case COLOCATED, ORDERED ->
          "web: {%s}, data: {%s}"
              .formatted(
                  resources("app", text.publicIp(), monitor),
                  resources("database", text.route(1), "monitor: {tcp: 5432}"));
      case FOLLOWS ->
          """
          web: {follows: {http: "http://127.0.0.1:8008/primary"}, \
          resources: {address: {type: private-ip, address: 10.0.1.50, prefix: 24}}}\
          """;
      default -> "web: {%s}".formatted(resources("app", text.publicIp(), monitor));
    };
  }

  private static String resources(String unit, String addressKeys, String unitKeys) {
    return "resources: {%s-address: {%s}, %s: {type: systemd, unit: %s, %s}}"
        .formatted(unit, addressKeys, unit, unit, unitKeys);
  }

  private String constraints() {
    return switch (this) {
      case PROBE_BAN -> "{type: location, group: web, rule: \"uplink < 1000\", score: -INFINITY}";
      case PREFERS_A -> "{type: location, group: web, node: node-a, score: 500}";
      case COLOCATED -> "{type: colocation, group: web, with: data, score: INFINITY}";
      case ORDERED -> "{type: order, first: data, then: web}";
      default -> "";
    };
  }
}
