package dev.handoff.oci.network;

import com.oracle.bmc.core.Compute;
import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.PublicIp;
import com.oracle.bmc.core.model.UpdatePublicIpDetails;
import com.oracle.bmc.core.model.UpdateRouteTableDetails;
import com.oracle.bmc.core.requests.GetInstanceRequest;
import com.oracle.bmc.core.requests.GetPublicIpRequest;
import com.oracle.bmc.core.requests.GetRouteTableRequest;
import com.oracle.bmc.core.requests.GetVnicRequest;
import com.oracle.bmc.core.requests.UpdatePublicIpRequest;
import com.oracle.bmc.core.requests.UpdateRouteTableRequest;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.Permission;
import dev.handoff.dispatch.Permission.Decision;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.attempt.RetryPolicy;
import dev.handoff.oci.attempt.RetryScope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks the permissions for the OCI calls that a spec needs. OCI has no dry run, so this class
 * sends updates with a bogus ETag. A permitted update fails on the ETag, and a forbidden one
 * returns not found. Each update sets the current value, so it is harmless even if the ETag is
 * ignored. Power actions cannot be tested this way, so the instance is only read.
 */
public final class DryRunUpdates {

  private static final String BOGUS_ETAG = "handoff-doctor-tries-without-changing";

  private static final OciTimeouts NO_RETRIES =
      new OciTimeouts(Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ofSeconds(1));

  private final VirtualNetwork network;
  private final Compute compute;
  private final RetryPolicy retries;
  private final Vnics vnics;

  public DryRunUpdates(VirtualNetwork network, Compute compute, Time time) {
    this.network = network;
    this.compute = compute;
    retries = new RetryPolicy(NO_RETRIES, time);
    vnics = new Vnics(() -> network);
  }

  /**
   * Returns the permission status of each OCI call that the spec may need. The calls are not
   * retried.
   */
  public List<Permission> checkPermissions(ClusterSpec spec) {
    Stream<Supplier<List<Permission>>> nodeChecks =
        spec.nodes().stream().map(node -> () -> checkNodePermissions(spec, node));
    Stream<Supplier<List<Permission>>> addressChecks =
        spec.addresses().map(address -> () -> checkAddressPermissions(spec, address));
    return Parallel.map(Stream.concat(nodeChecks, addressChecks).toList(), Supplier::get).stream()
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  private List<Permission> checkNodePermissions(ClusterSpec spec, NodeSpec node) {
    String vnic = node.networkInterface();
    String instance = node.instance();
    Stream<Permission> reading =
        vnic == null || spec.addresses().findAny().isEmpty()
            ? Stream.of()
            : Stream.of(
                checkReadPermission(
                    "GetVnic",
                    vnic + " of " + node.name(),
                    () -> network.getVnic(GetVnicRequest.builder().vnicId(vnic).build())));
    return Stream.concat(
            reading,
            instance == null || spec.fence() != Fencing.STOP
                ? Stream.of()
                : checkFencingPermissions(node.name(), instance))
        .toList();
  }

  private Stream<Permission> checkFencingPermissions(String node, String instance) {
    return Stream.of(
        checkReadPermission(
            "GetInstance",
            instance + " of " + node,
            () -> compute.getInstance(GetInstanceRequest.builder().instanceId(instance).build())),
        new Permission(
            "InstanceAction",
            instance + " of " + node,
            Decision.UNCLEAR,
            "InstanceAction: OCI has no way to try a power action without doing it; it needs"
                + " 'use instances' or more"));
  }

  private List<Permission> checkAddressPermissions(ClusterSpec spec, Address address) {
    return switch (address) {
      case Address.PrivateIp ip -> checkPrivateIpPermissions(spec, ip);
      case Address.PublicIp ip -> checkPublicIpPermissions(spec, ip);
      case Address.Route route ->
          route.tables().stream().flatMap(this::checkRouteTablePermissions).toList();
      // Skip Elastic IPs, because they exist only on AWS. An attempt to move an Elastic IP on OCI
      // reports that error.
      case Address.ElasticIp _ -> List.of();
    };
  }

  private List<Permission> checkPrivateIpPermissions(ClusterSpec spec, Address.PrivateIp address) {
    IpObjects objects =
        address.address().contains(":")
            ? new Ipv6Objects(() -> network)
            : new Ipv4Objects(() -> network);
    Optional<String> vnic =
        spec.nodes().stream()
            .map(NodeSpec::networkInterface)
            .flatMap(Stream::ofNullable)
            .findFirst();
    if (vnic.isEmpty()) {
      return List.of();
    }
    RetryScope scope = newRetryScope();
    OciResult<List<String>> found =
        vnics
            .lookUpSubnetId(vnic.get(), scope)
            .then(subnet ->
                scope.read(
                    "List" + objects.resourceType() + "s",
                    () -> objects.findIds(subnet, address.address())));
    Permission listing =
        toPermission("List" + objects.resourceType() + "s", address.displayName(), found, scope);
    return found instanceof OciResult.Done<List<String>>(List<String> ids) && !ids.isEmpty()
        ? Stream.concat(
                Stream.of(listing),
                checkIpObjectPermissions(objects, ids.getFirst(), address.displayName()))
            .toList()
        : List.of(listing);
  }

  private Stream<Permission> checkIpObjectPermissions(
      IpObjects objects, String id, String resourceName) {
    return checkReadAndUpdatePermissions(
        objects.resourceType(),
        resourceName,
        () -> objects.get(id),
        ip -> {
          IpObject withBogusEtag =
              new IpObject(id, ip.address(), ip.vnic(), BOGUS_ETAG, ip.primary(), ip.reserved());
          return withBogusEtag.vnic() == null
              ? objects.reserve(withBogusEtag)
              : objects.assign(withBogusEtag, withBogusEtag.vnic());
        });
  }

  private List<Permission> checkPublicIpPermissions(ClusterSpec spec, Address.PublicIp address) {
    Stream<Permission> publicIpPermissions =
        checkReadAndUpdatePermissions(
            "PublicIp",
            address.displayName(),
            () ->
                network
                    .getPublicIp(GetPublicIpRequest.builder().publicIpId(address.id()).build())
                    .getPublicIp(),
            ip -> network.updatePublicIp(buildNoOpUpdateRequest(ip)));
    return Stream.concat(
            publicIpPermissions,
            address.secondaryPrivateIp().stream()
                .flatMap(ip -> checkPrivateIpPermissions(spec, ip).stream()))
        .toList();
  }

  private static UpdatePublicIpRequest buildNoOpUpdateRequest(PublicIp ip) {
    UpdatePublicIpDetails.Builder details = UpdatePublicIpDetails.builder();
    if (ip.getPrivateIpId() != null) {
      details.privateIpId(ip.getPrivateIpId());
    }
    return UpdatePublicIpRequest.builder()
        .publicIpId(ip.getId())
        .updatePublicIpDetails(details.build())
        .ifMatch(BOGUS_ETAG)
        .build();
  }

  private Stream<Permission> checkRouteTablePermissions(String id) {
    return checkReadAndUpdatePermissions(
        "RouteTable",
        id,
        () -> network.getRouteTable(GetRouteTableRequest.builder().rtId(id).build()),
        any ->
            network.updateRouteTable(
                UpdateRouteTableRequest.builder()
                    .rtId(id)
                    .updateRouteTableDetails(UpdateRouteTableDetails.builder().build())
                    .ifMatch(BOGUS_ETAG)
                    .build()));
  }

  /**
   * Checks the permissions to read and to update a resource. Skips the update if the read fails,
   * because the update would fail in the same way.
   */
  private <T> Stream<Permission> checkReadAndUpdatePermissions(
      String kind, String resourceName, Supplier<T> get, Function<T, ?> update) {
    RetryScope readScope = newRetryScope();
    OciResult<T> readResult = readScope.read("Get" + kind, get);
    Permission read = toPermission("Get" + kind, resourceName, readResult, readScope);
    if (!(readResult instanceof OciResult.Done<T>(T resource))) {
      return Stream.of(read);
    }
    RetryScope updateScope = newRetryScope();
    OciResult<?> updateResult =
        updateScope.updateConditionally("Update" + kind, () -> update.apply(resource));
    return Stream.of(read, toPermission("Update" + kind, resourceName, updateResult, updateScope));
  }

  private Permission checkReadPermission(String call, String resourceName, Supplier<?> get) {
    RetryScope scope = newRetryScope();
    return toPermission(call, resourceName, scope.read(call, get), scope);
  }

  private RetryScope newRetryScope() {
    return retries.newChangeScope(() -> true);
  }

  private static Permission toPermission(
      String call, String resourceName, OciResult<?> outcome, RetryScope scope) {
    return switch (outcome) {
      case OciResult.Done<?> _ -> new Permission(call, resourceName, Decision.PERMITTED, "");
      case OciResult.Stale<?>(String detail) ->
          scope.isOutcomeUnknown()
              ? new Permission(call, resourceName, Decision.UNCLEAR, detail)
              : new Permission(call, resourceName, Decision.PERMITTED, "");
      case OciResult.Refused<?> refused ->
          new Permission(
              call,
              resourceName,
              refused.isNotFoundOrForbidden() || refused.status() == 403
                  ? Decision.REFUSED
                  : Decision.UNCLEAR,
              refused.detail());
      case OciResult.GivenUp<?>(String detail) ->
          new Permission(call, resourceName, Decision.UNCLEAR, detail);
      case OciResult.NotCurrent<?> _ ->
          throw new IllegalStateException("a dry run cannot be superseded");
    };
  }
}
