package dev.handoff.aws.ec2;

import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.model.CreateRouteRequest;
import software.amazon.awssdk.services.ec2.model.DeleteRouteRequest;
import software.amazon.awssdk.services.ec2.model.ReplaceRouteRequest;

/**
 * One destination in one route table, and the requests that change it.
 *
 * @param destination an IPv4 block, an IPv6 block or a prefix list; EC2 has a parameter for each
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

  /** A target is an interface or a NAT gateway; EC2 has a parameter for each. */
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
