package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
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
import java.util.stream.Stream;

/**
 * Secondary private IPs and IPv6 addresses, across the availability domains of a regional subnet.
 * An ephemeral one goes with the instance that holds it when that is terminated: one that is not
 * there any more is made anew, and reserved.
 */
final class PrivateIps implements AddressKind<PrivateIp> {

  private final Vnics vnics;
  private final RetryPolicy retries;
  private final Family v4;
  private final Family v6;

  PrivateIps(VirtualNetwork network, Vnics vnics, RetryPolicy retries) {
    this.vnics = vnics;
    this.retries = retries;
    v4 = new Family(new Ipv4Objects(network));
    v6 = new Family(new Ipv6Objects(network));
  }

  /** IPv4 or IPv6, with the OCIDs that are known by address and subnet. */
  private record Family(IpObjects objects, IpMoves moves, Map<String, String> ids) {
    Family(IpObjects objects) {
      this(objects, new IpMoves(objects), new ConcurrentHashMap<>());
    }
  }

  private Family family(PrivateIp address) {
    return address.address().contains(":") ? v6 : v4;
  }

  @Override
  public Place locate(ClusterSpec spec, PrivateIp address, RetryScope scope) {
    return switch (find(spec, address, scope)) {
      case OciResult.Done<Optional<IpObject>>(Optional<IpObject> ip) ->
          AddressKind.at(spec, ip.map(IpObject::vnic).orElse(null));
      case OciResult.Failed<Optional<IpObject>> failed -> AddressKind.unreadable(failed);
    };
  }

  /**
   * Looks in the subnets of all nodes; they should be one. A VNIC that cannot be seen, because its
   * instance is gone, hides nothing as long as another shows the subnet.
   */
  private OciResult<Optional<IpObject>> find(
      ClusterSpec spec, PrivateIp address, RetryScope scope) {
    OciResult<Optional<IpObject>> found = new OciResult.Done<>(Optional.empty());
    Set<String> subnets = new HashSet<>();
    for (String vnic : interfaces(spec).toList()) {
      OciResult<String> of = vnics.subnet(vnic, scope);
      if (of instanceof OciResult.Failed<String> hidden && subnets.isEmpty()) {
        found = hidden.retyped();
      }
      if (of instanceof OciResult.Done<String>(String subnet) && subnets.add(subnet)) {
        found = find(subnet, address, scope);
        if (!(found instanceof OciResult.Done<Optional<IpObject>>(Optional<IpObject> ip))
            || ip.isPresent()) {
          return found;
        }
      }
    }
    return found;
  }

  private static Stream<String> interfaces(ClusterSpec spec) {
    return spec.nodes().stream().map(NodeSpec::networkInterface).flatMap(Stream::ofNullable);
  }

  private OciResult<Optional<IpObject>> find(String subnet, PrivateIp address, RetryScope scope) {
    Family family = family(address);
    return withId(
        family,
        subnet,
        address,
        scope,
        id -> scope.read("Get" + family.objects().kind(), () -> family.objects().get(id)));
  }

  /**
   * Does something with the object of an address, if there is one. Its OCID stays the same until it
   * is deleted, so it is looked up again only when nothing is found by it.
   */
  private static OciResult<Optional<IpObject>> withId(
      Family family,
      String subnet,
      PrivateIp address,
      RetryScope scope,
      Function<String, OciResult<IpObject>> action) {
    String key = subnet + " " + address.address();
    String known = family.ids().get(key);
    if (known != null) {
      OciResult<IpObject> done = action.apply(known);
      if (!(done instanceof OciResult.Refused<IpObject> refused && refused.isHidden())) {
        return done.then(ip -> new OciResult.Done<>(Optional.of(ip)));
      }
      family.ids().remove(key, known);
    }
    OciResult<List<String>> listed =
        scope.read(
            "List" + family.objects().kind() + "s",
            () -> family.objects().find(subnet, address.address()));
    return listed.then(ids -> {
      if (ids.isEmpty()) {
        return new OciResult.Done<>(Optional.empty());
      }
      family.ids().put(key, ids.getFirst());
      return action.apply(ids.getFirst()).then(ip -> new OciResult.Done<>(Optional.of(ip)));
    });
  }

  @Override
  public Moved move(ClusterSpec spec, PrivateIp address, Destination to, BooleanSupplier current) {
    RetryScope scope = retries.changing(current);
    OciResult<IpObject> moved =
        vnics.subnet(to.vnic(), scope).then(subnet -> bring(subnet, address, to.vnic(), scope));
    return AddressKind.conclude(
        address,
        moved,
        scope,
        () -> locate(spec, address, retries.glancing()).equals(new Place.AtNode(to.node().name())));
  }

  private OciResult<IpObject> bring(
      String subnet, PrivateIp address, String vnic, RetryScope scope) {
    Family family = family(address);
    Function<String, OciResult<IpObject>> assign = id -> family.moves().bring(id, vnic, scope);
    return withId(family, subnet, address, scope, assign)
        .then(ip ->
            ip.<OciResult<IpObject>>map(OciResult.Done::new)
                .orElseGet(() -> create(family, subnet, address, vnic, scope)));
  }

  private OciResult<IpObject> create(
      Family family, String subnet, PrivateIp address, String vnic, RetryScope scope) {
    String token = UUID.randomUUID().toString();
    OciResult<IpObject> created =
        scope.change(
            "Create" + family.objects().kind(),
            () -> family.objects().create(vnic, address.address(), token));
    if (!(created instanceof OciResult.Refused)) {
      return created;
    }
    // Somebody may have made it since: another evaluation, or a person.
    OciResult<Optional<IpObject>> brought =
        withId(family, subnet, address, scope, id -> family.moves().bring(id, vnic, scope));
    return brought.then(ip -> ip.<OciResult<IpObject>>map(OciResult.Done::new).orElse(created));
  }

  @Override
  public Moved release(ClusterSpec spec, PrivateIp address, BooleanSupplier current) {
    RetryScope scope = retries.changing(current);
    Family family = family(address);
    OciResult<IpObject> off =
        find(spec, address, scope)
            .then(ip ->
                ip.isEmpty()
                    ? new OciResult.Done<>(NONE)
                    : family
                        .moves()
                        .takeOff(
                            ip.get().id(),
                            vnic -> AddressKind.nodeAt(spec, vnic).isPresent(),
                            scope));
    return AddressKind.conclude(
        address,
        off,
        scope,
        () -> locate(spec, address, retries.glancing()) instanceof Place.Nowhere);
  }

  /** What is not there is taken off already. */
  private static final IpObject NONE = new IpObject("", "", null, "", false, false);
}
