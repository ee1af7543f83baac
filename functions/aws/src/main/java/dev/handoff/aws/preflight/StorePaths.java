package dev.handoff.aws.preflight;

import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Listing;
import dev.handoff.dispatch.address.AddressKind.RetryMode;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.NetworkFinding.Check;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.RouteState;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.RouteTableAssociation;
import software.amazon.awssdk.services.ec2.model.VpcEndpoint;

/**
 * Checks that each node has a route to DynamoDB that still works after a failover. Working
 * heartbeats do not prove this, because the current owner may reach DynamoDB only through the
 * floating Elastic IP.
 */
public record StorePaths(ClusterSpec spec, String region) {

  static final NetworkFinding UNREADABLE =
      NetworkFinding.failedRead(
          Check.STORE_ROUTE,
          "cannot read the nodes' routes to DynamoDB from EC2",
          "to have them checked, ask for ec2:DescribeInstances, ec2:DescribeRouteTables and ec2:DescribeVpcEndpoints");

  /**
   * Returns a warning for each node that has neither a DynamoDB endpoint nor a default route that
   * survives a failover. This is only a warning, because the node may use a proxy, which EC2's API
   * cannot show.
   */
  List<NetworkFinding> checkNodes(Ec2Calls ec2, Collection<Instance> instances) {
    return readTablesNeedingEndpoint(ec2, instances)
        .map(tables ->
            spec.nodes().stream()
                .flatMap(node ->
                    Optional.ofNullable(node.instance()).map(tables::get).stream()
                        .map(table -> warningForUnstableStoreRoute(node, table)))
                .toList())
        .orElse(List.of(UNREADABLE));
  }

  /**
   * Returns the route table of each instance that needs a DynamoDB endpoint, keyed by instance ID.
   * The optional is empty if EC2 denies a lookup or does not answer.
   */
  public Optional<Map<String, RouteTable>> readTablesNeedingEndpoint(
      Ec2Calls ec2, Collection<Instance> instances) {
    List<String> vpcs = instances.stream().flatMap(i -> Stream.ofNullable(i.vpcId())).toList();
    return ec2.listVpcEndpoints(dynamoDbServiceName(), RetryMode.ONE)
                instanceof Listing.Complete<VpcEndpoint>(var endpoints)
            && ec2.listRouteTablesOfVpcs(vpcs, RetryMode.ONE)
                instanceof Listing.Complete<RouteTable>(var tables)
        ? Optional.of(findTablesNeedingEndpoint(instances, tables.values(), endpoints.values()))
        : Optional.empty();
  }

  Map<String, RouteTable> findTablesNeedingEndpoint(
      Collection<Instance> instances,
      Collection<RouteTable> tables,
      Collection<VpcEndpoint> endpoints) {
    Map<String, RouteTable> found = new TreeMap<>();
    for (Instance instance : instances) {
      routeTableOf(instance, tables)
          .filter(table -> !hasEndpoint(table, endpoints))
          .filter(table -> !hasStableDefaultRoute(table, instance))
          .ifPresent(table -> found.put(instance.instanceId(), table));
    }
    return found;
  }

  private String dynamoDbServiceName() {
    return "com.amazonaws." + region + ".dynamodb";
  }

  private static Optional<RouteTable> routeTableOf(
      Instance instance, Collection<RouteTable> tables) {
    if (instance.subnetId() == null) {
      return Optional.empty();
    }
    List<RouteTable> vpcTables =
        tables.stream().filter(table -> table.vpcId().equals(instance.vpcId())).toList();
    return findRouteTableOfSubnet(instance.subnetId(), vpcTables);
  }

  /**
   * Returns the route table that a subnet uses: the table that is explicitly associated with the
   * subnet, or else the VPC's main table.
   */
  static Optional<RouteTable> findRouteTableOfSubnet(
      String subnetId, Collection<RouteTable> vpcTables) {
    return Stream.<Predicate<RouteTableAssociation>>of(
            a -> subnetId.equals(a.subnetId()), a -> Boolean.TRUE.equals(a.main()))
        .flatMap(test ->
            vpcTables.stream().filter(table -> table.associations().stream().anyMatch(test)))
        .findFirst();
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
    // Accept a route to an internet gateway only if the instance keeps its public IP, because that
    // gateway serves only instances with a public IP. Other targets, such as a NAT gateway, work
    // without a public IP.
    return !Preflight.movesIpv4DefaultRoute(spec, table.routeTableId())
        && table.routes().stream()
            .filter(route -> Preflight.DEFAULT_ROUTE.equals(route.destinationCidrBlock()))
            .filter(route -> route.state() != RouteState.BLACKHOLE)
            .anyMatch(route -> !isToInternetGateway(route) || keepsItsPublicIp(instance));
  }

  static boolean isToInternetGateway(Route route) {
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
        && (!spec.pools().isEmpty()
            || spec.nodes().stream().anyMatch(node -> ip.privateIpOn(node.name()) == null));
  }

  private NetworkFinding warningForUnstableStoreRoute(NodeSpec node, RouteTable table) {
    return NetworkFinding.warn(
        "%s may lose DynamoDB, and could then not take over: %s has no endpoint for it, and no way out that does not depend on a moving address"
            .formatted(node.name(), table.routeTableId()),
        "add %s to dynamodb_route_tables in terraform.tfvars, or run: aws ec2 create-vpc-endpoint --vpc-id %s --service-name %s --route-table-ids %1$s"
            .formatted(table.routeTableId(), table.vpcId(), dynamoDbServiceName()));
  }
}
