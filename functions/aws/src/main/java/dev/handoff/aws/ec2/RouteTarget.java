package dev.handoff.aws.ec2;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.RouteOrigin;
import software.amazon.awssdk.services.ec2.model.RouteState;
import software.amazon.awssdk.services.ec2.model.RouteTable;

/**
 * The target to which a route table sends the traffic for one destination.
 *
 * @param id the id of an interface, a gateway or another target
 * @param isPropagated whether a virtual private gateway or a route server has added the entry
 * @param isBlackhole whether the target is gone or stopped, so that EC2 drops the traffic
 */
record RouteTarget(String id, boolean isPropagated, boolean isBlackhole) {

  /**
   * Returns the target in effect, or empty if the table lacks this destination. A static entry
   * takes priority over a propagated one.
   */
  static Optional<RouteTarget> find(RouteTable table, String destination) {
    return table.routes().stream()
        .filter(entry ->
            destination.equalsIgnoreCase(entry.destinationCidrBlock())
                || destination.equalsIgnoreCase(entry.destinationIpv6CidrBlock())
                || destination.equals(entry.destinationPrefixListId()))
        .map(RouteTarget::fromRoute)
        .min(Comparator.comparing(RouteTarget::isPropagated));
  }

  private static RouteTarget fromRoute(Route entry) {
    String target =
        Stream.of(
                entry.networkInterfaceId(),
                entry.instanceId(),
                entry.gatewayId(),
                entry.natGatewayId(),
                entry.transitGatewayId(),
                entry.vpcPeeringConnectionId(),
                entry.egressOnlyInternetGatewayId())
            .filter(each -> each != null && !each.isEmpty())
            .findFirst()
            .orElse("an unknown target");
    return new RouteTarget(
        target,
        entry.origin() == RouteOrigin.ENABLE_VGW_ROUTE_PROPAGATION
            || entry.origin() == RouteOrigin.ADVERTISEMENT,
        entry.state() == RouteState.BLACKHOLE);
  }
}
