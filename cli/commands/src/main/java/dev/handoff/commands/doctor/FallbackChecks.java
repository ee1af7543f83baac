package dev.handoff.commands.doctor;

import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Listing;
import dev.handoff.commands.network.StorePaths;
import dev.handoff.dispatch.address.AddressKind.RetryMode;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.model.NatGateway;
import software.amazon.awssdk.services.ec2.model.NatGatewayState;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.RouteTable;

/**
 * Checks that the NAT gateway that a route names as its {@code fallback} could carry the route's
 * traffic.
 */
final class FallbackChecks {
  private static final String AREA = "network";

  private FallbackChecks() {}

  static List<Check> checkFallbackRoutes(ClusterSpec spec, Ec2Calls ec2) {
    return spec.groups().stream()
        .flatMap(group -> group.fallbackRoutes().stream())
        .map(route -> checkFallbackRoute(spec, route, ec2))
        .toList();
  }

  private static Check checkFallbackRoute(ClusterSpec spec, Address.Route route, Ec2Calls ec2) {
    String id = Objects.requireNonNull(route.fallback());
    Listing<NatGateway> gateways = ec2.listNatGateways(List.of(id), RetryMode.ONE);
    NatGateway gateway = gateways.get(id);
    Listing<RouteTable> tables =
        ec2.listRouteTablesOfVpcs(
            gateway == null ? List.of() : List.of(gateway.vpcId()), RetryMode.ONE);
    Listing<RouteTable> movedTables = ec2.listRouteTables(route.tables(), RetryMode.ONE);
    if (gateways instanceof Listing.Unreadable
        || movedTables instanceof Listing.Unreadable
        || !(tables instanceof Listing.Complete<RouteTable>(var vpcTables))) {
      return Check.warn(
          AREA,
          describeFinding(spec, route, "cannot be read from EC2"),
          "to have it checked, ask for ec2:DescribeNatGateways and ec2:DescribeRouteTables");
    }
    List<String> interfaces =
        spec.nodes().stream().flatMap(node -> Stream.ofNullable(node.networkInterface())).toList();
    Listing<NetworkInterface> nodeInterfaces = ec2.listInterfaces(interfaces, RetryMode.ONE);
    return checkGateway(
        spec,
        route,
        gateway,
        movedTables.resourcesById().values(),
        vpcTables.values(),
        interfaces.stream()
            .flatMap(eni -> Stream.ofNullable(nodeInterfaces.get(eni)))
            .map(NetworkInterface::subnetId)
            .toList());
  }

  /**
   * Returns a failed check for the first problem of a route's fallback NAT gateway, or a passed
   * check if the gateway is usable.
   *
   * @param gateway the NAT gateway, or null if EC2 did not find it
   * @param movedTables the route's tables, without deleted ones, which have their own check
   * @param tables all route tables of the gateway's VPC
   * @param nodeSubnetIds the IDs of the nodes' subnets
   */
  static Check checkGateway(
      ClusterSpec spec,
      Address.Route route,
      @Nullable NatGateway gateway,
      Collection<RouteTable> movedTables,
      Collection<RouteTable> tables,
      List<String> nodeSubnetIds) {
    if (gateway == null || gateway.state() != NatGatewayState.AVAILABLE) {
      return Check.fail(
          AREA,
          describeFinding(
              spec, route, gateway == null ? "does not exist" : "is " + gateway.stateAsString()),
          "check the account, the region and 'fallback' in the spec");
    }
    if (movedTables.stream().anyMatch(table -> !table.vpcId().equals(gateway.vpcId()))) {
      return Check.fail(
          AREA,
          describeFinding(
              spec, route, "is in " + gateway.vpcId() + ", and not all tables of the route are"),
          "use a NAT gateway in the VPC of the route tables");
    }
    // Check that neither the gateway nor a node uses a route table in which the route moves. The
    // gateway's subnet may be null, because a regional NAT gateway has no subnet.
    for (String subnet :
        Stream.concat(Stream.ofNullable(gateway.subnetId()), nodeSubnetIds.stream()).toList()) {
      Optional<String> managedTableId =
          StorePaths.findRouteTableOfSubnet(subnet, tables)
              .map(RouteTable::routeTableId)
              .filter(route.tables()::contains);
      if (managedTableId.isPresent()) {
        return Check.fail(
            AREA,
            describeFinding(
                spec,
                route,
                "would get its own traffic back, or that of a node: %s uses %s"
                    .formatted(subnet, managedTableId.get())),
            "give the subnets of the gateway and of the nodes a route table that does not move");
      }
    }
    return Check.ok(AREA, describeFinding(spec, route, "is available"));
  }

  private static String describeFinding(ClusterSpec spec, Address.Route route, String finding) {
    return "%s: %s, the fallback of %s, %s"
        .formatted(spec.cluster(), route.fallback(), route.name(), finding);
  }
}
