package dev.handoff.config;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether the addresses of a spec can be moved between its nodes, all in one cloud. */
final class CloudChecks {

  private static final String OCID = "ocid1.";

  /** The number of peers that watch each node; see the controller's plans. */
  private static final int WATCHERS = 2;

  /**
   * The limit of reads per second on an OCI stream, for all readers together.
   *
   * @see <a
   *     href="https://docs.oracle.com/en-us/iaas/Content/Streaming/Concepts/streamingoverview_topic-Limits_on_Streaming_Resources.htm">its
   *     limits</a>
   */
  private static final int READS_PER_SECOND = 5;

  private final Problems problems;
  private final Names names;
  private final ValueChecks values;
  private final Place interval;

  /**
   * Creates the checks.
   *
   * @param interval the position of the beat interval in the file
   */
  CloudChecks(Problems problems, Names names, ValueChecks values, Place interval) {
    this.values = values;
    this.problems = problems;
    this.names = names;
    this.interval = interval;
  }

  void check(ClusterSpec spec) {
    spec.addresses().findFirst().ifPresent(address -> everyNodeHasAnInterface(spec, address));
    checkUnique(spec, "instance", NodeSpec::instance);
    checkUnique(spec, "interface", NodeSpec::networkInterface);
    eachTargetOnce(spec);
    new PublicAddressChecks(problems, names).check(spec);
    checkOciRoutesAreIpv4(spec);
    List<Evidence> clouds =
        Stream.concat(
                spec.addresses().flatMap(this::evidence),
                spec.nodes().stream().flatMap(this::evidence))
            .toList();
    oneCloud(clouds);
    if (clouds.stream().anyMatch(evidence -> evidence.cloud() == Cloud.OCI)) {
      checkOciReadLimit(spec);
      checkOciNodeNames(spec);
    }
  }

  private void everyNodeHasAnInterface(ClusterSpec spec, Address address) {
    for (NodeSpec node : spec.nodes()) {
      if (node.networkInterface() == null) {
        problems.add(
            names.placeOfNode(node.name()),
            "node "
                + Problems.quoted(node.name())
                + " has no 'interface' that "
                + describe(address)
                + " could move to",
            Formats.INTERFACE.allowed());
      }
    }
  }

  private void checkUnique(
      ClusterSpec spec, String key, Function<NodeSpec, @Nullable String> idOf) {
    Map<String, String> owners = new HashMap<>();
    for (NodeSpec node : spec.nodes()) {
      String id = Objects.requireNonNullElse(idOf.apply(node), "");
      String other = !isValid(id) ? null : owners.putIfAbsent(id, node.name());
      if (other != null) {
        String both = Problems.quoted(other) + " and " + Problems.quoted(node.name());
        problems.add(
            names.placeOfNode(node.name()),
            "nodes " + both + " have the same '" + key + "'",
            "each node must be a separate machine");
      }
    }
  }

  private void eachTargetOnce(ClusterSpec spec) {
    Map<String, String> movers = new HashMap<>();
    spec.addresses()
        .forEach(address -> {
          for (String target : targets(address)) {
            String other = movers.putIfAbsent(target, address.name());
            if (other != null) {
              problems.add(
                  names.placeOfResource(address.name()),
                  describe(address) + " is the same address as " + Problems.quoted(other),
                  "use each address once per cluster");
            }
          }
        });
  }

  /** Returns the cloud objects that an address uses, omitting invalid values. */
  private List<String> targets(Address address) {
    List<String> ids =
        switch (address) {
          case Address.ElasticIp ip -> List.of(ip.allocation());
          case Address.PublicIp ip ->
              List.of(ip.id(), Objects.requireNonNullElse(ip.privateIp(), ""));
          case Address.PrivateIp ip -> List.of(ip.address());
          case Address.Route route -> route.tables();
        };
    String within = address instanceof Address.Route route ? " " + route.destination() : "";
    return ids.stream().filter(this::isValid).map(id -> id + within).toList();
  }

  /** OCI knows no prefix lists, and takes only gateways as the target of an IPv6 route. */
  private void checkOciRoutesAreIpv4(ClusterSpec spec) {
    spec.addresses()
        .forEach(address -> {
          if (address instanceof Address.Route route
              && route.tables().stream()
                  .filter(this::isValid)
                  .anyMatch(table -> table.startsWith(OCID))
              && (route.destination().contains(":") || route.destination().startsWith("pl-"))) {
            problems.add(
                names.placeOfResource(route.name()),
                describe(route)
                    + " cannot point "
                    + Problems.quoted(route.destination())
                    + " to a node",
                "on OCI only IPv4 blocks, such as 10.9.0.0/16");
          }
        });
  }

  private void oneCloud(List<Evidence> all) {
    for (Evidence evidence : all) {
      Evidence first = all.getFirst();
      if (evidence.cloud() != first.cloud()) {
        problems.add(
            evidence.place(), evidence + ", but " + first, "a cluster must be in one cloud");
      }
    }
  }

  /** Each watcher reads a node's stream once per interval, as does an evaluating controller. */
  private void checkOciReadLimit(ClusterSpec spec) {
    int readers = Math.min(WATCHERS, spec.nodes().size() - 1) + 1;
    Duration shortest = Duration.ofSeconds(readers).dividedBy(READS_PER_SECOND);
    if (spec.beat().interval().compareTo(shortest) < 0) {
      problems.warn(
          interval,
          "OCI allows %d reads of a node's heartbeats per second, and there are %d"
                  .formatted(READS_PER_SECOND, readers)
              + " per interval: below "
              + Durations.format(shortest)
              + " some are throttled, which may delay a failover");
    }
  }

  /**
   * Oracle's policies, which let each node read what is meant for it, ignore case.
   *
   * @see <a
   *     href="https://docs.oracle.com/en-us/iaas/Content/Identity/Concepts/policysyntax.htm">their
   *     syntax</a>
   */
  private void checkOciNodeNames(ClusterSpec spec) {
    Map<String, String> others = new HashMap<>();
    for (NodeSpec node : spec.nodes()) {
      String other = others.putIfAbsent(node.name().toLowerCase(Locale.ROOT), node.name());
      if (other != null) {
        problems.add(
            names.placeOfNode(node.name()),
            "the names of nodes %s and %s differ in case only"
                .formatted(Problems.quoted(other), Problems.quoted(node.name())),
            "OCI's policies ignore case, so each could read orders of the other");
      }
    }
  }

  private enum Cloud {
    AWS,
    OCI
  }

  /** A part of the spec that implies one cloud. */
  private record Evidence(Cloud cloud, String what, Place place) {
    @Override
    public String toString() {
      return what + " is on " + cloud;
    }
  }

  private Stream<Evidence> evidence(Address address) {
    Stream<Cloud> clouds =
        switch (address) {
          case Address.ElasticIp ip -> Stream.of(Cloud.AWS);
          case Address.PublicIp ip -> Stream.of(Cloud.OCI);
          case Address.PrivateIp ip -> Stream.of();
          case Address.Route route ->
              clouds(Stream.concat(route.tables().stream(), Stream.ofNullable(route.fallback())));
        };
    Place place = names.placeOfResource(address.name());
    return clouds.map(cloud -> new Evidence(cloud, describe(address), place));
  }

  private Stream<Evidence> evidence(NodeSpec node) {
    Place place = names.placeOfNode(node.name());
    String what = "node " + Problems.quoted(node.name());
    Stream<@Nullable String> ids = Stream.of(node.instance(), node.networkInterface());
    return clouds(ids.flatMap(Stream::ofNullable)).map(cloud -> new Evidence(cloud, what, place));
  }

  /** Returns the distinct clouds that ids imply. An invalid id is skipped. */
  private Stream<Cloud> clouds(Stream<String> ids) {
    return ids.filter(this::isValid)
        .map(id -> id.startsWith(OCID) ? Cloud.OCI : Cloud.AWS)
        .distinct();
  }

  private boolean isValid(String id) {
    return !id.isEmpty() && values.accepted(id);
  }

  static String describe(Address address) {
    String type =
        switch (address) {
          case Address.ElasticIp ip -> "elastic-ip";
          case Address.PublicIp ip -> "public-ip";
          case Address.PrivateIp ip -> "private-ip";
          case Address.Route route -> "route";
        };
    return type + " " + Problems.quoted(address.name());
  }
}
