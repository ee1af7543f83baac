package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.PublicIp;
import com.oracle.bmc.core.model.RouteRule;
import com.oracle.bmc.core.model.Subnet;
import com.oracle.bmc.core.model.Vnic;
import com.oracle.bmc.core.requests.GetPublicIpRequest;
import com.oracle.bmc.core.requests.GetSubnetRequest;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.preflight.CloudNetwork;
import dev.handoff.dispatch.preflight.CloudNetwork.DefaultRoute;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.NetworkFinding.Check;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.attempt.RetryPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that nodes and functions can reach Streaming, Object Storage and the identity service,
 * regardless of which node has the floating IPs. It checks route tables, but not security rules.
 *
 * @see <a href="https://docs.oracle.com/iaas/Content/Network/Tasks/servicegateway.htm">Access to
 *     Oracle Services</a>
 */
public final class ServiceRoutes {

  /**
   * The suffix of the service CIDR label that covers all Oracle services. The only other service
   * label covers just Object Storage.
   */
  private static final String ALL_SERVICES_SUFFIX = "-services-in-oracle-services-network";

  private static final String ADD_GATEWAY_REMEDY =
      "add a rule for all services to a service gateway, or for 0.0.0.0/0 to a NAT gateway";

  private enum ServiceAccess {
    /**
     * The route to Oracle's services uses a gateway that needs no public IP, or an appliance that
     * this check cannot inspect.
     */
    PRIVATE,
    /**
     * The route to Oracle's services uses an internet gateway, which works only for hosts that have
     * a public IP.
     */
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

  /**
   * Returns a finding for each node that cannot reach Oracle's services now, or will not reach them
   * after an address moves.
   */
  public List<NetworkFinding> checkNodeRoutes(ClusterSpec spec) {
    return Parallel.map(spec.nodes(), node -> checkNodeRoute(spec, node)).stream()
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  private List<NetworkFinding> checkNodeRoute(ClusterSpec spec, NodeSpec node) {
    String id = node.networkInterface();
    return id == null
        ? List.of()
        : findingsOrReadWarning(
            "node " + node.name(),
            vnics
                .get(id, retries.newReadScope())
                .then(vnic -> checkNodeReachesServices(spec, node.name(), vnic)));
  }

  /** Returns a finding if a function in this subnet cannot reach Oracle's services. */
  public List<NetworkFinding> checkFunctionRoutes(ClusterSpec spec, String subnetId) {
    return findingsOrReadWarning(
        "the function", readSubnet(subnetId).then(subnet -> checkFunctionRoutes(spec, subnet)));
  }

  private OciResult<Optional<NetworkFinding>> checkFunctionRoutes(ClusterSpec spec, Subnet subnet) {
    // Accept a route through an internet gateway only in a public subnet, because a function in a
    // private subnet gets no public IP.
    boolean isPublic = !Boolean.TRUE.equals(subnet.getProhibitPublicIpOnVnic());
    String table = subnet.getRouteTableId();
    return readServiceAccess(spec, table)
        .then(access ->
            access == ServiceAccess.PRIVATE || (access == ServiceAccess.PUBLIC && isPublic)
                ? noFinding()
                : missingRouteFinding(null, table));
  }

  private OciResult<Optional<NetworkFinding>> checkNodeReachesServices(
      ClusterSpec spec, String node, Vnic vnic) {
    // Skip the check if the spec names a secondary VNIC, because the node's own traffic leaves
    // through its primary VNIC, which we do not know.
    if (Boolean.FALSE.equals(vnic.getIsPrimary())) {
      return noFinding();
    }
    return readRouteTableId(vnic)
        .then(table ->
            readServiceAccess(spec, table)
                .then(access ->
                    switch (access) {
                      case PRIVATE -> noFinding();
                      case PUBLIC -> checkNodeHasOwnPublicIp(spec, node, vnic);
                      case NONE -> missingRouteFinding(node, table);
                    }));
  }

  /**
   * Returns the default routes that the spec moves although they connect a node's public IP to an
   * internet gateway, in the format of {@link CloudNetwork#publicRoutes}. Routes in a table that
   * cannot be read are left out.
   *
   * @param vnicsByNode the VNIC of each node, by node name
   */
  Map<DefaultRoute, String> findPublicRoutes(ClusterSpec spec, Map<String, Vnic> vnicsByNode) {
    Map<DefaultRoute, String> found = new HashMap<>();
    for (DefaultRoute route : Preflight.defaultRoutes(spec)) {
      vnicsByNode.entrySet().stream()
          .filter(node -> hasAddressThatNeedsRoute(spec, node.getValue(), route))
          .filter(node ->
              readRouteTableId(node.getValue()) instanceof OciResult.Done<String>(String table)
                  && table.equals(route.table()))
          .findFirst()
          .filter(_ -> leadsToInternetGateway(route))
          .ifPresent(node -> found.put(route, node.getKey()));
    }
    return found;
  }

  private static boolean hasAddressThatNeedsRoute(ClusterSpec spec, Vnic vnic, DefaultRoute route) {
    return route.isIpv6()
        ? Preflight.movesIpv6Address(spec)
            || (vnic.getIpv6Addresses() != null && !vnic.getIpv6Addresses().isEmpty())
        : spec.addresses().anyMatch(Address.PublicIp.class::isInstance)
            || vnic.getPublicIp() != null;
  }

  private boolean leadsToInternetGateway(DefaultRoute route) {
    return tables.readRules(route.table(), retries.newReadScope())
            instanceof OciResult.Done<List<RouteRule>>(var rules)
        && RouteRules.findRule(rules, route.destination())
            .filter(ServiceRoutes::isToInternetGateway)
            .isPresent();
  }

  private static boolean isToInternetGateway(RouteRule rule) {
    return rule.getNetworkEntityId().startsWith("ocid1.internetgateway.");
  }

  private OciResult<String> readRouteTableId(Vnic vnic) {
    return vnic.getRouteTableId() != null
        ? new OciResult.Done<>(vnic.getRouteTableId())
        : readSubnet(vnic.getSubnetId())
            .then(subnet -> new OciResult.Done<>(subnet.getRouteTableId()));
  }

  private OciResult<ServiceAccess> readServiceAccess(ClusterSpec spec, String table) {
    // Ignore the default route if Handoff moves it, because it is then not a reliable path to
    // Oracle's services. The route will point to one of the nodes, or have no target.
    boolean defaultRouteIsManaged = Preflight.movesIpv4DefaultRoute(spec, table);
    return tables
        .readRules(table, retries.newReadScope())
        .then(rules -> new OciResult.Done<>(classifyServiceAccess(rules, defaultRouteIsManaged)));
  }

  private static ServiceAccess classifyServiceAccess(
      List<RouteRule> rules, boolean defaultRouteIsManaged) {
    ServiceAccess access = ServiceAccess.NONE;
    for (RouteRule rule : rules) {
      String destination =
          Objects.requireNonNullElse(rule.getDestination(), String.valueOf(rule.getCidrBlock()));
      if (destination.endsWith(ALL_SERVICES_SUFFIX)) {
        return ServiceAccess.PRIVATE;
      }
      if (destination.equals(Preflight.DEFAULT_ROUTE) && !defaultRouteIsManaged) {
        access = isToInternetGateway(rule) ? ServiceAccess.PUBLIC : ServiceAccess.PRIVATE;
      }
    }
    return access;
  }

  /**
   * Returns a finding if a node that reaches Oracle's services through an internet gateway has no
   * public IP of its own, apart from the floating IP. The remedy is a public IP, because OCI does
   * not allow a service gateway for all services together with an internet gateway.
   */
  private OciResult<Optional<NetworkFinding>> checkNodeHasOwnPublicIp(
      ClusterSpec spec, String node, Vnic vnic) {
    String problemPrefix =
        "node " + node + " reaches Oracle's services only by an internet gateway";
    for (Address address : spec.addresses().toList()) {
      if (address instanceof Address.PublicIp floatingIp) {
        if (floatingIp.privateIp() == null) {
          return failureFinding(
              null,
              floatingIp.id(),
              "the nodes reach Oracle's services only by an internet gateway, so the one that lacks '%s' sends no heartbeats"
                  .formatted(floatingIp.name()),
              "put the nodes into one subnet, give each its own public IP, and add 'private-ip' and 'prefix' to '%s'"
                  .formatted(floatingIp.name()));
        }
        if (readPublicIp(floatingIp) instanceof OciResult.Done<PublicIp>(PublicIp ip)
            && ip.getIpAddress().equals(vnic.getPublicIp())) {
          return missingPublicIpFinding(
              node,
              vnic,
              "%s, and its public IP %s is the one that will move"
                  .formatted(problemPrefix, ip.getIpAddress()),
              describeHowToRebindPublicIp(node, vnic, floatingIp));
        }
      }
    }
    return vnic.getPublicIp() == null
        ? missingPublicIpFinding(
            node, vnic, problemPrefix + ", and has no public IP", "give it one:")
        : noFinding();
  }

  private static String describeHowToRebindPublicIp(
      String node, Vnic vnic, Address.PublicIp floatingIp) {
    return """
    move that to its private IP now, which resets open connections, and give the node another one:
        sudo ip address add %2$s/%3$s dev INTERFACE    # on %1$s
        CARRIER=$(oci network vnic assign-private-ip --vnic-id %4$s --ip-address %2$s --query data.id --raw-output)
        oci network private-ip update --private-ip-id "$CARRIER" --lifetime RESERVED
        oci network public-ip update --public-ip-id %5$s --private-ip-id "$CARRIER" --wait-for-state ASSIGNED\
    """
        .formatted(
            node, floatingIp.privateIp(), floatingIp.prefix(), vnic.getId(), floatingIp.id());
  }

  private OciResult<Optional<NetworkFinding>> missingPublicIpFinding(
      String node, Vnic vnic, String problem, String firstRemedyStep) {
    return vnics
        .lookUpPrimaryIpId(vnic.getId(), retries.newReadScope())
        .then(primary ->
            failureFinding(
                node,
                vnic.getId(),
                problem,
                "%s\n    oci network public-ip create --lifetime EPHEMERAL --compartment-id %s --private-ip-id %s"
                    .formatted(firstRemedyStep, vnic.getCompartmentId(), primary)));
  }

  private OciResult<PublicIp> readPublicIp(Address.PublicIp address) {
    var request = GetPublicIpRequest.builder().publicIpId(address.id()).build();
    return retries
        .newReadScope()
        .read("GetPublicIp", () -> network.getPublicIp(request).getPublicIp());
  }

  private OciResult<Subnet> readSubnet(String id) {
    var request = GetSubnetRequest.builder().subnetId(id).build();
    return retries.newReadScope().read("GetSubnet", () -> network.getSubnet(request).getSubnet());
  }

  private static OciResult<Optional<NetworkFinding>> noFinding() {
    return new OciResult.Done<>(Optional.empty());
  }

  /** Returns the finding for a node, or for the function if {@code node} is null. */
  private static OciResult<Optional<NetworkFinding>> missingRouteFinding(
      @Nullable String node, String table) {
    String subject = node == null ? "the function" : "node " + node;
    return failureFinding(
        node,
        table,
        "%s has no lasting route to Oracle's services in %s".formatted(subject, table),
        ADD_GATEWAY_REMEDY);
  }

  private static OciResult<Optional<NetworkFinding>> failureFinding(
      @Nullable String node, String subject, String problem, String remedy) {
    return new OciResult.Done<>(
        Optional.of(
            NetworkFinding.fail(Check.STORE_ROUTE, subject, problem, remedy).withNode(node)));
  }

  private static List<NetworkFinding> findingsOrReadWarning(
      String subject, OciResult<Optional<NetworkFinding>> result) {
    return switch (result) {
      case OciResult.Done<Optional<NetworkFinding>>(var finding) -> finding.stream().toList();
      case OciResult.Failed<Optional<NetworkFinding>> failed ->
          List.of(
              NetworkFinding.failedRead(
                  Check.STORE_ROUTE,
                  "the routes of %s were not checked: %s".formatted(subject, failed.detail()),
                  "ask for the right to inspect VNICs, subnets and route tables"));
    };
  }
}
