package dev.handoff.aws.preflight;

import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Listing;
import dev.handoff.dispatch.address.AddressKind.RetryMode;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.NetworkFinding.Check;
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
public final class FallbackGateways {
  private FallbackGateways() {}

  /** Returns the first problem of each fallback of a spec. */
  public static List<NetworkFinding> findProblems(ClusterSpec spec, Ec2Calls ec2) {
    return spec.groups().stream()
        .flatMap(group -> group.fallbackRoutes().stream())
        .flatMap(route -> findProblem(spec, route, ec2).stream())
        .toList();
  }

  /** Returns the first problem of a route's fallback, or empty if the gateway is usable. */
  public static Optional<NetworkFinding> findProblem(
      ClusterSpec spec, Address.Route route, Ec2Calls ec2) {
    String id = Objects.requireNonNull(route.fallback());
    Listing<NatGateway> gateways = ec2.listNatGateways(List.of(id), RetryMode.ONE);
    NatGateway gateway = gateways.get(id);
    Listing<RouteTable> tables =
        ec2.listRouteTablesOfVpcs(
            gateway == null ? List.of() : List.of(gateway.vpcId()), RetryMode.ONE);
    Listing<RouteTable> movedTables = ec2.listRouteTables(route.tables(), RetryMode.ONE);
    List<String> interfaces =
        spec.nodes().stream().flatMap(node -> Stream.ofNullable(node.networkInterface())).toList();
    Listing<NetworkInterface> nodeInterfaces = ec2.listInterfaces(interfaces, RetryMode.ONE);
    if (gateways instanceof Listing.Unreadable
        || movedTables instanceof Listing.Unreadable
        || nodeInterfaces instanceof Listing.Unreadable
        || !(tables instanceof Listing.Complete<RouteTable>(var vpcTables))) {
      return Optional.of(
          NetworkFinding.failedRead(
              Check.FALLBACK,
              describe(route, "cannot be read from EC2"),
              "to have it checked, ask for ec2:DescribeNatGateways and ec2:DescribeRouteTables"));
    }
    return checkGateway(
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
   * Returns the first problem of a gateway that has been read, or empty if it is usable.
   *
   * @param gateway the NAT gateway, or null if EC2 did not find it
   * @param movedTables the route's tables, without deleted ones, which have their own check
   * @param tables all route tables of the gateway's VPC
   * @param nodeSubnetIds the IDs of the nodes' subnets
   */
  static Optional<NetworkFinding> checkGateway(
      Address.Route route,
      @Nullable NatGateway gateway,
      Collection<RouteTable> movedTables,
      Collection<RouteTable> tables,
      List<String> nodeSubnetIds) {
    if (gateway == null || gateway.state() != NatGatewayState.AVAILABLE) {
      return fail(
          route,
          gateway == null ? "does not exist" : "is " + gateway.stateAsString(),
          "write an available NAT gateway of this account and region into 'fallback' in the spec");
    }
    if (movedTables.stream().anyMatch(table -> !table.vpcId().equals(gateway.vpcId()))) {
      return fail(
          route,
          "is in " + gateway.vpcId() + ", and not all tables of the route are",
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
        return fail(
            route,
            "would get its own traffic back, or that of a node: %s uses %s"
                .formatted(subnet, managedTableId.get()),
            "give the subnets of the gateway and of the nodes a route table that does not move");
      }
    }
    return Optional.empty();
  }

  private static Optional<NetworkFinding> fail(Address.Route route, String state, String remedy) {
    String gateway = Objects.requireNonNull(route.fallback());
    return Optional.of(
        NetworkFinding.fail(Check.FALLBACK, gateway, describe(route, state), remedy));
  }

  /** Returns a sentence about the state of a route's fallback, such as "is available". */
  public static String describe(Address.Route route, String state) {
    return "%s, the fallback of %s, %s".formatted(route.fallback(), route.name(), state);
  }
}
