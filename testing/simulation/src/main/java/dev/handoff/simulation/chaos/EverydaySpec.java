package dev.handoff.simulation.chaos;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.Provider;
import java.util.Locale;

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
    return new Text(this, new SpecText(cluster, provider), edition).read();
  }

  private record Text(EverydaySpec spec, SpecText shared, Edition edition) {

    ClusterSpec read() {
      int groups = spec == SIX_GROUPS ? 6 : 1;
      return shared.read(
          settings(),
          spec == THREE_NODES ? 3 : 2,
          SpecText.each(groups, i -> "group%d: {%s}".formatted(i, group(i))),
          SpecText.each(groups, this::preference));
    }

    private String settings() {
      return switch (spec) {
        case HAPROXY, FOLLOWS, SIX_GROUPS -> "link: {}";
        case FENCED, FENCE_FAILS -> SpecText.FENCING;
        case THREE_NODES -> "";
      };
    }

    private String preference(int group) {
      return "{type: location, group: group%d, node: node-a, score: %d}"
          .formatted(group, spec == SIX_GROUPS ? 50 : 1);
    }

    private String group(int number) {
      return switch (spec) {
        case HAPROXY ->
            "outside-check: {tcp: 80}, " + resources(number, shared.publicIp(), SpecText.PROXY);
        case SIX_GROUPS -> resources(number, shared.route(number), SpecText.PROXY);
        case FENCED, FENCE_FAILS ->
            resources(number, shared.route(number), "monitor: {tcp: 80}, stop-timeout: 5s");
        case THREE_NODES -> resources(number, shared.route(number), "monitor: {tcp: 80}");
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
  }
}
