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

/**
 * Checks that the cloud can move a spec's addresses between its nodes, and that all nodes and
 * addresses are in the same cloud.
 */
final class CloudChecks {

  private static final String OCID_PREFIX = "ocid1.";

  /**
   * The number of peers that watch each node's heartbeats. It must match the number that the
   * controller assigns in the nodes' plans.
   */
  private static final int WATCHERS_PER_NODE = 2;

  /**
   * The limit of reads per second on an OCI stream, for all readers together.
   *
   * @see <a
   *     href="https://docs.oracle.com/en-us/iaas/Content/Streaming/Concepts/streamingoverview_topic-Limits_on_Streaming_Resources.htm">OCI
   *     Streaming limits</a>
   */
  private static final int MAX_READS_PER_SECOND = 5;

  private final Problems problems;
  private final Names names;
  private final ValueChecks values;
  private final Place intervalPlace;

  /**
   * Creates the checks.
   *
   * @param intervalPlace the position of the heartbeat interval in the file
   */
  CloudChecks(Problems problems, Names names, ValueChecks values, Place intervalPlace) {
    this.values = values;
    this.problems = problems;
    this.names = names;
    this.intervalPlace = intervalPlace;
  }

  void check(ClusterSpec spec) {
    spec.addresses().findFirst().ifPresent(address -> checkEveryNodeHasInterface(spec, address));
    checkNodeIdsAreUnique(spec, "instance", NodeSpec::instance);
    checkNodeIdsAreUnique(spec, "interface", NodeSpec::networkInterface);
    checkAddressesAreUnique(spec);
    new PublicAddressChecks(problems, names).check(spec);
    checkOciRoutesAreIpv4(spec);
    List<CloudUsage> clouds =
        Stream.concat(
                spec.addresses().flatMap(this::cloudsUsedBy),
                spec.nodes().stream().flatMap(this::cloudsUsedBy))
            .toList();
    checkAllInSameCloud(clouds);
    if (clouds.stream().anyMatch(usage -> usage.cloud() == Cloud.OCI)) {
      checkOciReadLimit(spec);
      checkOciNodeNames(spec);
    }
  }

  private void checkEveryNodeHasInterface(ClusterSpec spec, Address address) {
    for (NodeSpec node : spec.nodes()) {
      if (node.networkInterface() == null) {
        problems.add(
            names.placeOfNode(node.name()),
            "node "
                + Problems.quote(node.name())
                + " has no 'interface' that "
                + describeAddress(address)
                + " could move to",
            Formats.INTERFACE.describeAllowedValues());
      }
    }
  }

  private void checkNodeIdsAreUnique(
      ClusterSpec spec, String key, Function<NodeSpec, @Nullable String> idOf) {
    Map<String, String> nodeById = new HashMap<>();
    for (NodeSpec node : spec.nodes()) {
      String id = Objects.requireNonNullElse(idOf.apply(node), "");
      String other = !isValidId(id) ? null : nodeById.putIfAbsent(id, node.name());
      if (other != null) {
        String both = Problems.quote(other) + " and " + Problems.quote(node.name());
        problems.add(
            names.placeOfNode(node.name()),
            "nodes " + both + " have the same '" + key + "'",
            "each node must be a separate machine");
      }
    }
  }

  private void checkAddressesAreUnique(ClusterSpec spec) {
    Map<String, String> addressByTarget = new HashMap<>();
    spec.addresses()
        .forEach(address -> {
          for (String target : cloudObjectIds(address)) {
            String other = addressByTarget.putIfAbsent(target, address.name());
            if (other != null) {
              problems.add(
                  names.placeOfResource(address.name()),
                  describeAddress(address) + " is the same address as " + Problems.quote(other),
                  "use each address once per cluster");
            }
          }
        });
  }

  /**
   * Returns the ids of the cloud objects that an address uses, omitting invalid ids. For a route,
   * each id consists of a route table and the destination.
   */
  private List<String> cloudObjectIds(Address address) {
    List<String> ids =
        switch (address) {
          case Address.ElasticIp ip -> List.of(ip.allocation());
          case Address.PublicIp ip ->
              List.of(ip.id(), Objects.requireNonNullElse(ip.privateIp(), ""));
          case Address.PrivateIp ip -> List.of(ip.address());
          case Address.Route route -> route.tables();
        };
    String destinationSuffix =
        address instanceof Address.Route route ? " " + route.destination() : "";
    return ids.stream().filter(this::isValidId).map(id -> id + destinationSuffix).toList();
  }

  /**
   * Reports OCI routes whose destination is not an IPv4 block. OCI has no prefix lists, and accepts
   * only gateways as the target of an IPv6 route.
   */
  private void checkOciRoutesAreIpv4(ClusterSpec spec) {
    spec.addresses()
        .forEach(address -> {
          if (address instanceof Address.Route route
              && route.tables().stream()
                  .filter(this::isValidId)
                  .anyMatch(table -> table.startsWith(OCID_PREFIX))
              && (route.destination().contains(":") || route.destination().startsWith("pl-"))) {
            problems.add(
                names.placeOfResource(route.name()),
                describeAddress(route)
                    + " cannot point "
                    + Problems.quote(route.destination())
                    + " to a node",
                "on OCI only IPv4 blocks, such as 10.9.0.0/16");
          }
        });
  }

  private void checkAllInSameCloud(List<CloudUsage> usages) {
    for (CloudUsage usage : usages) {
      CloudUsage first = usages.getFirst();
      if (usage.cloud() != first.cloud()) {
        problems.add(usage.place(), usage + ", but " + first, "a cluster must be in one cloud");
      }
    }
  }

  /**
   * Warns if the heartbeat interval is so short that OCI would throttle reads of a node's stream.
   * Each watching peer reads the stream once per interval, and so does the controller during an
   * evaluation.
   */
  private void checkOciReadLimit(ClusterSpec spec) {
    int readers = Math.min(WATCHERS_PER_NODE, spec.nodes().size() - 1) + 1;
    Duration minInterval = Duration.ofSeconds(readers).dividedBy(MAX_READS_PER_SECOND);
    if (spec.beat().interval().compareTo(minInterval) < 0) {
      problems.warn(
          intervalPlace,
          "OCI allows %d reads of a node's heartbeats per second, and there are %d"
                  .formatted(MAX_READS_PER_SECOND, readers)
              + " per interval: below "
              + Durations.format(minInterval)
              + " some are throttled, which may delay a failover");
    }
  }

  /**
   * Reports node names that differ only in case. The OCI policies that restrict each node to its
   * own data ignore case, so these nodes could read each other's orders.
   *
   * @see <a
   *     href="https://docs.oracle.com/en-us/iaas/Content/Identity/Concepts/policysyntax.htm">OCI
   *     policy syntax</a>
   */
  private void checkOciNodeNames(ClusterSpec spec) {
    Map<String, String> nodeByLowerCaseName = new HashMap<>();
    for (NodeSpec node : spec.nodes()) {
      String other =
          nodeByLowerCaseName.putIfAbsent(node.name().toLowerCase(Locale.ROOT), node.name());
      if (other != null) {
        problems.add(
            names.placeOfNode(node.name()),
            "the names of nodes %s and %s differ in case only"
                .formatted(Problems.quote(other), Problems.quote(node.name())),
            "OCI's policies ignore case, so each could read orders of the other");
      }
    }
  }

  private enum Cloud {
    AWS,
    OCI
  }

  /** A node or address of the spec, with the cloud that its type or ids belong to. */
  private record CloudUsage(Cloud cloud, String label, Place place) {
    @Override
    public String toString() {
      return label + " is on " + cloud;
    }
  }

  private Stream<CloudUsage> cloudsUsedBy(Address address) {
    Stream<Cloud> clouds =
        switch (address) {
          case Address.ElasticIp ip -> Stream.of(Cloud.AWS);
          case Address.PublicIp ip -> Stream.of(Cloud.OCI);
          case Address.PrivateIp ip -> Stream.of();
          case Address.Route route ->
              cloudsOfIds(
                  Stream.concat(route.tables().stream(), Stream.ofNullable(route.fallback())));
        };
    Place place = names.placeOfResource(address.name());
    return clouds.map(cloud -> new CloudUsage(cloud, describeAddress(address), place));
  }

  private Stream<CloudUsage> cloudsUsedBy(NodeSpec node) {
    Place place = names.placeOfNode(node.name());
    String label = "node " + Problems.quote(node.name());
    Stream<@Nullable String> ids = Stream.of(node.instance(), node.networkInterface());
    return cloudsOfIds(ids.flatMap(Stream::ofNullable))
        .map(cloud -> new CloudUsage(cloud, label, place));
  }

  /** Returns the distinct clouds that the given resource ids belong to, skipping invalid ids. */
  private Stream<Cloud> cloudsOfIds(Stream<String> ids) {
    return ids.filter(this::isValidId)
        .map(id -> id.startsWith(OCID_PREFIX) ? Cloud.OCI : Cloud.AWS)
        .distinct();
  }

  private boolean isValidId(String id) {
    return !id.isEmpty() && values.isValid(id);
  }

  static String describeAddress(Address address) {
    String type =
        switch (address) {
          case Address.ElasticIp ip -> "elastic-ip";
          case Address.PublicIp ip -> "public-ip";
          case Address.PrivateIp ip -> "private-ip";
          case Address.Route route -> "route";
        };
    return type + " " + Problems.quote(address.name());
  }
}
