package dev.handoff.commands.doctor;

import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Listing;
import dev.handoff.dispatch.address.AddressKind.Attempts;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.RouteState;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.VpcEndpoint;

/**
 * Checks that each node has a route to DynamoDB that a failover does not take away. Beats that
 * arrive today do not show that: an owner may reach the store only through its Elastic IP.
 *
 * @param service the name of DynamoDB's endpoint service in the region
 */
record StorePathChecks(ClusterSpec spec, String service) {

  private static final String AREA = "store";
  private static final String DEFAULT_ROUTE = "0.0.0.0/0";

  static List<Check> of(ClusterSpec spec, Ec2Calls ec2, String region) {
    return new StorePathChecks(spec, "com.amazonaws." + region + ".dynamodb").readAndCheck(ec2);
  }

  private List<Check> readAndCheck(Ec2Calls ec2) {
    if (!(ec2.endpointsOf(service, Attempts.ONE)
        instanceof Listing.Complete<VpcEndpoint>(var endpoints))) {
      return unreadable();
    }
    List<String> ids =
        spec.nodes().stream().flatMap(node -> Stream.ofNullable(node.instance())).toList();
    if (!(ec2.instances(ids, Attempts.ONE) instanceof Listing.Complete<Instance>(var instances))) {
      return unreadable();
    }
    List<String> vpcs =
        instances.values().stream().flatMap(i -> Stream.ofNullable(i.vpcId())).toList();
    if (!(ec2.routeTablesOf(vpcs, Attempts.ONE)
        instanceof Listing.Complete<RouteTable>(var tables))) {
      return unreadable();
    }
    return check(instances.values(), tables.values(), endpoints.values());
  }

  private List<Check> unreadable() {
    return List.of(
        Check.warn(
            AREA,
            spec.cluster() + ": cannot read the nodes' routes to DynamoDB from EC2",
            "to have them checked, ask for ec2:DescribeInstances, ec2:DescribeRouteTables and"
                + " ec2:DescribeVpcEndpoints"));
  }

  /**
   * Warns of each node that has neither an endpoint nor a stable default route. That is a warning
   * and no failure, because the node may use a proxy, which EC2 does not show.
   */
  List<Check> check(
      Collection<Instance> instances,
      Collection<RouteTable> tables,
      Collection<VpcEndpoint> endpoints) {
    List<Check> checks = new ArrayList<>();
    for (NodeSpec node : spec.nodes()) {
      for (Instance instance : instances) {
        if (instance.instanceId().equals(node.instance())) {
          routeTableOf(instance, tables)
              .filter(table -> !hasEndpoint(table, endpoints))
              .filter(table -> !hasStableDefaultRoute(table, instance))
              .ifPresent(table -> checks.add(mayLoseStore(node, table)));
        }
      }
    }
    return checks.isEmpty() && !instances.isEmpty()
        ? List.of(
            Check.ok(
                AREA, spec.cluster() + ": each node has a route to DynamoDB that does not move"))
        : checks;
  }

  private static Optional<RouteTable> routeTableOf(
      Instance instance, Collection<RouteTable> tables) {
    if (instance.subnetId() == null) {
      return Optional.empty();
    }
    List<RouteTable> ofVpc =
        tables.stream().filter(table -> table.vpcId().equals(instance.vpcId())).toList();
    return FallbackChecks.tableOf(instance.subnetId(), ofVpc);
  }

  private static boolean hasEndpoint(RouteTable table, Collection<VpcEndpoint> endpoints) {
    return endpoints.stream()
        .filter(endpoint -> "available".equalsIgnoreCase(endpoint.stateAsString()))
        .anyMatch(endpoint -> endpoint.routeTableIds().contains(table.routeTableId()));
  }

  /**
   * Returns whether the instance has a default route that works whichever node owns the addresses.
   */
  private boolean hasStableDefaultRoute(RouteTable table, Instance instance) {
    // An internet gateway serves only instances with a public IP. Other targets, such as a NAT
    // gateway, need none.
    return !failoverMovesDefaultRoute(table)
        && table.routes().stream()
            .filter(route -> DEFAULT_ROUTE.equals(route.destinationCidrBlock()))
            .filter(route -> route.state() != RouteState.BLACKHOLE)
            .anyMatch(route -> !isToInternetGateway(route) || keepsItsPublicIp(instance));
  }

  private boolean failoverMovesDefaultRoute(RouteTable table) {
    return spec.addresses()
        .anyMatch(address ->
            address instanceof Address.Route route
                && route.destination().equals(DEFAULT_ROUTE)
                && route.tables().contains(table.routeTableId()));
  }

  private static boolean isToInternetGateway(Route route) {
    return route.gatewayId() != null && route.gatewayId().startsWith("igw-");
  }

  /**
   * Returns whether the instance has a public IP that no failover takes away. An Elastic IP on the
   * primary private IP replaces the node's own public IP.
   */
  private boolean keepsItsPublicIp(Instance instance) {
    return instance.publicIpAddress() != null
        && spec.addresses().noneMatch(this::isElasticIpOnPrimaryIp);
  }

  private boolean isElasticIpOnPrimaryIp(Address address) {
    return address instanceof Address.ElasticIp ip
        && spec.nodes().stream().anyMatch(node -> ip.privateIpOn(node.name()) == null);
  }

  private Check mayLoseStore(NodeSpec node, RouteTable table) {
    return Check.warn(
        AREA,
        "%s: %s may lose DynamoDB, and could then not take over: %s has no endpoint for it, and no way out that does not depend on a moving address"
            .formatted(spec.cluster(), node.name(), table.routeTableId()),
        "add %s to dynamodb_route_tables in terraform.tfvars, or run: aws ec2 create-vpc-endpoint --vpc-id %s --service-name %s --route-table-ids %1$s"
            .formatted(table.routeTableId(), table.vpcId(), service));
  }
}
