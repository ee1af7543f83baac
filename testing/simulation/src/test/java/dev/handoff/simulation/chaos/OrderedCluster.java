package dev.handoff.simulation.chaos;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.events.Beat;
import dev.handoff.events.ResourceReport;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A chain of three groups: {@code fs}, then {@code db}, then {@code httpd}. The later ones start
 * faster and stop more slowly, so without the constraints they would overtake each other.
 */
abstract class OrderedCluster extends ScriptedCluster {
  static final List<String> CHAIN = List.of("fs", "db", "httpd");

  /** Each start as it begins and each stop as it ends, such as {@code start db a}. */
  final List<String> actions = new ArrayList<>();

  /** For each start, the services that were reported as running then, such as {@code fs a}. */
  final Map<String, Set<String>> runningAt = new HashMap<>();

  static String spec(boolean mandatory, boolean symmetrical, boolean colocated) {
    String orders =
        """
        cluster: c
        heartbeat: {interval: 1s, timeout: 75s}
        self-fencing: {after: 5s, do: stop}
        defaults: {resource-stickiness: 0, migration-threshold: 5}
        nodes: {a: {}, b: {}}
        groups:
          httpd: {resources: {httpd: {type: systemd, unit: httpd, start-timeout: 1s, stop-timeout: 60s}}}
          db: {resources: {db: {type: systemd, unit: db, start-timeout: 20s, stop-timeout: 20s}}}
          fs: {resources: {fs: {type: systemd, unit: fs, start-timeout: 60s, stop-timeout: 1s}}}
        constraints:
          - {type: location, group: fs, node: a, score: 100}
          - {type: location, group: db, node: a, score: 100}
          - {type: location, group: httpd, node: a, score: 100}
          - {type: order, first: fs, then: db, mandatory: %1$s, symmetrical: %2$s}
          - {type: order, first: db, then: httpd, mandatory: %1$s, symmetrical: %2$s}
        """
            .formatted(mandatory, symmetrical);
    String colocations =
        """
          - {type: colocation, group: db, with: fs, score: INFINITY}
          - {type: colocation, group: httpd, with: db, score: INFINITY}
        """;
    return colocated ? orders + colocations : orders;
  }

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.ServiceChanged(_, String node, String service, boolean runs)) {
      actions.add((runs ? "start " : "stop ") + service + " " + node);
      runningAt.put(actions.getLast(), reportedAsRunning());
    }
  }

  private Set<String> reportedAsRunning() {
    Set<String> running = new HashSet<>();
    readings()
        .forEach((node, reading) -> {
          if (reading instanceof NodeReading.Heard(Beat beat, _)) {
            beat.resources().stream()
                .filter(service -> service.state() == ResourceReport.State.RUNNING)
                .forEach(service -> running.add(service.resource() + " " + node));
          }
        });
    return running;
  }

  /** Returns the actions from now until all has settled. */
  List<String> actionsAfter(Runnable change) {
    actions.clear();
    change.run();
    pass(Duration.ofMinutes(4));
    return actions;
  }
}
