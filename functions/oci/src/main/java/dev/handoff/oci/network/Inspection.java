package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.GetPublicIpByPrivateIpIdDetails;
import com.oracle.bmc.core.model.NatGateway;
import com.oracle.bmc.core.model.PublicIp;
import com.oracle.bmc.core.model.RouteRule;
import com.oracle.bmc.core.model.Subnet;
import com.oracle.bmc.core.model.Vnic;
import com.oracle.bmc.core.requests.GetNatGatewayRequest;
import com.oracle.bmc.core.requests.GetPublicIpByPrivateIpIdRequest;
import com.oracle.bmc.core.requests.GetPublicIpRequest;
import com.oracle.bmc.core.requests.GetSubnetRequest;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.preflight.CloudNetwork;
import dev.handoff.dispatch.preflight.CloudNetwork.Nic;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.NetworkFinding.Check;
import dev.handoff.dispatch.preflight.NetworkFinding.Severity;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.attempt.RetryPolicy;
import dev.handoff.oci.attempt.RetryScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Reads the OCI network resources that a spec refers to, as input for the {@link Preflight} checks.
 * It also runs the checks that apply only to OCI.
 */
public final class Inspection {

  private final VirtualNetwork network;
  private final RetryPolicy retries;
  private final Vnics vnics;
  private final RouteTables tables;

  /**
   * The finding for each resource whose lookup returned 404, by OCID. This map and the two below
   * are concurrent, because addresses are looked up in parallel.
   */
  private final Map<String, NetworkFinding> notFoundById = new ConcurrentHashMap<>();

  private final Map<String, String> primaryIps = new ConcurrentHashMap<>();
  private final Map<String, String> heldByServices = new ConcurrentHashMap<>();

  private Inspection(VirtualNetwork network, OciTimeouts limits, Time time) {
    this.network = network;
    retries = new RetryPolicy(limits, time);
    vnics = new Vnics(() -> network);
    tables = new RouteTables(() -> network);
  }

  /** Reads the network resources that a spec refers to, without changing them. */
  public static CloudNetwork read(
      VirtualNetwork network, OciTimeouts limits, Time time, ClusterSpec spec) {
    ServiceRoutes routes = new ServiceRoutes(network, limits, time);
    var found =
        Parallel.both(
            () -> routes.checkNodeRoutes(spec),
            () -> new Inspection(network, limits, time).inspectNetwork(spec, routes));
    return found.second().withStoreAccessFindings(found.first());
  }

  private CloudNetwork inspectNetwork(ClusterSpec spec, ServiceRoutes routes) {

    List<Address> addresses = spec.addresses().toList();
    List<NetworkFinding> findings = new ArrayList<>();
    Map<String, Vnic> vnicsByNode = new TreeMap<>();
    Map<String, Nic> interfaces = new TreeMap<>();
    for (NodeSpec node : spec.nodes()) {
      String id = node.networkInterface();
      if (id != null && !addresses.isEmpty()) {
        switch (vnics.get(id, retries.newReadScope())) {
          case OciResult.Done<Vnic>(Vnic vnic) -> {
            vnicsByNode.put(node.name(), vnic);
            interfaces.put(id, toNic(vnic, !Preflight.privateIps(spec).isEmpty()));
          }
          case OciResult.Failed<Vnic> failed ->
              handleFailedLookup(id, "the interface of " + node.name(), failed)
                  .forEach(findings::add);
        }
      }
    }
    Parallel.map(addresses, address -> checkAddress(address, vnicsByNode))
        .forEach(findings::addAll);
    // If no VNIC could be read, report each 404 as "unreadable" rather than "missing". OCI also
    // returns 404 for a missing permission, so a 404 suggests a wrong ID only if other VNICs are
    // readable.
    if (vnicsByNode.isEmpty()) {
      findings.addAll(new TreeMap<>(notFoundById).values());
    }
    Set<String> missing = vnicsByNode.isEmpty() ? Set.of() : notFoundById.keySet();
    return new CloudNetwork(
        interfaces,
        missing,
        primaryIps,
        Map.of(),
        heldByServices,
        routes.findPublicRoutes(spec, vnicsByNode),
        findings,
        List.of(),
        List.of());
  }

  private Nic toNic(Vnic vnic, boolean includeCidrBlocks) {
    return new Nic(
        vnic.getId(),
        null,
        Stream.ofNullable(vnic.getPrivateIp()).toList(),
        vnic.getSubnetId(),
        includeCidrBlocks ? readCidrBlocks(vnic.getSubnetId()) : List.of(),
        Boolean.FALSE.equals(vnic.getSkipSourceDestCheck()));
  }

  private List<String> readCidrBlocks(String subnetId) {
    var request = GetSubnetRequest.builder().subnetId(subnetId).build();
    return retries.newReadScope().read("GetSubnet", () -> network.getSubnet(request).getSubnet())
            instanceof OciResult.Done<Subnet>(Subnet subnet)
        ? cidrBlocksOf(subnet)
        : List.of();
  }

  /** Returns the IPv4 CIDR blocks of a subnet. */
  public static List<String> cidrBlocksOf(Subnet subnet) {
    return Stream.concat(
            Stream.ofNullable(subnet.getCidrBlock()),
            Stream.ofNullable(subnet.getIpv4CidrBlocks()).flatMap(List::stream))
        .distinct()
        .toList();
  }

  private Stream<NetworkFinding> handleFailedLookup(
      String id, String resourceName, OciResult.Failed<?> failed) {
    if (isNotFound(failed)) {
      notFoundById.put(id, unreadableResourceFinding(resourceName, failed));
      return Stream.of();
    }
    return Stream.of(unreadableResourceFinding(resourceName, failed));
  }

  private static boolean isNotFound(OciResult.Failed<?> failed) {
    return failed instanceof OciResult.Refused<?> refused && refused.isNotFoundOrForbidden();
  }

  private List<NetworkFinding> checkAddress(Address address, Map<String, Vnic> vnicsByNode) {
    return switch (address) {
      case Address.PrivateIp ip -> checkPrivateIp(ip, vnicsByNode);
      case Address.PublicIp ip -> checkPublicIp(ip, vnicsByNode);
      case Address.Route route ->
          Stream.concat(
                  route.tables().stream().flatMap(this::checkRouteTable),
                  checkFallback(route, !vnicsByNode.isEmpty()))
              .toList();
      case Address.ElasticIp other ->
          List.of(
              NetworkFinding.specError(
                  Check.RESOURCES,
                  other.allocation(),
                  other.name() + " is an elastic-ip, which is AWS's",
                  "on OCI it is a public-ip"));
    };
  }

  private List<NetworkFinding> checkPrivateIp(
      Address.PrivateIp address, Map<String, Vnic> vnicsByNode) {
    List<NetworkFinding> findings = new ArrayList<>();
    IpObjects objects =
        address.address().contains(":")
            ? new Ipv6Objects(() -> network)
            : new Ipv4Objects(() -> network);
    if (vnicsByNode.values().stream().map(Vnic::getSubnetId).distinct().count() != 1) {
      return findings;
    }
    String subnet = vnicsByNode.values().iterator().next().getSubnetId();
    RetryScope scope = retries.newReadScope();
    OciResult<Optional<IpObject>> found =
        scope
            .read(
                "List" + objects.resourceType() + "s",
                () -> objects.findIds(subnet, address.address()))
            .then(ids ->
                ids.isEmpty()
                    ? new OciResult.Done<>(Optional.empty())
                    : scope.read(
                        "Get" + objects.resourceType(),
                        () -> Optional.of(objects.get(ids.getFirst()))));
    switch (found) {
      case OciResult.Failed<Optional<IpObject>> failed ->
          findings.add(unreadableResourceFinding(address.displayName(), failed));
      case OciResult.Done<Optional<IpObject>>(Optional<IpObject> ip) ->
          checkIpObject(address.address(), ip).ifPresent(findings::add);
    }
    return findings;
  }

  private Optional<NetworkFinding> checkIpObject(String address, Optional<IpObject> ip) {
    if (ip.isEmpty()) {
      return Optional.of(
          NetworkFinding.warn(
              address + " does not exist yet; the first move creates it",
              "check that the address is correct"));
    }
    if (ip.get().primary()) {
      primaryIps.put(address, String.valueOf(ip.get().vnic()));
      return Optional.empty();
    }
    return ip.get().reserved()
        ? Optional.empty()
        : Optional.of(
            NetworkFinding.warn(
                address + " is ephemeral: it is deleted with the instance that holds it",
                "oci network private-ip update --private-ip-id %s --lifetime RESERVED"
                    .formatted(ip.get().id())));
  }

  private List<NetworkFinding> checkPublicIp(
      Address.PublicIp address, Map<String, Vnic> vnicsByNode) {
    List<NetworkFinding> findings = new ArrayList<>();
    OciResult<PublicIp> readResult =
        retries
            .newReadScope()
            .read(
                "GetPublicIp",
                () ->
                    network
                        .getPublicIp(GetPublicIpRequest.builder().publicIpId(address.id()).build())
                        .getPublicIp());
    switch (readResult) {
      case OciResult.Failed<PublicIp> failed ->
          handleFailedLookup(address.id(), address.displayName(), failed).forEach(findings::add);
      case OciResult.Done<PublicIp>(PublicIp ip) -> {
        if (ip.getAssignedEntityType() == PublicIp.AssignedEntityType.NatGateway) {
          heldByServices.put(address.id(), "the NAT gateway " + ip.getAssignedEntityId());
        } else if (PublicIpStep.nextStepToward(null, ip)
            instanceof PublicIpStep.Unmovable(String why)) {
          findings.add(
              NetworkFinding.specError(
                  Check.RESOURCES, address.id(), why, "use a reserved public IP of the pool"));
        }
      }
    }
    findings.addAll(
        address.privateIp() == null
            ? vnicsByNode.entrySet().stream()
                .flatMap(each ->
                    checkForConflictingPublicIp(address, each.getKey(), each.getValue().getId()))
                .toList()
            : checkPrivateIp(address.secondaryPrivateIp().orElseThrow(), vnicsByNode));
    return findings;
  }

  /**
   * Returns a finding if the node's primary private IP already has a different public IP, which
   * would block a move to the node. A private IP can have only one public IP, and OCI gives new
   * instances an ephemeral public IP.
   */
  private Stream<NetworkFinding> checkForConflictingPublicIp(
      Address.PublicIp address, String node, String vnic) {
    RetryScope scope = retries.newReadScope();
    OciResult<PublicIp> assignedPublicIp =
        vnics
            .lookUpPrimaryIpId(vnic, scope)
            .then(privateIp ->
                scope.read("GetPublicIpByPrivateIpId", () -> readPublicIpAssignedTo(privateIp)));
    // OCI answers 404 if the private IP has no public IP.
    if (assignedPublicIp instanceof OciResult.Failed<PublicIp> failed && !isNotFound(failed)) {
      return Stream.of(
          unreadableResourceFinding("the public IP of " + node, failed)
              .withSeverity(Severity.WARN));
    }
    return assignedPublicIp instanceof OciResult.Done<PublicIp>(PublicIp other)
            && !other.getId().equals(address.id())
        ? Stream.of(
            NetworkFinding.specError(
                    Check.RESOURCES,
                    address.id(),
                    "%s cannot go to %s, whose primary private IP has the public IP %s"
                        .formatted(address.name(), node, other.getIpAddress()),
                    "unassign %s".formatted(other.getId()))
                .withNode(node))
        : Stream.of();
  }

  private PublicIp readPublicIpAssignedTo(String privateIpId) {
    return network
        .getPublicIpByPrivateIpId(
            GetPublicIpByPrivateIpIdRequest.builder()
                .getPublicIpByPrivateIpIdDetails(
                    GetPublicIpByPrivateIpIdDetails.builder().privateIpId(privateIpId).build())
                .build())
        .getPublicIp();
  }

  private Stream<NetworkFinding> checkRouteTable(String id) {
    return switch (tables.readRules(id, retries.newReadScope())) {
      case OciResult.Failed<List<RouteRule>> failed -> handleFailedLookup(id, id, failed);
      case OciResult.Done<List<RouteRule>>(List<RouteRule> rules) ->
          RouteRules.findRuleOfUnknownType(rules).stream()
              .map(rule ->
                  NetworkFinding.fail(
                      Check.RESOURCES,
                      id,
                      "%s has a rule of a kind that this version does not know (%s), so it is not"
                              .formatted(id, rule.getDestination())
                          + " changed at all",
                      "move that rule to a table of its own, or upgrade Handoff"));
    };
  }

  /**
   * Returns a finding if a route's fallback NAT gateway could not carry its traffic.
   *
   * @param isNetworkReadable whether other reads have succeeded, so that a 404 probably means that
   *     the gateway is gone, and not that the caller lacks the permission
   */
  private Stream<NetworkFinding> checkFallback(Address.Route route, boolean isNetworkReadable) {
    String id = route.fallback();
    if (id == null) {
      return Stream.of();
    }
    var request = GetNatGatewayRequest.builder().natGatewayId(id).build();
    String gatewayName = "%s, the fallback of %s,".formatted(id, route.name());
    String replace = "write an available NAT gateway into 'fallback' in the spec";
    return switch (retries
        .newReadScope()
        .read("GetNatGateway", () -> network.getNatGateway(request).getNatGateway())) {
      case OciResult.Failed<NatGateway> failed when isNetworkReadable && isNotFound(failed) ->
          Stream.of(
              NetworkFinding.fail(
                  Check.FALLBACK,
                  id,
                  gatewayName + " does not exist, or may not be read",
                  replace));
      case OciResult.Failed<NatGateway> failed ->
          Stream.of(
              NetworkFinding.failedRead(
                  Check.FALLBACK,
                  gatewayName + " cannot be read: " + failed.detail(),
                  "to have it checked, ask for NAT_GATEWAY_READ"));
      case OciResult.Done<NatGateway>(var gateway)
          when gateway.getLifecycleState() != NatGateway.LifecycleState.Available ->
          Stream.of(
              NetworkFinding.fail(Check.FALLBACK, id, gatewayName + " is not available", replace));
      case OciResult.Done<NatGateway> _ -> Stream.of();
    };
  }

  private static NetworkFinding unreadableResourceFinding(
      String resourceName, OciResult.Failed<?> failed) {
    return NetworkFinding.failedRead(
            Check.RESOURCES,
            resourceName + " cannot be read: " + failed.detail(),
            "check that it is in this region and compartment, and that the spec names it "
                + "correctly")
        .withSeverity(Severity.FAIL);
  }
}
