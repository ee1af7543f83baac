package dev.handoff.aws.ec2;

import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.model.CreateRouteRequest;
import software.amazon.awssdk.services.ec2.model.DeleteRouteRequest;
import software.amazon.awssdk.services.ec2.model.ReplaceRouteRequest;

/**
 * Identifies the route for one destination in one route table, and builds the EC2 requests that
 * change this route.
 *
 * @param destination an IPv4 CIDR block, an IPv6 CIDR block or a prefix list id. EC2 has a separate
 *     request parameter for each kind
 */
record RouteEntry(String table, String destination) {

  CreateRouteRequest.Builder createRequest(String target) {
    return CreateRouteRequest.builder()
        .routeTableId(table)
        .destinationCidrBlock(ipv4Destination())
        .destinationIpv6CidrBlock(ipv6Destination())
        .destinationPrefixListId(prefixListDestination())
        .networkInterfaceId(isNatGateway(target) ? null : target)
        .natGatewayId(isNatGateway(target) ? target : null);
  }

  ReplaceRouteRequest.Builder replaceRequest(String target) {
    return ReplaceRouteRequest.builder()
        .routeTableId(table)
        .destinationCidrBlock(ipv4Destination())
        .destinationIpv6CidrBlock(ipv6Destination())
        .destinationPrefixListId(prefixListDestination())
        .networkInterfaceId(isNatGateway(target) ? null : target)
        .natGatewayId(isNatGateway(target) ? target : null);
  }

  DeleteRouteRequest.Builder deleteRequest() {
    return DeleteRouteRequest.builder()
        .routeTableId(table)
        .destinationCidrBlock(ipv4Destination())
        .destinationIpv6CidrBlock(ipv6Destination())
        .destinationPrefixListId(prefixListDestination());
  }

  /**
   * Returns whether a route target is a NAT gateway rather than a network interface. EC2 has a
   * separate request parameter for each kind.
   */
  private static boolean isNatGateway(String target) {
    return target.startsWith("nat-");
  }

  private @Nullable String ipv4Destination() {
    return ipv6Destination() == null && prefixListDestination() == null ? destination : null;
  }

  private @Nullable String ipv6Destination() {
    return destination.contains(":") ? destination : null;
  }

  private @Nullable String prefixListDestination() {
    return destination.startsWith("pl-") ? destination : null;
  }
}
