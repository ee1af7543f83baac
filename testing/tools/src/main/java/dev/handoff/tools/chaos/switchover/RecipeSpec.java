package dev.handoff.tools.chaos.switchover;

import static dev.handoff.tools.chaos.switchover.Switchover.FORMER;
import static dev.handoff.tools.chaos.switchover.Switchover.TARGET;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.chaos.SpecText;
import dev.handoff.simulation.chaos.StoryCluster;
import dev.handoff.simulation.fault.Provider;

/** The specs of the table. They have the timings of the recipes. */
enum RecipeSpec {
  /** The recipe's proxy, which runs on all nodes. */
  HAPROXY,
  /** The recipe's web server, which runs only on the owner. */
  NGINX,
  /** nginx with self-fencing and a fence that works. */
  FENCED,
  /** nginx with a healthy third node. */
  THREE_NODES;

  static final String GROUP = "web";

  private static final String DEFAULT_CHECK = "{tcp: 80}";

  /** Which node the location constraints choose. */
  enum Preference {
    /** The target is the best backup, but its score is below the owner's stickiness. */
    NONE(location(TARGET, "1")),
    PREFERS_TARGET(location(TARGET, "1000") + ", " + location(FORMER, "1")),
    FORBIDS_FORMER(location(TARGET, "1") + ", " + location(FORMER, "-INFINITY"));

    private final String constraints;

    Preference(String constraints) {
      this.constraints = constraints;
    }

    private static String location(String node, String score) {
      return "{type: location, group: %s, node: %s, score: %s}".formatted(GROUP, node, score);
    }
  }

  /** Returns whether the outside-check can see a closed port before the switchover. */
  boolean checksBackups() {
    return this == HAPROXY;
  }

  /** Returns the spec in which the former owner is a member of a pool, and so can be drained. */
  ClusterSpec readWithPool() {
    String settings =
        settings().replace("fence: stop", "fence: terminate")
            + "pools: {pool: {auto-scaling-group: web}}";
    ClusterSpec spec = read(Provider.AWS, Preference.NONE, settings, DEFAULT_CHECK);
    NodeSpec member = spec.pools().getFirst().createMember(FORMER, "eni-member", "zone");
    return spec.withNodesAndGroups(
        spec.nodes().stream().map(node -> node.name().equals(FORMER) ? member : node).toList(),
        spec.groups());
  }

  private String settings() {
    return "link: {}\n" + (this == FENCED ? SpecText.FENCING : "");
  }

  ClusterSpec read(Provider provider, Preference preference) {
    return read(provider, preference, settings(), DEFAULT_CHECK);
  }

  /**
   * Returns the spec in which only an operator takes the group from an owner that fails the check.
   */
  ClusterSpec readWithOnFailAlert(Provider provider) {
    return read(provider, Preference.NONE, settings(), "{tcp: 80, on-fail: alert}");
  }

  private ClusterSpec read(
      Provider provider, Preference preference, String settings, String check) {
    SpecText text = new SpecText(StoryCluster.NAME, provider);
    String group =
        this == HAPROXY
            ? "resources: {address: {%s}, haproxy: {type: systemd, unit: haproxy, %s}}"
                .formatted(text.publicIp(), SpecText.PROXY)
            : """
            overlap: true, resources: {public: {%s}, nginx: {type: systemd, unit: nginx, \
            monitor: {http: "http://127.0.0.1/alive", interval: 1s}, \
            backup-check: [/usr/sbin/nginx, -t], start-timeout: 20s, stop-timeout: 3s}}\
            """
                .formatted(text.publicIp());
    return text.read(
        settings,
        this == THREE_NODES ? 3 : 2,
        "%s: {outside-check: %s, %s}".formatted(GROUP, check, group),
        preference.constraints);
  }
}
