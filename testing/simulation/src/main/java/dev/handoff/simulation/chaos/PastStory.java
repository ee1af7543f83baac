package dev.handoff.simulation.chaos;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.Kebab;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import java.util.ArrayList;
import java.util.List;

/**
 * A cell of the table of pasts and faults. An earlier event is over, node-a serves, and node-b is
 * healthy. Then node-a gets a fault that nobody repairs, so clients depend on node-b.
 */
public record PastStory(Spec spec, Past past, OwnerFault fault) implements TableRow {

  static final String GROUP = "web";

  /** The service of the group. Both specs have an outside check with {@code on-fail: move}. */
  enum Spec {
    /** What init writes for HAProxy, which runs on all nodes. */
    PROXY(SpecText.PROXY),
    /** A service that runs only on the owner. */
    EXCLUSIVE("monitor: {tcp: 80}, start-timeout: 20s, stop-timeout: 3s");

    private final String keys;

    Spec(String keys) {
      this.keys = keys;
    }
  }

  /** The earlier event. Each leaves something in the record that speaks against a move. */
  enum Past {
    /** The control. */
    NONE,
    /** The service reached its migration-threshold on node-b. */
    FAIL_COUNT,
    /** node-b was paused just after a switchover, which was rolled back. */
    FAILED_PROBATION,
    /** The cloud refused to move the address to node-b. */
    REFUSAL,
    /** The cloud did not answer during a switchover, which pinned the group to node-a. */
    PIN,
    /** node-b lost the group by failing the outside check. */
    OUTSIDE_FINDING,
    /** Three failovers have used up {@code limits.max-moves}. */
    MOVE_LIMIT,
    /** An operator moved the group from node-b to node-a by hand, in maintenance mode. */
    MAINTENANCE_MOVE,
    /** An operator moved the group to node-a, and has not cleared that move. */
    MANUAL_MOVE
  }

  /** The lasting fault of the owner. */
  enum OwnerFault {
    /** It loses power. */
    POWER(FaultKind.NODE_CRASH),
    /** Its service fails, and no restart helps. */
    SERVICE(FaultKind.SERVICE_AILS),
    /** Its firewall drops clients. */
    OUTSIDE(FaultKind.DROPS_CLIENTS),
    /** It loses its gateway, and a rule bans a node on which the ping fails. */
    PROBE_BAN(FaultKind.GATEWAY_LOST),
    /** It loses its gateway, and a rule lowers the score of a node on which the ping fails. */
    PROBE_WEIGHT(FaultKind.GATEWAY_LOST);

    private final FaultKind kind;

    OwnerFault(FaultKind kind) {
      this.kind = kind;
    }

    FaultKind kind() {
      return kind;
    }
  }

  /** Returns all cells, in the same order each time. */
  public static List<PastStory> all() {
    List<PastStory> stories = new ArrayList<>();
    for (Spec spec : Spec.values()) {
      for (Past past : Past.values()) {
        for (OwnerFault fault : OwnerFault.values()) {
          stories.add(new PastStory(spec, past, fault));
        }
      }
    }
    return stories;
  }

  /** Returns its name, for example {@code past/proxy/refusal/service}. */
  @Override
  public String name() {
    return String.join("/", section(), Kebab.of(past), Kebab.of(fault));
  }

  @Override
  public String section() {
    return "past/" + Kebab.of(spec);
  }

  @Override
  public Played play(Provider provider, boolean recording) {
    return new PastStoryRun(this, provider, recording).play();
  }

  /** Returns whether the group must stay, because a manual move outweighs any finite score. */
  public boolean isHeldByOperator() {
    return past == Past.MANUAL_MOVE && fault == OwnerFault.PROBE_WEIGHT;
  }

  ClusterSpec readSpec(Provider provider) {
    SpecText text = new SpecText(StoryCluster.NAME, provider);
    String group =
        """
        %s: {outside-check: {tcp: 80, on-fail: move}, \
        resources: {address: {%s}, app: {type: systemd, unit: app, %s}}}\
        """
            .formatted(GROUP, text.publicIp(), spec.keys);
    if (fault.kind != FaultKind.GATEWAY_LOST) {
      return text.read("link: {}", 2, group, "");
    }
    return text.read(
        """
        link: {}
        probes: {uplink: {type: ping, hosts: [10.0.0.1], multiplier: 1000, interval: 5s}}
        """,
        2,
        group,
        "{type: location, group: %s, rule: \"uplink < 1000\", score: %s}"
            .formatted(GROUP, fault == OwnerFault.PROBE_BAN ? "-INFINITY" : "-5000"));
  }
}
