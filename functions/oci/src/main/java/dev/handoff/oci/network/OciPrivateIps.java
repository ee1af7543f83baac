package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.dispatch.address.AddressKind;
import dev.handoff.dispatch.address.ChangeResult;
import dev.handoff.events.spec.Address.PrivateIp;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.RetryPolicy;
import dev.handoff.oci.attempt.RetryScope;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Moves secondary private IPs and IPv6 addresses across the availability domains of a regional
 * subnet. Terminating an instance deletes its ephemeral IPs, so a missing IP is recreated as
 * reserved.
 */
final class OciPrivateIps extends OciAddressKind<PrivateIp> {

  private final Vnics vnics;
  private final IpFamily v4;
  private final IpFamily v6;

  OciPrivateIps(Supplier<VirtualNetwork> network, Vnics vnics, RetryPolicy retries) {
    super(retries);
    this.vnics = vnics;
    v4 = IpFamily.of(new Ipv4Objects(network));
    v6 = IpFamily.of(new Ipv6Objects(network));
  }

  /**
   * The API operations for one IP family (IPv4 or IPv6), with a cache of the OCID for each subnet
   * and address.
   */
  private record IpFamily(IpObjects objects, IpMoves moves, Map<String, String> cachedIds) {
    /** Returns the family of these IP objects, with no id cached yet. */
    static IpFamily of(IpObjects objects) {
      return new IpFamily(objects, new IpMoves(objects), new ConcurrentHashMap<>());
    }
  }

  private IpFamily ipFamilyOf(PrivateIp address) {
    return address.address().contains(":") ? v6 : v4;
  }

  @Override
  Located locate(ClusterSpec spec, PrivateIp address, RetryScope scope) {
    Place place = readAddressLocation(spec, address, scope);
    if (place instanceof Place.AtNode) {
      // Cache the subnet of every node's VNIC now, so that a later move does not have to look up
      // the subnet of its target.
      nodeVnicIds(spec)
          .forEach(vnic -> vnics.lookUpSubnetId(vnic, retries.newSingleAttemptScope()));
    }
    return Located.withoutPublicIp(address, place);
  }

  private Place readAddressLocation(ClusterSpec spec, PrivateIp address, RetryScope scope) {
    return switch (findIpInNodeSubnets(spec, address, scope)) {
      case OciResult.Done<Optional<IpObject>>(Optional<IpObject> ip) ->
          AddressKind.placeOfInterface(spec, ip.map(IpObject::vnic).orElse(null));
      case OciResult.Failed<Optional<IpObject>> failed -> new Place.Unreadable(failed.detail());
    };
  }

  /**
   * Looks up a private IP in the subnets of all nodes, which normally share one subnet. An
   * unreadable VNIC, for example that of a terminated instance, is ignored if another VNIC's subnet
   * can be read.
   */
  private OciResult<Optional<IpObject>> findIpInNodeSubnets(
      ClusterSpec spec, PrivateIp address, RetryScope scope) {
    OciResult<Optional<IpObject>> found = new OciResult.Done<>(Optional.empty());
    Set<String> subnets = new HashSet<>();
    for (String vnic : nodeVnicIds(spec).toList()) {
      OciResult<String> subnetResult = vnics.lookUpSubnetId(vnic, scope);
      if (subnetResult instanceof OciResult.Failed<String> failure && subnets.isEmpty()) {
        found = failure.withResponseType();
      }
      if (subnetResult instanceof OciResult.Done<String>(String subnet) && subnets.add(subnet)) {
        found = findIpInSubnet(subnet, address, scope);
        if (!(found instanceof OciResult.Done<Optional<IpObject>>(Optional<IpObject> ip))
            || ip.isPresent()) {
          return found;
        }
      }
    }
    return found;
  }

  private static Stream<String> nodeVnicIds(ClusterSpec spec) {
    return spec.nodes().stream().map(NodeSpec::networkInterface).flatMap(Stream::ofNullable);
  }

  private OciResult<Optional<IpObject>> findIpInSubnet(
      String subnet, PrivateIp address, RetryScope scope) {
    IpFamily family = ipFamilyOf(address);
    return resolveIpIdAndRun(
        family, subnet, address, scope, id -> family.moves().readAndCacheIp(id, scope));
  }

  /**
   * Looks up the OCID of a private IP and runs an action with it. The result is empty if the IP
   * does not exist. An OCID does not change until the IP is deleted, so it is cached until a call
   * returns 404.
   */
  private static OciResult<Optional<IpObject>> resolveIpIdAndRun(
      IpFamily family,
      String subnet,
      PrivateIp address,
      RetryScope scope,
      Function<String, OciResult<IpObject>> action) {
    String key = subnet + " " + address.address();
    String cachedId = family.cachedIds().get(key);
    if (cachedId != null) {
      OciResult<IpObject> result = action.apply(cachedId);
      if (!(result instanceof OciResult.Refused<IpObject> refused
          && refused.isNotFoundOrForbidden())) {
        return result.then(ip -> new OciResult.Done<>(Optional.of(ip)));
      }
      family.cachedIds().remove(key, cachedId);
    }
    OciResult<List<String>> listed =
        scope.read(
            "List" + family.objects().resourceType() + "s",
            () -> family.objects().findIds(subnet, address.address()));
    return listed.then(ids -> {
      if (ids.isEmpty()) {
        return new OciResult.Done<>(Optional.empty());
      }
      family.cachedIds().put(key, ids.getFirst());
      return action.apply(ids.getFirst()).then(ip -> new OciResult.Done<>(Optional.of(ip)));
    });
  }

  @Override
  public ChangeResult move(
      ClusterSpec spec, PrivateIp address, Destination to, BooleanSupplier isEvaluationCurrent) {
    RetryScope scope = retries.newChangeScope(isEvaluationCurrent);
    return scope.toChangeResult(moveTo(address, to.networkInterface(), scope));
  }

  /** Assigns an address to a VNIC, and creates it there if it does not exist. */
  OciResult<IpObject> moveTo(PrivateIp address, String vnic, RetryScope scope) {
    return vnics
        .lookUpSubnetId(vnic, scope)
        .then(subnet -> assignOrCreateIp(subnet, address, vnic, scope));
  }

  private OciResult<IpObject> assignOrCreateIp(
      String subnet, PrivateIp address, String vnic, RetryScope scope) {
    IpFamily family = ipFamilyOf(address);
    Function<String, OciResult<IpObject>> assign = id -> family.moves().moveTo(id, vnic, scope);
    return resolveIpIdAndRun(family, subnet, address, scope, assign)
        .then(ip ->
            ip.<OciResult<IpObject>>map(OciResult.Done::new)
                .orElseGet(() -> createIp(family, subnet, address, vnic, scope)));
  }

  private OciResult<IpObject> createIp(
      IpFamily family, String subnet, PrivateIp address, String vnic, RetryScope scope) {
    String token = UUID.randomUUID().toString();
    OciResult<IpObject> created =
        scope.changeUnconditionally(
            "Create" + family.objects().resourceType(),
            () -> family.objects().create(vnic, address.address(), token));
    if (!(created instanceof OciResult.Refused)) {
      return created;
    }
    // If OCI refused to create the IP, look it up again and assign it. Another evaluation or an
    // operator may have just created the same IP.
    OciResult<Optional<IpObject>> assigned =
        resolveIpIdAndRun(
            family, subnet, address, scope, id -> family.moves().moveTo(id, vnic, scope));
    return assigned.then(ip -> ip.<OciResult<IpObject>>map(OciResult.Done::new).orElse(created));
  }

  @Override
  public ChangeResult release(
      ClusterSpec spec, PrivateIp address, BooleanSupplier isEvaluationCurrent) {
    RetryScope scope = retries.newChangeScope(isEvaluationCurrent);
    IpFamily family = ipFamilyOf(address);
    OciResult<IpObject> releaseResult =
        findIpInNodeSubnets(spec, address, scope)
            .then(ip ->
                ip.isEmpty()
                    ? new OciResult.Done<>(MISSING_IP)
                    : family
                        .moves()
                        .release(
                            ip.get().id(),
                            vnic -> AddressKind.findNodeByInterface(spec, vnic).isPresent(),
                            scope));
    return scope.toChangeResult(releaseResult);
  }

  /**
   * The placeholder result of releasing an IP that does not exist. Such a release is treated as
   * successful.
   */
  private static final IpObject MISSING_IP = new IpObject("", "", null, "", false, false);
}
