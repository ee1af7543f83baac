package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.PublicIp;
import com.oracle.bmc.core.model.RouteRule;
import com.oracle.bmc.core.model.Subnet;
import com.oracle.bmc.core.model.Vnic;
import com.oracle.bmc.core.requests.GetPublicIpRequest;
import com.oracle.bmc.core.requests.GetSubnetRequest;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.preflight.CloudNetwork;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.attempt.RetryPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks that nodes and functions reach Streaming, Object Storage and the identity service,
 * whichever node has the addresses. It reads route tables, but no security rules.
 *
 * @see <a href="https://docs.oracle.com/iaas/Content/Network/Tasks/servicegateway.htm">Access to
 *     Oracle Services</a>
 */
public final class ServiceRoutes {

  /** Ends the label for all services. The only other label covers just Object Storage. */
  private static final String ALL_SERVICES = "-services-in-oracle-services-network";

  private static final String ADD_A_GATEWAY =
      "add a rule for all services to a service gateway, or for 0.0.0.0/0 to a NAT gateway";

  private enum Way {
    /** A gateway that needs no public IP, or an appliance that we cannot look into. */
    PRIVATE,
    /** An internet gateway, which serves only those who have a public IP. */
    PUBLIC,
    NONE
  }

  private final VirtualNetwork network;
  private final RetryPolicy retries;
  private final Vnics vnics;
  private final RouteTables tables;

  public ServiceRoutes(VirtualNetwork network, OciTimeouts limits, Time time) {
    this.network = network;
    retries = new RetryPolicy(limits, time);
    vnics = new Vnics(() -> network);
    tables = new RouteTables(() -> network);
  }

  /** Returns a finding for each node that is cut off now, or will be after a move. */
  public List<NetworkFinding> ofNodes(ClusterSpec spec) {
    List<NetworkFinding> findings = new ArrayList<>();
    for (NodeSpec node : spec.nodes()) {
      String id = node.networkInterface();
      if (id != null) {
        findings.addAll(
            orWarning(
                "node " + node.name(),
                vnics.get(id, retries.reading()).then(vnic -> ofNode(spec, node.name(), vnic))));
      }
    }
    return findings.stream().distinct().toList();
  }

  /** Returns a finding if a function in this subnet is cut off. */
  public List<NetworkFinding> ofFunction(ClusterSpec spec, String subnetId) {
    return orWarning("the function", subnet(subnetId).then(subnet -> ofFunction(spec, subnet)));
  }

  private OciResult<Optional<NetworkFinding>> ofFunction(ClusterSpec spec, Subnet subnet) {
    // Only in a public subnet does a function get a public IP.
    boolean isPublic = !Boolean.TRUE.equals(subnet.getProhibitPublicIpOnVnic());
    String table = subnet.getRouteTableId();
    return way(spec, table)
        .then(way ->
            way == Way.PRIVATE || (way == Way.PUBLIC && isPublic)
                ? fine()
                : noRoute("the function", table));
  }

  private OciResult<Optional<NetworkFinding>> ofNode(ClusterSpec spec, String node, Vnic vnic) {
    // The node's own traffic leaves by its primary VNIC, which this spec does not name.
    if (Boolean.FALSE.equals(vnic.getIsPrimary())) {
      return fine();
    }
    return tableOf(vnic)
        .then(table ->
            way(spec, table)
                .then(way ->
                    switch (way) {
                      case PRIVATE -> fine();
                      case PUBLIC -> ownPublicIp(spec, node, vnic);
                      case NONE -> noRoute("node " + node, table);
                    }));
  }

  /**
   * Returns the {@link CloudNetwork#publicTables} among those in which a spec moves the default
   * route. A table that cannot be read is left out.
   *
   * @param nodes their VNICs, by the name of the node
   */
  Map<String, String> findPublicTables(ClusterSpec spec, Map<String, Vnic> nodes) {
    List<String> moved = Preflight.defaultRouteTables(spec);
    if (moved.isEmpty()) {
      return Map.of();
    }
    boolean movesPublicIp = spec.addresses().anyMatch(Address.PublicIp.class::isInstance);
    Map<String, String> found = new HashMap<>();
    nodes.forEach((node, vnic) -> {
      if ((movesPublicIp || vnic.getPublicIp() != null)
          && tableOf(vnic) instanceof OciResult.Done<String>(String table)
          && moved.contains(table)
          && defaultsToInternetGateway(table)) {
        found.putIfAbsent(table, node);
      }
    });
    return found;
  }

  private boolean defaultsToInternetGateway(String table) {
    return tables.rules(table, retries.reading())
            instanceof OciResult.Done<List<RouteRule>>(var rules)
        && RouteRules.rule(rules, Preflight.DEFAULT_ROUTE)
            .filter(ServiceRoutes::isToInternetGateway)
            .isPresent();
  }

  private static boolean isToInternetGateway(RouteRule rule) {
    return rule.getNetworkEntityId().startsWith("ocid1.internetgateway.");
  }

  private OciResult<String> tableOf(Vnic vnic) {
    return vnic.getRouteTableId() != null
        ? new OciResult.Done<>(vnic.getRouteTableId())
        : subnet(vnic.getSubnetId()).then(subnet -> new OciResult.Done<>(subnet.getRouteTableId()));
  }

  private OciResult<Way> way(ClusterSpec spec, String table) {
    // A default route that Handoff moves leads to one of the nodes, or to nothing.
    boolean moved = Preflight.defaultRouteTables(spec).contains(table);
    return tables
        .rules(table, retries.reading())
        .then(rules -> new OciResult.Done<>(way(rules, moved)));
  }

  private static Way way(List<RouteRule> rules, boolean defaultIsMoved) {
    Way way = Way.NONE;
    for (RouteRule rule : rules) {
      String destination =
          Objects.requireNonNullElse(rule.getDestination(), String.valueOf(rule.getCidrBlock()));
      if (destination.endsWith(ALL_SERVICES)) {
        return Way.PRIVATE;
      }
      if (destination.equals(Preflight.DEFAULT_ROUTE) && !defaultIsMoved) {
        way = isToInternetGateway(rule) ? Way.PUBLIC : Way.PRIVATE;
      }
    }
    return way;
  }

  /** Oracle refuses a service gateway for all services beside an internet gateway. */
  private OciResult<Optional<NetworkFinding>> ownPublicIp(
      ClusterSpec spec, String node, Vnic vnic) {
    String only = "node " + node + " reaches Oracle's services only by an internet gateway";
    for (Address address : spec.addresses().toList()) {
      if (address instanceof Address.PublicIp moved) {
        if (moved.privateIp() == null) {
          return cutOff(
              "the nodes reach Oracle's services only by an internet gateway, so the one that lacks '%s' sends no heartbeats"
                  .formatted(moved.name()),
              "put the nodes into one subnet, give each its own public IP, and add 'private-ip' and 'prefix' to '%s'"
                  .formatted(moved.name()));
        }
        if (publicIp(moved) instanceof OciResult.Done<PublicIp>(PublicIp ip)
            && ip.getIpAddress().equals(vnic.getPublicIp())) {
          return withPrimaryIp(
              vnic,
              "%s, and its public IP %s is the one that will move"
                  .formatted(only, ip.getIpAddress()),
              moveToCarrier(node, vnic, moved));
        }
      }
    }
    return vnic.getPublicIp() == null
        ? withPrimaryIp(vnic, only + ", and has no public IP", "give it one:")
        : fine();
  }

  private static String moveToCarrier(String node, Vnic vnic, Address.PublicIp moved) {
    return """
    move that to its private IP now, which resets open connections, and give the node another one:
        sudo ip address add %2$s/%3$s dev INTERFACE    # on %1$s
        CARRIER=$(oci network vnic assign-private-ip --vnic-id %4$s --ip-address %2$s --query data.id --raw-output)
        oci network private-ip update --private-ip-id "$CARRIER" --lifetime RESERVED
        oci network public-ip update --public-ip-id %5$s --private-ip-id "$CARRIER" --wait-for-state ASSIGNED\
    """
        .formatted(node, moved.privateIp(), moved.prefix(), vnic.getId(), moved.id());
  }

  private OciResult<Optional<NetworkFinding>> withPrimaryIp(Vnic vnic, String what, String first) {
    return vnics
        .primaryIp(vnic.getId(), retries.reading())
        .then(primary ->
            cutOff(
                what,
                "%s\n    oci network public-ip create --lifetime EPHEMERAL --compartment-id %s --private-ip-id %s"
                    .formatted(first, vnic.getCompartmentId(), primary)));
  }

  private OciResult<PublicIp> publicIp(Address.PublicIp address) {
    var request = GetPublicIpRequest.builder().publicIpId(address.id()).build();
    return retries.reading().read("GetPublicIp", () -> network.getPublicIp(request).getPublicIp());
  }

  private OciResult<Subnet> subnet(String id) {
    var request = GetSubnetRequest.builder().subnetId(id).build();
    return retries.reading().read("GetSubnet", () -> network.getSubnet(request).getSubnet());
  }

  private static OciResult<Optional<NetworkFinding>> fine() {
    return new OciResult.Done<>(Optional.empty());
  }

  private static OciResult<Optional<NetworkFinding>> noRoute(String who, String table) {
    return cutOff(
        "%s has no lasting route to Oracle's services in %s".formatted(who, table), ADD_A_GATEWAY);
  }

  private static OciResult<Optional<NetworkFinding>> cutOff(String what, String remedy) {
    return new OciResult.Done<>(Optional.of(NetworkFinding.fail(what, remedy)));
  }

  private static List<NetworkFinding> orWarning(
      String who, OciResult<Optional<NetworkFinding>> result) {
    return switch (result) {
      case OciResult.Done<Optional<NetworkFinding>>(var finding) -> finding.stream().toList();
      case OciResult.Failed<Optional<NetworkFinding>> failed ->
          List.of(
              NetworkFinding.warn(
                  "the routes of %s were not checked: %s".formatted(who, failed.detail()),
                  "ask for the right to inspect VNICs, subnets and route tables"));
    };
  }
}
