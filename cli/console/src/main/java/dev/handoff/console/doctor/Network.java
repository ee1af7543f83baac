package dev.handoff.console.doctor;

import dev.handoff.aws.ec2.Ec2Query;
import dev.handoff.aws.ec2.Reply;
import dev.handoff.aws.ec2.Xml;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.SortedCopy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The EC2 resources that a spec refers to.
 *
 * @param items the resources that EC2 returned, by id
 * @param unread one error for each kind that could not be read
 */
record Network(Map<String, Item> items, Map<String, String> unread) {

  /** The maximum number of values per filter. */
  private static final int VALUES_PER_FILTER = 200;

  Network {
    items = Map.copyOf(items);
    unread = SortedCopy.of(unread);
  }

  /**
   * One resource.
   *
   * @param kind as EC2's calls name it, for example {@code NetworkInterfaces}
   * @param tags by key
   */
  record Item(String kind, Xml shown, Map<String, String> tags) {
    Item {
      tags = Map.copyOf(tags);
    }
  }

  @Nullable Item item(@Nullable String id) {
    return id == null ? null : items.get(id);
  }

  /** Returns whether a kind could be read. */
  boolean wasRead(String kind) {
    return !unread.containsKey(kind);
  }

  /** Queries EC2, with one call per resource kind in the spec. */
  static Network read(Ec2Query ec2, ClusterSpec spec) {
    Map<String, Item> items = new HashMap<>();
    Map<String, String> unread = new HashMap<>();
    List<Address> addresses = spec.addresses().toList();
    if (!addresses.isEmpty()) {
      Stream<@Nullable String> interfaces = spec.nodes().stream().map(NodeSpec::networkInterface);
      list(
          ec2,
          new Kind("NetworkInterfaces", "networkInterfaceSet", "networkInterfaceId"),
          "network-interface-id",
          interfaces,
          items,
          unread);
      list(
          ec2,
          new Kind("Addresses", "addressesSet", "allocationId"),
          "allocation-id",
          addresses.stream().map(a -> a instanceof Address.ElasticIp eip ? eip.allocation() : null),
          items,
          unread);
      list(
          ec2,
          new Kind("RouteTables", "routeTableSet", "routeTableId"),
          "route-table-id",
          addresses.stream()
              .flatMap(a -> a instanceof Address.Route r ? r.tables().stream() : Stream.empty()),
          items,
          unread);
    }
    if (spec.fence() == Fencing.STOP) {
      list(
          ec2,
          new Kind("Instances", "reservationSet", "instanceId"),
          "instance-id",
          spec.nodes().stream().map(NodeSpec::instance),
          items,
          unread);
    }
    return new Network(items, unread);
  }

  /** EC2's names for a resource kind. */
  private record Kind(String name, String set, String id) {}

  private static void list(
      Ec2Query ec2,
      Kind kind,
      String filter,
      Stream<@Nullable String> wanted,
      Map<String, Item> items,
      Map<String, String> unread) {
    List<String> ids = wanted.flatMap(Stream::ofNullable).distinct().toList();
    for (int from = 0; from < ids.size(); from += VALUES_PER_FILTER) {
      int to = Math.min(from + VALUES_PER_FILTER, ids.size());
      query(ec2, kind, parameters(filter, ids.subList(from, to)), items, unread);
    }
  }

  private static Map<String, String> parameters(String filter, List<String> ids) {
    Map<String, String> parameters = new HashMap<>();
    parameters.put("Filter.1.Name", filter);
    for (int i = 0; i < ids.size(); i++) {
      parameters.put("Filter.1.Value." + (i + 1), ids.get(i));
    }
    return parameters;
  }

  private static void query(
      Ec2Query ec2,
      Kind kind,
      Map<String, String> parameters,
      Map<String, Item> items,
      Map<String, String> unread) {
    String action = "Describe" + kind.name;
    switch (ec2.call(action, parameters)) {
      case Reply.Success success ->
          success.body().items(kind.set).stream()
              .flatMap(item ->
                  kind.name.equals("Instances")
                      ? item.items("instancesSet").stream()
                      : Stream.of(item))
              .forEach(item -> items.put(item.text(kind.id), item(kind.name, item)));
      case Reply.Failure failure -> unread.put(kind.name, failure.describe(action));
      case Reply.Silence silence -> unread.put(kind.name, silence.detail());
    }
  }

  private static Item item(String kind, Xml shown) {
    Map<String, String> tags = new HashMap<>();
    shown.items("tagSet").forEach(tag -> tags.put(tag.text("key"), tag.text("value")));
    return new Item(kind, shown, tags);
  }
}
