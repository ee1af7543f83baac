package dev.handoff.simulation.chaos;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.Provider;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The YAML that the specs of the tables share. Their nodes are node-a, node-b and so on. */
public record SpecText(String cluster, Provider provider) {

  /** The keys that init writes for HAProxy's unit. */
  public static final String PROXY =
      "monitor: {haproxy: {}, interval: 1s}, start-timeout: 20s, stop-timeout: 500ms, runs: everywhere, migration-threshold: 1";

  /** The settings of a service that must not run twice. */
  public static final String FENCING =
      """
      heartbeat: {interval: 2s, timeout: 10s}
      self-fencing: {after: 4s, do: stop}
      fence: stop
      """;

  /**
   * Returns a spec. Groups and constraints are in YAML's flow style.
   *
   * @throws IllegalStateException if it is invalid
   */
  public ClusterSpec read(String settings, int nodes, String groups, String constraints) {
    String yaml =
        """
        cluster: %s
        alerts: {topic: "%s"}
        %s
        nodes: {%s}
        groups: {%s}
        constraints: [%s]
        """
            .formatted(
                cluster,
                id("arn:aws:sns:eu-central-1:000000000000:", "onstopic", "alerts"),
                settings,
                each(nodes, this::node),
                groups,
                constraints);
    SpecResult result = SpecReader.read("spec", yaml);
    if (!(result instanceof SpecResult.Valid valid)) {
      throw new IllegalStateException(result + " for\n" + yaml);
    }
    return valid.spec();
  }

  static String each(int count, IntFunction<String> item) {
    return IntStream.rangeClosed(1, count).mapToObj(item).collect(Collectors.joining(", "));
  }

  private String node(int number) {
    String name = "node-" + (char) ('a' + number - 1);
    return "%s: {instance: %s, interface: %s}"
        .formatted(name, id("i-", "instance", name), id("eni-", "vnic", name));
  }

  /** Returns the keys of a public address. */
  public String publicIp() {
    return switch (provider) {
      case AWS -> "type: elastic-ip, allocation: eipalloc-1";
      case OCI -> "type: public-ip, id: ocid1.publicip.oc1..web, private-ip: 10.0.1.50, prefix: 24";
    };
  }

  String route(int number) {
    return "type: route, destination: 192.168.%d.1/32, tables: [%s]"
        .formatted(number, id("rtb-", "routetable", "table" + number));
  }

  private String id(String prefix, String kind, String name) {
    return Specs.id(provider, prefix, kind, name);
  }
}
