package dev.handoff.commands.network;

import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.dispatch.address.AddressKind.RetryMode;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Score;
import java.util.ArrayList;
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

  List<NetworkFinding> checkNodes(Ec2Calls ec2) {
    List<String> typeNames =
        spec.addresses().noneMatch(Address.PrivateIp.class::isInstance)
            ? List.of()
            : instances.values().stream()
                .flatMap(i -> Stream.ofNullable(i.instanceTypeAsString()))
                .toList();
    List<String> vpcs =
        spec.addresses().noneMatch(Address.ElasticIp.class::isInstance)
            ? List.of()
            : interfaces.values().stream().flatMap(eni -> Stream.ofNullable(eni.vpcId())).toList();
    Map<String, InstanceTypeInfo> types =
        ec2.listInstanceTypes(typeNames, RetryMode.ONE).resourcesById();
    List<RouteTable> tables =
        List.copyOf(ec2.listRouteTablesOfVpcs(vpcs, RetryMode.ONE).resourcesById().values());
    List<NetworkFinding> found = new ArrayList<>();
    for (NodeSpec node : spec.nodes()) {
      NetworkInterface eni = interfaces.get(node.networkInterface());
      if (eni != null) {
        Optional.ofNullable(instances.get(node.instance()))
            .map(instance -> types.get(instance.instanceTypeAsString()))
            .filter(type -> type.networkInfo() != null)
            .ifPresent(type -> found.addAll(checkAddressLimits(node, eni, type)));
        checkInternetGatewayRoute(node, eni, tables).ifPresent(found::add);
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
                "%s may have to hold %d %s addresses on %s, but a %s has room for %d, so a failover to it would be refused"
                    .formatted(
                        node.name(),
                        addressCount,
                        family,
                        node.networkInterface(),
                        type.instanceTypeAsString(),
                        limit),
                "use a larger instance type, or fewer private IPs; a route has no such limit"));
  }

  private Optional<NetworkFinding> checkInternetGatewayRoute(
      NodeSpec node, NetworkInterface eni, List<RouteTable> tables) {
    if (eni.subnetId() == null
        || addressesAllowedOn(node).noneMatch(Address.ElasticIp.class::isInstance)) {
      return Optional.empty();
    }
    return StorePaths.findRouteTableOfSubnet(
            eni.subnetId(),
            tables.stream().filter(table -> Objects.equals(table.vpcId(), eni.vpcId())).toList())
        .filter(table -> table.routes().stream().noneMatch(StorePaths::isToInternetGateway))
        .map(table ->
            NetworkFinding.warn(
                "an Elastic IP on %s would serve nobody: %s, the route table of its subnet, has no route to an internet gateway"
                    .formatted(node.name(), table.routeTableId()),
                "put the node into a public subnet, or add a route to the VPC's internet gateway"));
  }

  private Stream<Address> addressesAllowedOn(NodeSpec node) {
    return spec.groups().stream()
        .filter(group ->
            !spec.constraints()
                .contains(new Constraint.OnNode(group.name(), node.name(), Score.MINUS_INFINITY)))
        .map(GroupSpec::addresses)
        .flatMap(List::stream);
  }
}
