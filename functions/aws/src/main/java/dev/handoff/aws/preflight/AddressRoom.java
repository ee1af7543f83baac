package dev.handoff.aws.preflight;

import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.NetworkFinding.Check;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.placement.ForbiddenNodes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceTypeInfo;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.RouteState;
import software.amazon.awssdk.services.ec2.model.RouteTable;

/**
 * Checks that each node's network interface has capacity for the private IPs that a failover may
 * assign to it, and a route to the internet for Elastic IPs. A check is skipped if its data cannot
 * be read from EC2.
 *
 * @param interfaces the nodes' network interfaces, keyed by ID
 * @param instances the nodes' instances, keyed by ID
 */
record AddressRoom(
    ClusterSpec spec, Map<String, NetworkInterface> interfaces, Map<String, Instance> instances) {

  /** Returns the instance types that {@link #checkAddressLimits} needs. */
  List<String> typesToRead() {
    return spec.addresses().noneMatch(Address.PrivateIp.class::isInstance)
        ? List.of()
        : instances.values().stream()
            .flatMap(i -> Stream.ofNullable(i.instanceTypeAsString()))
            .toList();
  }

  /** Returns the VPCs whose route tables {@link #checkInternetRoutes} needs. */
  List<String> vpcsToRead() {
    return spec.addresses().noneMatch(Address.ElasticIp.class::isInstance)
        ? List.of()
        : interfaces.values().stream().flatMap(eni -> Stream.ofNullable(eni.vpcId())).toList();
  }

  List<NetworkFinding> checkAddressLimits(Map<String, InstanceTypeInfo> types) {
    List<NetworkFinding> found = new ArrayList<>();
    for (NodeSpec node : spec.nodes()) {
      NetworkInterface eni = interfaces.get(node.networkInterface());
      if (eni != null) {
        Optional.ofNullable(instances.get(node.instance()))
            .map(instance -> types.get(instance.instanceTypeAsString()))
            .filter(type -> type.networkInfo() != null)
            .ifPresent(type -> found.addAll(checkAddressLimits(node, eni, type)));
      }
    }
    return found;
  }

  private List<NetworkFinding> checkAddressLimits(
      NodeSpec node, NetworkInterface eni, InstanceTypeInfo type) {
    // Count each delegated prefix as one address, because it uses one of the interface's address
    // slots.
    long ipv4 =
        worstCaseAddressCount(
                node, false, eni.privateIpAddresses().stream().map(ip -> ip.privateIpAddress()))
            + eni.ipv4Prefixes().size();
    long ipv6 =
        worstCaseAddressCount(node, true, eni.ipv6Addresses().stream().map(ip -> ip.ipv6Address()))
            + eni.ipv6Prefixes().size();
    return Stream.concat(
            checkAddressLimit(
                node, type, "IPv4", ipv4, type.networkInfo().ipv4AddressesPerInterface()),
            checkAddressLimit(
                node, type, "IPv6", ipv6, type.networkInfo().ipv6AddressesPerInterface()))
        .toList();
  }

  /**
   * Returns how many IPv4 or IPv6 addresses the node's interface would have if the node owned every
   * group that it is allowed to run.
   */
  private long worstCaseAddressCount(NodeSpec node, boolean ipv6, Stream<String> currentAddresses) {
    Stream<String> floating =
        addressesAllowedOn(node)
            .flatMap(
                a -> a instanceof Address.PrivateIp ip ? Stream.of(ip.address()) : Stream.empty())
            .filter(ip -> ip.contains(":") == ipv6);
    return Stream.concat(currentAddresses, floating)
        .map(ip -> ip.toLowerCase(Locale.ROOT))
        .distinct()
        .count();
  }

  private static Stream<NetworkFinding> checkAddressLimit(
      NodeSpec node,
      InstanceTypeInfo type,
      String family,
      long addressCount,
      @Nullable Integer limit) {
    return limit == null || addressCount <= limit
        ? Stream.empty()
        : Stream.of(
            NetworkFinding.fail(
                    Check.ADDRESS_ROOM,
                    String.valueOf(node.networkInterface()),
                    "%s may have to hold %d %s addresses on %s, but a %s has room for %d, so a failover to it would be refused"
                        .formatted(
                            node.name(),
                            addressCount,
                            family,
                            node.networkInterface(),
                            type.instanceTypeAsString(),
                            limit),
                    "use a larger instance type, or fewer private IPs; a route has no such limit")
                .withNode(node.name()));
  }

  /**
   * Returns a finding for each node that may get an Elastic IP, but has no route to an internet
   * gateway. It is a failure if another node has such a route, and this one has no appliance in its
   * place. Otherwise it is a warning, because the traffic may take a path that we cannot follow.
   */
  List<NetworkFinding> checkInternetRoutes(Collection<RouteTable> tables) {
    Map<String, RouteTable> tableByNode = new LinkedHashMap<>();
    for (NodeSpec node : spec.nodes()) {
      NetworkInterface eni = interfaces.get(node.networkInterface());
      if (eni != null
          && eni.subnetId() != null
          && addressesAllowedOn(node).anyMatch(Address.ElasticIp.class::isInstance)) {
        StorePaths.findRouteTableOfSubnet(
                eni.subnetId(),
                tables.stream()
                    .filter(table -> Objects.equals(table.vpcId(), eni.vpcId()))
                    .toList())
            .ifPresent(table -> tableByNode.put(node.name(), table));
      }
    }
    boolean isAnyNodePublic = tableByNode.values().stream().anyMatch(AddressRoom::isPublic);
    List<NetworkFinding> found = new ArrayList<>();
    tableByNode.forEach((node, table) -> {
      if (!isPublic(table)) {
        String problem =
            "an Elastic IP on %s would serve nobody: %s, the route table of its subnet, has no route to an internet gateway"
                .formatted(node, table.routeTableId());
        String remedy =
            "put the node into a public subnet, or add a route to the VPC's internet gateway";
        found.add(
            isAnyNodePublic && activeRoutes(table).noneMatch(AddressRoom::isDefaultRouteToAppliance)
                ? NetworkFinding.fail(Check.INTERNET_ROUTE, table.routeTableId(), problem, remedy)
                    .withNode(node)
                : NetworkFinding.warn(problem, remedy));
      }
    });
    return found;
  }

  private static boolean isPublic(RouteTable table) {
    return activeRoutes(table).anyMatch(StorePaths::isToInternetGateway);
  }

  private static Stream<Route> activeRoutes(RouteTable table) {
    return table.routes().stream().filter(route -> route.state() != RouteState.BLACKHOLE);
  }

  /**
   * Returns whether a default route may lead to a firewall in front of the internet gateway. A NAT
   * gateway does not count, because replies would leave with its address.
   */
  private static boolean isDefaultRouteToAppliance(Route route) {
    return Preflight.DEFAULT_ROUTE.equals(route.destinationCidrBlock())
        && route.natGatewayId() == null;
  }

  private Stream<Address> addressesAllowedOn(NodeSpec node) {
    return spec.groups().stream()
        .filter(group -> !ForbiddenNodes.isForbidden(spec, group, node.name()))
        .map(GroupSpec::addresses)
        .flatMap(List::stream);
  }
}
