package dev.handoff.simulation.chaos;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.Provider;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The specs of the {@link EventTable}. They are read from YAML, so they have the real defaults. */
public enum EverydaySpec {
  /** What init writes for HAProxy. */
  HAPROXY,
  /** A service that must not run twice, with self-fencing and a fence. */
  FENCED,
  /** The same, but the cloud fails to power a machine off, as when its zone is down. */
  FENCE_FAILS,
  /** What init writes for Patroni: an address that follows the primary. */
  FOLLOWS,
  /** Six groups that share one proxy. */
  SIX_GROUPS,
  /** Three nodes and an exclusive service, with every default. */
  THREE_NODES;

  /**
   * Which edition of a spec is meant. Without a service, the address is renamed, and the check that
   * it follows is replaced.
   *
   * @param name the number in the name of the service
   * @param program the number in the name of its unit
   */
  record Edition(int name, int program) {
    static final Edition FIRST = new Edition(1, 1);

    Edition withNewName() {
      return new Edition(name + 1, program);
    }

    Edition withNewProgram() {
      return new Edition(name + 1, name + 1);
    }
  }

  /** Returns the name in the name of a story, such as {@code six-groups}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the spec. Its groups prefer node-a, but only the six groups enough to fail back. */
  ClusterSpec read(String cluster, Provider provider, Edition edition) {
    String yaml = new Text(this, provider, edition).of(cluster);
    SpecResult result = SpecReader.read(key(), yaml);
    if (!(result instanceof SpecResult.Valid valid)) {
      throw new IllegalStateException(result + " for\n" + yaml);
    }
    return valid.spec();
  }

  private record Text(EverydaySpec spec, Provider provider, Edition edition) {

    private static final String PROXY =
        "monitor: {haproxy: {}, interval: 1s}, stop-timeout: 2s, runs: everywhere, migration-threshold: 1";

    String of(String cluster) {
      int groups = spec == SIX_GROUPS ? 6 : 1;
      return """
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
              settings(),
              each(spec == THREE_NODES ? 3 : 2, this::node),
              each(groups, i -> "group%d: {%s}".formatted(i, group(i))),
              each(groups, this::preference));
    }

    private static String each(int count, IntFunction<String> item) {
      return IntStream.rangeClosed(1, count).mapToObj(item).collect(Collectors.joining(", "));
    }

    private String settings() {
      return switch (spec) {
        case HAPROXY, FOLLOWS, SIX_GROUPS -> "link: {}";
        case FENCED, FENCE_FAILS ->
            """
            beat: {interval: 2s, timeout: 10s}
            self-fencing: {after: 4s, do: stop}
            fence: stop
            """;
        case THREE_NODES -> "";
      };
    }

    private String preference(int group) {
      return "{type: location, group: group%d, node: node-a, score: %d}"
          .formatted(group, spec == SIX_GROUPS ? 50 : 1);
    }

    private String node(int number) {
      String name = "node-" + (char) ('a' + number - 1);
      return "%s: {instance: %s, interface: %s}"
          .formatted(name, id("i-", "instance", name), id("eni-", "vnic", name));
    }

    private String group(int number) {
      return switch (spec) {
        case HAPROXY -> "outside-check: {tcp: 80}, " + resources(number, publicIp(), PROXY);
        case SIX_GROUPS -> resources(number, route(number), PROXY);
        case FENCED, FENCE_FAILS ->
            resources(number, route(number), "monitor: {tcp: 80}, stop-timeout: 5s");
        case THREE_NODES -> resources(number, route(number), "monitor: {tcp: 80}");
        case FOLLOWS ->
            """
            follows: {http: "http://127.0.0.1:8008/v%d/primary"}, \
            resources: {address%d: {type: private-ip, address: 10.0.1.50, prefix: 24}}\
            """
                .formatted(edition.program(), edition.name());
      };
    }

    private String resources(int number, String address, String service) {
      return "resources: {address%d: {%s}, app%d: {type: systemd, unit: app%d, %s}}"
          .formatted(number, address, edition.name(), edition.program(), service);
    }

    private String publicIp() {
      return switch (provider) {
        case AWS -> "type: elastic-ip, allocation: eipalloc-1";
        case OCI ->
            "type: public-ip, id: ocid1.publicip.oc1..web, private-ip: 10.0.1.50, prefix: 24";
      };
    }

    private String route(int number) {
      return "type: route, destination: 192.168.%d.1/32, tables: [%s]"
          .formatted(number, id("rtb-", "routetable", "table" + number));
    }

    private String id(String prefix, String kind, String name) {
      return Specs.id(provider, prefix, kind, name);
    }
  }
}
