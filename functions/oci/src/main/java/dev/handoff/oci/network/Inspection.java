package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.GetPublicIpByPrivateIpIdDetails;
import com.oracle.bmc.core.model.PublicIp;
import com.oracle.bmc.core.model.RouteRule;
import com.oracle.bmc.core.model.Vnic;
import com.oracle.bmc.core.requests.GetPublicIpByPrivateIpIdRequest;
import com.oracle.bmc.core.requests.GetPublicIpRequest;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.Parallel;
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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks that a spec's addresses can move to each of its nodes. Read-only. */
public final class Inspection {

  private final VirtualNetwork network;
  private final RetryPolicy retries;
  private final Vnics vnics;
  private final RouteTables tables;

  public Inspection(VirtualNetwork network, OciTimeouts limits, Time time) {
    this.network = network;
    retries = new RetryPolicy(limits, time);
    vnics = new Vnics(() -> network);
    tables = new RouteTables(() -> network);
  }

  /** Returns the problems in a spec's network, if any. */
  public List<NetworkFinding> of(ClusterSpec spec) {
    List<Address> addresses = spec.addresses().toList();
    if (addresses.isEmpty()) {
      return List.of();
    }
    List<NetworkFinding> findings = new ArrayList<>();
    Map<String, Vnic> seen = new TreeMap<>();
    for (NodeSpec node : spec.nodes()) {
      String vnic = node.networkInterface();
      if (vnic != null) {
        switch (vnics.get(vnic, retries.reading())) {
          case OciResult.Done<Vnic>(Vnic shown) -> seen.put(node.name(), shown);
          case OciResult.Failed<Vnic> failed ->
              findings.add(unreadable("the interface of " + node.name(), failed));
        }
      }
    }
    if (addresses.stream().anyMatch(Address.Route.class::isInstance)) {
      seen.forEach((node, vnic) -> sourceDestCheck(node, vnic).ifPresent(findings::add));
    }
    Parallel.map(addresses, address -> address(address, seen)).forEach(findings::addAll);
    return findings;
  }

  private static Optional<NetworkFinding> sourceDestCheck(String node, Vnic vnic) {
    return Boolean.FALSE.equals(vnic.getSkipSourceDestCheck())
        ? Optional.of(
            NetworkFinding.fail(
                "%s of %s drops routed traffic: its source/destination check is on"
                    .formatted(vnic.getId(), node),
                "oci network vnic update --vnic-id %s --skip-source-dest-check true"
                    .formatted(vnic.getId())))
        : Optional.empty();
  }

  private List<NetworkFinding> address(Address address, Map<String, Vnic> seen) {
    return switch (address) {
      case Address.PrivateIp ip -> privateIp(ip, seen);
      case Address.PublicIp ip -> publicIp(ip, seen);
      case Address.Route route -> route.tables().stream().flatMap(this::table).toList();
      case Address.ElasticIp other ->
          List.of(
              NetworkFinding.fail(
                  other.name() + " is an elastic-ip, which is AWS's", "on OCI it is a public-ip"));
    };
  }

  private List<NetworkFinding> privateIp(Address.PrivateIp address, Map<String, Vnic> seen) {
    List<NetworkFinding> findings = new ArrayList<>(oneSubnet(address.displayName(), seen));
    IpObjects objects =
        address.address().contains(":")
            ? new Ipv6Objects(() -> network)
            : new Ipv4Objects(() -> network);
    if (seen.isEmpty() || !findings.isEmpty()) {
      return findings;
    }
    String subnet = seen.values().iterator().next().getSubnetId();
    RetryScope scope = retries.reading();
    OciResult<Optional<IpObject>> found =
        scope
            .read("List" + objects.kind() + "s", () -> objects.find(subnet, address.address()))
            .then(ids ->
                ids.isEmpty()
                    ? new OciResult.Done<>(Optional.empty())
                    : scope.read(
                        "Get" + objects.kind(), () -> Optional.of(objects.get(ids.getFirst()))));
    switch (found) {
      case OciResult.Failed<Optional<IpObject>> failed ->
          findings.add(unreadable(address.displayName(), failed));
      case OciResult.Done<Optional<IpObject>>(Optional<IpObject> ip) ->
          object(address.displayName(), ip).ifPresent(findings::add);
    }
    return findings;
  }

  private static Optional<NetworkFinding> object(String shown, Optional<IpObject> ip) {
    if (ip.isEmpty()) {
      return Optional.of(
          NetworkFinding.warn(
              shown + " does not exist yet; the first move creates it",
              "check that the address is correct"));
    }
    if (ip.get().primary()) {
      return Optional.of(
          NetworkFinding.fail(
              "%s is the primary IP of %s, which cannot leave it".formatted(shown, ip.get().vnic()),
              "use a secondary private IP"));
    }
    return ip.get().reserved()
        ? Optional.empty()
        : Optional.of(
            NetworkFinding.warn(
                shown + " is ephemeral: it is deleted with the instance that holds it",
                "oci network private-ip update --private-ip-id %s --lifetime RESERVED"
                    .formatted(ip.get().id())));
  }

  /** A private IP belongs to one subnet. A regional subnet spans all availability domains. */
  private static List<NetworkFinding> oneSubnet(String shown, Map<String, Vnic> seen) {
    Map<String, TreeSet<String>> nodes = new TreeMap<>();
    seen.forEach((node, vnic) ->
        nodes.computeIfAbsent(vnic.getSubnetId(), subnet -> new TreeSet<>()).add(node));
    return nodes.size() < 2
        ? List.of()
        : List.of(
            NetworkFinding.fail(
                "%s cannot move between %s: a private IP cannot leave its subnet"
                    .formatted(shown, nodes),
                "put the nodes' interfaces into one regional subnet, or use a route or a"
                    + " public-ip without private-ip"));
  }

  private List<NetworkFinding> publicIp(Address.PublicIp address, Map<String, Vnic> seen) {
    List<NetworkFinding> findings = new ArrayList<>();
    OciResult<PublicIp> got =
        retries
            .reading()
            .read(
                "GetPublicIp",
                () ->
                    network
                        .getPublicIp(GetPublicIpRequest.builder().publicIpId(address.id()).build())
                        .getPublicIp());
    switch (got) {
      case OciResult.Failed<PublicIp> failed ->
          findings.add(unreadable(address.displayName(), failed));
      case OciResult.Done<PublicIp>(PublicIp ip) -> {
        if (PublicIpStep.toward(null, ip) instanceof PublicIpStep.Never(String why)) {
          findings.add(NetworkFinding.fail(why, "use a reserved public IP of the pool"));
        }
      }
    }
    findings.addAll(
        address.privateIp() == null
            ? seen.entrySet().stream()
                .flatMap(
                    each -> conflictingPublicIp(address, each.getKey(), each.getValue().getId()))
                .toList()
            : privateIp(address.carrier().orElseThrow(), seen));
    return findings;
  }

  /** A private IP holds one public IP, and OCI gives new instances an ephemeral one. */
  private Stream<NetworkFinding> conflictingPublicIp(
      Address.PublicIp address, String node, String vnic) {
    RetryScope scope = retries.reading();
    OciResult<PublicIp> there =
        vnics
            .primaryIp(vnic, scope)
            .then(privateIp -> scope.read("GetPublicIpByPrivateIpId", () -> publicIpAt(privateIp)));
    return there instanceof OciResult.Done<PublicIp>(PublicIp other)
            && !other.getId().equals(address.id())
        ? Stream.of(
            NetworkFinding.fail(
                "%s cannot go to %s, whose primary private IP has the public IP %s"
                    .formatted(address.name(), node, other.getIpAddress()),
                "unassign %s".formatted(other.getId())))
        : Stream.of();
  }

  private PublicIp publicIpAt(String privateIp) {
    return network
        .getPublicIpByPrivateIpId(
            GetPublicIpByPrivateIpIdRequest.builder()
                .getPublicIpByPrivateIpIdDetails(
                    GetPublicIpByPrivateIpIdDetails.builder().privateIpId(privateIp).build())
                .build())
        .getPublicIp();
  }

  private Stream<NetworkFinding> table(String id) {
    return switch (tables.rules(id, retries.reading())) {
      case OciResult.Failed<List<RouteRule>> failed -> Stream.of(unreadable(id, failed));
      case OciResult.Done<List<RouteRule>>(List<RouteRule> rules) ->
          RouteRules.unknown(rules).stream()
              .map(rule ->
                  NetworkFinding.fail(
                      "%s has a rule of a kind that this version does not know (%s), so it is not"
                              .formatted(id, rule.getDestination())
                          + " changed at all",
                      "move that rule to a table of its own, or upgrade Handoff"));
    };
  }

  private static NetworkFinding unreadable(String what, OciResult.Failed<?> failed) {
    return NetworkFinding.fail(
        what + " cannot be read: " + failed.detail(),
        "check that it is in this region and compartment, and that the spec names it "
            + "correctly");
  }
}
