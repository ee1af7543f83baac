package dev.handoff.simulation.chaos;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The specs that most people run: two nodes, and one group with an address and a service. They are
 * read from YAML, so that they have the real defaults, also after one of those has changed.
 */
final class UsualSpecs {

  /** The times and the threshold that init writes for a proxy on both nodes. */
  private static final String PROXY =
      ", monitor: {tcp: 80, interval: 1s}, start-timeout: 20s, stop-timeout: 2s, migration-threshold: 1";

  private UsualSpecs() {}

  /**
   * Returns a spec without a link.
   *
   * @param parts gives the nodes, the address and the topic the ids of the simulated cloud
   */
  static ClusterSpec pair(SettingsKind settings, String cluster, Specs parts, SeededRandom random) {
    Address address = parts.address(cluster, "group1-address1", Specs.FIRST_ADDRESS);
    // An address on an interface has to be stopped too, within the timeout.
    Duration timeout =
        address.interfaceService().stream()
            .map(service -> service.stopTimeout().multipliedBy(2))
            .reduce(Duration.ofSeconds(10), Duration::plus);
    // These are the settings of docs/handbook/split-brain.md.
    String selfFencing =
        """
        heartbeat: {interval: 2s, timeout: %dms}
        self-fencing: {after: 4s, do: %s}
        %s
        """
            .formatted(
                timeout.toMillis(),
                random.chance(0.15) ? "reboot" : "stop",
                random.chance(0.4) ? "fence: stop" : "");
    // Init and the import write fencing alone.
    String protection = random.fork("only fencing").chance(0.3) ? "fence: stop" : selfFencing;
    String yaml =
        """
        cluster: %s
        alerts: {topic: "%s"}
        nodes: {node-a: {instance: i-1}, node-b: {instance: i-2}}
        groups:
          group1:
            resources:
              group1-service1: {%s}
        %s
        """
            .formatted(
                cluster,
                parts.topic(),
                service(settings, random),
                settings == SettingsKind.SELF_FENCING ? protection : "");
    SpecResult result = SpecReader.read("the usual spec", yaml);
    if (!(result instanceof SpecResult.Valid valid)) {
      throw new IllegalStateException(result + " for\n" + yaml);
    }
    GroupSpec group = valid.spec().groups().getFirst();
    List<Resource> resources = new ArrayList<>(group.resources());
    resources.addFirst(address);
    return valid
        .spec()
        .withNodesAndGroups(parts.nodes(cluster, 2), List.of(group.withResources(resources)));
  }

  /** For a proxy, init writes that it runs everywhere. */
  private static String service(SettingsKind settings, SeededRandom random) {
    String kind =
        settings == SettingsKind.INIT || random.chance(0.6)
            ? "type: systemd, unit: group1-service1"
            : "type: process, command: [/usr/bin/group1-service1]";
    String more =
        settings == SettingsKind.SELF_FENCING
            ? ", stop-timeout: 5s"
            : random.chance(settings == SettingsKind.INIT ? 0.5 : 0.2) ? ", runs: everywhere" : "";
    return settings == SettingsKind.INIT && !more.isEmpty()
        ? kind + PROXY + more
        : kind + ", monitor: {tcp: 80}" + more;
  }
}
